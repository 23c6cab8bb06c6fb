/**
 * Protocols with one rare violation, in claims that name a process, an epoch, a message, a step or a history variable.
 *
 * @remarks
 * The protocol is symmetric and uses only differences between epochs, so every shortcut accepts it. Only the claim can
 * tell processes and epochs apart. It reads little in most states, so that answers are stored.
 */
import fc from "fast-check";
import { always, type Claim, everyStep, monotone, never, recoverable } from "../../../../spec/claim.ts";
import { send, setTimer } from "../../../../spec/effect.ts";
import type { History } from "../../../../spec/history.ts";
import type { Model } from "../../../../spec/model.ts";
import type { ProcessId, Vocabulary } from "../../../../spec/vocabulary.ts";
import { leads, type View } from "../../../../spec/world.ts";
import { calmScenario, type Scenario } from "../../index.ts";

export interface Relay extends Vocabulary {
  readonly State: { readonly epoch: number; readonly holds: boolean; readonly beats: number };
  readonly Message: { readonly type: "baton" | "thanks"; readonly epoch: number };
  readonly Timer: "beat";
  readonly Durable: { readonly epoch: number; readonly beats: number };
  readonly Parameters: { readonly first: ProcessId } | null;
}

const withEpoch = <T extends { readonly epoch: number }>(value: T, shift: (epoch: number) => number): T => ({
  ...value,
  epoch: shift(value.epoch),
});

/**
 * Two processes pass a baton back and forth, in a new epoch each time. The holder counts to `beats`; its disk loses the
 * last beat. The sender of a baton gets thanks, and ignores them.
 */
export function relay(beats: number): Model<Relay> {
  return {
    protocol: {
      name: "relay",
      init: ({ self, parameters }, disk) => ({
        epoch: 0,
        beats: 0,
        ...disk,
        holds: disk === undefined && self === parameters!.first,
      }),
      durable: (state) => ({ epoch: state.epoch, beats: state.beats % beats }),
      leadership: ({ self }, { holds, epoch }) => ({ leader: holds ? self : null, epoch }),
      timers: () => ({ beat: 1 }),
      step({ self, processes }, state, event) {
        if (event.type === "start") return state.holds ? [state, setTimer("beat")] : [state];
        if (event.type === "request") return [state];
        if (event.type === "receive") {
          const { type, epoch } = event.message;
          if (type === "thanks") return [state];
          return [{ epoch, holds: true, beats: 0 }, send(event.from, { type: "thanks", epoch }), setTimer("beat")];
        }
        if (state.beats < beats) return [{ ...state, beats: state.beats + 1 }, setTimer("beat")];
        const epoch = state.epoch + 1;
        const others = processes.filter((other) => other !== self);
        return [
          { ...state, epoch, holds: false },
          ...others.map((other) => send(other, { type: "baton" as const, epoch })),
        ];
      },
    },
    claims: [],
    configurations: (size) => {
      const processes = Array.from({ length: size }, (_, i) => i + 1);
      return processes.map((first) => ({ processes, parameters: { first } }));
    },
    symmetry: {
      state: (state) => state,
      message: (message) => message,
      parameters: (given, rename) => ({ first: rename(given!.first) }),
    },
    epochs: { state: withEpoch, message: withEpoch, durable: withEpoch },
    bounds: { epoch: ({ epoch }) => epoch },
  };
}

/** A needle as plain data. */
export interface Needle {
  readonly shape: keyof typeof shapes;
  /** The process that it names; 0 for none. */
  readonly process: number;
  /** The epoch that it names; 0 for none. */
  readonly epoch: number;
  /** Whether it names all epochs from that one on. */
  readonly isThreshold: boolean;
  readonly beats: number;
  /** Whether it has the mark `relativeEpochs`, rightly or wrongly. */
  readonly isMarked: boolean;
}

/** Whether a process, or an epoch, is the named one. A needle that names no epoch reads none. */
interface Sight {
  isNamed(view: View<Relay>): boolean;
  isAt(holder: { readonly epoch?: number | undefined }): boolean;
  readonly beats: number;
  readonly about: { readonly relativeEpochs: boolean };
}

const name = "needle";

