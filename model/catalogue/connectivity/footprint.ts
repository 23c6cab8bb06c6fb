/** Finds out on which links a protocol sends messages. It makes no difference whether the other links work. */

import type { Model } from "../../../spec/model.ts";
import type { Link } from "../../checker/index.ts";

/** Links on which a message was sent, such as `1-2` for the link from 1 to 2. */
export type Footprint = ReadonlySet<string>;

/** A model, and the links on which it sends while it is explored. */
export interface Watched {
  readonly model: Model;
  readonly footprint: Footprint;
}

/**
 * Records on which links a protocol sends, whether they work or not.
 *
 * @remarks
 * This includes steps that are only tried out and steps beyond a bound. So a footprint may contain too many
 * links, but never too few.
 */
export function watching(model: Model): Watched {
  const footprint = new Set<string>();
  const { protocol } = model;
  return {
    footprint,
    model: {
      ...model,
      protocol: {
        ...protocol,
        step: (cluster, state, event) => {
          const taken = protocol.step(cluster, state, event);
          for (const effect of taken.slice(1)) {
            if (isSend(effect)) footprint.add(keyOf([cluster.self, effect.to]));
          }
          return taken;
        },
      },
    },
  };
}

/**
 * Stores results, and finds them again for links that only differ where no message was sent.
 *
 * @remarks
 * An exploration takes the same steps with both sets of links. As long as the links on which messages are
 * sent are the same, the same messages are in flight.
 */
export class Remembered<R> {
  readonly #known: { readonly footprint: Footprint; readonly working: Footprint; readonly result: R }[] = [];

  /** The result for links that make no difference from these, if there is one. */
  on(links: readonly Link[]): R | undefined {
    const all = new Set(links.map(keyOf));
    return this.#known.find(({ footprint, working }) =>
      [...footprint].every((link) => all.has(link) === working.has(link)),
    )?.result;
  }

  /** Stores the result for `links`. Only the links in the footprint matter. */
  keep(links: readonly Link[], footprint: Footprint, result: R): void {
    this.#known.push({ footprint, working: new Set(links.map(keyOf)), result });
  }
}

function isSend(effect: unknown): effect is { readonly type: "send"; readonly to: number } {
  return typeof effect === "object" && effect !== null && (effect as { type?: unknown }).type === "send";
}

function keyOf([from, to]: Link): string {
  return `${from}-${to}`;
}
