/**
 * Models with epochs modulo a number, so that endless elections have finitely many states.
 *
 * If only the differences of epochs matter, a cluster behaves the same after all its epochs have grown by the
 * same amount. Epochs modulo a number are enough to tell these differences apart, as long as they are small.
 * A separate claim checks that they are. If it fails, nothing is concluded. (Serial number arithmetic: Elz
 * and Bush, RFC 1982.)
 */
import { always, type Claim, type LivenessClaim, type StateClaim } from "../../../../spec/claim.ts";
import type { Effect } from "../../../../spec/effect.ts";
import type { Shift } from "../../../../spec/epochs.ts";
import type { Event } from "../../../../spec/event.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";

/** The name of the claim on which all results with a clock depend. */
export const nearness = "epochs stay near each other";

/**
 * A model with epochs modulo `hours`, and with claims that do not read epochs.
 *
 * @remarks
 * No process may lose its disk. It would return in the first epoch, which is not a difference between epochs.
 *
 * @param model - declares where epochs occur
 * @param epochOf - returns the epoch of a process
 * @param hours - an integer of at least 4; epochs are told apart if they differ by up to `hours` / 2 - 1
 */
export function roundTheClock<V extends Vocabulary>(
  model: Model<V>,
  epochOf: (state: V["State"]) => number,
  hours: number,
  claims: readonly LivenessClaim[],
): Model<V> {
  const { protocol } = model;
  const epochs = model.epochs!;
  const onClock: Shift = (epoch) => epoch % hours;
  const liftedFrom =
    (now: number): Shift =>
    (epoch) =>
      now + hours + ahead(hours, epoch, now);
  const lifted = (event: Event<V>, lift: Shift, size: number): Event<V> =>
    event.type === "receive" ? { ...event, message: epochs.message(event.message, lift, size) } : event;
  const lowered = (effect: Effect<V>, size: number): Effect<V> =>
    effect.type === "send" ? { ...effect, message: epochs.message(effect.message, onClock, size) } : effect;
  return {
    protocol: {
      ...protocol,
      name: `${protocol.name} on a clock of ${hours}`,
      step: (cluster, state, event) => {
        const size = cluster.processes.length;
        const lift = liftedFrom(epochOf(state));
        const high = epochs.state(state, lift, size);
        const [next, ...effects] = protocol.step(cluster, high, lifted(event, lift, size));
        return [
          next === high ? state : epochs.state(next, onClock, size),
          ...effects.map((effect) => lowered(effect, size)),
        ];
      },
    },
    claims: [...(claims as readonly Claim<V>[]), epochsStayNear(model, hours)],
    ...(model.parameters === undefined ? {} : { parameters: model.parameters }),
    ...(model.configurations === undefined ? {} : { configurations: model.configurations }),
  };
}

/** How much later `epoch` is than `other`: at least -`hours` / 2, and less than `hours` / 2. */
export function ahead(hours: number, epoch: number, other: number): number {
  const half = Math.floor(hours / 2);
  return ((epoch - other + half + hours) % hours) - half;
}

function epochsStayNear<V extends Vocabulary>({ epochs }: Model<V>, hours: number): StateClaim<V> {
  const most = Math.floor(hours / 2) - 1;
  return always<V>(nearness, ({ processes }) => {
    const found: number[] = [];
    const note: Shift = (epoch) => {
      found.push(epoch);
      return epoch;
    };
    for (const { state, inbox } of processes) {
      if (state !== undefined) epochs!.state(state, note, processes.length);
      for (const { message } of inbox) epochs!.message(message, note, processes.length);
    }
    return found.every((epoch) => found.every((other) => Math.abs(ahead(hours, epoch, other)) <= most));
  });
}