const shapes = {
  /** Reads a local state only while the named process leads. */
  state: ({ isNamed, isAt, beats, about }: Sight) =>
    never<Relay>(
      name,
      ({ processes }) =>
        processes.some((view) => isNamed(view) && leads(view) && view.state!.beats === beats && isAt(view.state!)),
      about,
    ),
  leadership: ({ isNamed, isAt, about }: Sight) =>
    never<Relay>(
      name,
      ({ processes }) =>
        processes.some((view) => isNamed(view) && leads(view) && view.state!.beats > 0 && isAt(view.leadership)),
      about,
    ),
  message: ({ isNamed, isAt, about }: Sight) =>
    never<Relay>(
      name,
      ({ processes }) =>
        processes.some(
          (view) =>
            isNamed(view) &&
            leads(view) &&
            processes.some(({ inbox }) => inbox.some(({ message }) => message.type === "thanks" && isAt(message))),
        ),
      about,
    ),
  /** The step that violates it changes nothing. */
  event: ({ isNamed, isAt, about }: Sight) =>
    everyStep<Relay>(
      name,
      (_before, after, _world, { event }) =>
        !(isNamed(after) && event?.type === "receive" && event.message.type === "thanks" && isAt(event.message)),
      about,
    ),
  effect: ({ isNamed, isAt, about }: Sight) =>
    everyStep<Relay>(
      name,
      (_before, after, _world, { effects }) =>
        !(
          isNamed(after) &&
          effects.some((one) => one.type === "send" && one.message.type === "baton" && isAt(one.message))
        ),
      about,
    ),
  /** Only a crash of the named process violates it. */
  crash: ({ isNamed, isAt, about }: Sight) =>
    everyStep<Relay>(
      name,
      (before, after) => !(isNamed(after) && after.status === "down" && leads(before) && isAt(before.state!)),
      about,
    ),
  measure: ({ isNamed, isAt, about }: Sight) =>
    monotone<Relay>(
      name,
      (view) =>
        isNamed(view) && view.state !== undefined && !leads(view) && isAt(view.state) ? view.state.beats : null,
      about,
    ),
  history: ({ isNamed, isAt, beats, about }: Sight) => {
    const history: History<Relay, boolean> = {
      name: "seen",
      words: "whether it has happened",
      initial: false,
      next: (seen, _before, after) =>
        seen || (isNamed(after) && leads(after) && after.state!.beats === beats && isAt(after.state!)),
      rename: (seen) => seen,
      shift: (seen) => seen,
    };
    return always<Relay, boolean>(name, (world) => !world.history, { ...about, history });
  },
  /** A crashed holder takes the baton along. The needle is that nobody else can end the run. */
  trap: ({ isNamed, isAt, about }: Sight) =>
    recoverable<Relay>(
      name,
      ({ processes }) =>
        !processes.some((view) => isNamed(view) && view.status === "up" && isAt(view.state)) || processes.some(leads),
      about,
    ),
} satisfies Readonly<Record<string, (sight: Sight) => Claim<Relay>>>;

/** The model of a needle, and a scenario in which its claim is violated. */
export function hide(needle: Needle): { readonly model: Model<Relay>; readonly scenario: Scenario } {
  const { shape, process, epoch, isThreshold, beats, isMarked } = needle;
  const claim = shapes[shape]({
    isNamed: (view) => process === 0 || view.process === process,
    isAt: (holder) => epoch === 0 || (isThreshold ? holder.epoch! >= epoch : holder.epoch === epoch),
    beats,
    about: { relativeEpochs: isMarked },
  });
  const faults = ["crash", "measure", "trap"].includes(shape) ? { crashes: 1, restarts: 1 } : {};
  return { model: { ...relay(beats), claims: [claim] }, scenario: { ...calmScenario, nodes: 2, ...faults } };
}

export const arbitraryNeedle: fc.Arbitrary<Needle> = fc.record({
  shape: fc.constantFrom(...(Object.keys(shapes) as Needle["shape"][])),
  process: fc.integer({ min: 0, max: 2 }),
  epoch: fc.oneof(fc.constant(0), fc.integer({ min: 3, max: 30 })),
  isThreshold: fc.boolean(),
  beats: fc.integer({ min: 1, max: 3 }),
  isMarked: fc.boolean(),
});
