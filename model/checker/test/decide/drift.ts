/**
 * Protocols whose epochs drift apart, with one violation in an infinite run that only shows at some gaps.
 *
 * @remarks
 * Process 1 leads at first. Process 2 elects itself in a new epoch whenever it has heard nothing for two ticks. So the
 * gap grows while process 1 is cut off or down, and stops growing when process 1 is back. Every variant depends only on
 * differences between epochs.
 */
import {
  type About,
  alwaysEventually,
  type Claim,
  eventuallyAlways,
  leadsTo,
  recoverable,
} from "../../../../spec/claim.ts";
import { type LeadersOfEpochs, leadersOfEpochs } from "../../../../spec/claims/election.ts";
import { send, setTimer } from "../../../../spec/effect.ts";
import type { Model } from "../../../../spec/model.ts";
import type { Step } from "../../../../spec/protocol.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { leads, type World } from "../../../../spec/world.ts";
import { calmScenario, type Scenario } from "../../index.ts";

export interface Drift extends Vocabulary {
  /** `tries` counts the elections since the last answer, if they are limited. */
  readonly State: { readonly epoch: number; readonly leads: boolean; readonly tries: number };
  readonly Message: { readonly epoch: number };
  readonly Timer: "beat" | "silence";
  readonly Durable: Drift["State"];
}

/** The gaps at which the violation shows: from the least to the greatest. */
export type Gaps = readonly [least: number, greatest: number];

/** The ways to keep process 1 away. */
export const absences: Readonly<Record<"cutOff" | "down", Scenario>> = {
  cutOff: { ...calmScenario, nodes: 2, partitions: 1 },
  down: { ...calmScenario, nodes: 2, crashes: 1, restarts: 1, crashing: [1] },
};

/** How a protocol differs from the plain one, which is correct. */
export interface Variant {
  /** Process 1 ignores an epoch that is so far ahead, and keeps leading. */
  readonly ignores?: Gaps;
  /** Process 1 steps down, but keeps its old epoch. So the gap stays for a claim to read. */
  readonly keepsEpoch?: boolean;
  /**
   * Process 2 holds at most so many elections without an answer, and another one after each answer. So epochs grow
   * without end, and gaps do not.
   */
  readonly mostTries?: number;
}

const withEpoch = <T extends { readonly epoch: number }>(value: T, shift: (epoch: number) => number): T => ({
  ...value,
  epoch: shift(value.epoch),
});

/** A model with the declaration `epochs`, and without `epochs.saturation`. */
export function drifting(variant: Variant, claims: readonly Claim<Drift>[]): Model {
  const model: Model<Drift> = {
    protocol: {
      name: "drift",
      init: ({ self }, disk) => disk ?? { epoch: 0, leads: self === 1, tries: 0 },
      durable: (state) => state,
      leadership: ({ self }, state) => ({ leader: state.leads ? self : null, epoch: state.epoch }),
      timers: () => ({ beat: 1, silence: 2 }),
      step({ self }, state, event) {
        if (event.type === "start") return self === 1 ? [state, setTimer("beat")] : [state, setTimer("silence")];
        if (event.type === "request") return [state];
        if (event.type === "receive") {
          const { epoch } = event.message;
          return self === 1 ? stepDown(variant, state, epoch) : answerBeat(variant, state, epoch);
        }
        if (event.timer === "beat") return [state, send(2, { epoch: state.epoch }), setTimer("beat")];
        return [elect(variant, state), setTimer("silence")];
      },
    },
    claims,
    epochs: { state: withEpoch, message: withEpoch, durable: withEpoch },
    bounds: { epoch: ({ epoch }) => epoch },
  };
  return model as unknown as Model;
}

/** Process 1 learns the epoch of process 2. */
function stepDown({ ignores, keepsEpoch }: Variant, state: Drift["State"], epoch: number): Step<Drift> {
  const gap = epoch - state.epoch;
  const isIgnored = ignores !== undefined && isAmong(gap, ignores);
  if (gap <= 0 || isIgnored) return [state];
  return [{ ...state, epoch: keepsEpoch ? state.epoch : epoch, leads: false }];
}

/** Process 2 hears from process 1, and answers with its own epoch. */
function answerBeat(variant: Variant, state: Drift["State"], epoch: number): Step<Drift> {
  const electsAgain = variant.mostTries !== undefined && epoch === state.epoch;
  const next = electsAgain ? elect(variant, { ...state, tries: 0 }) : state;
  return [next, send(1, { epoch: next.epoch }), setTimer("silence")];
}

/** Process 2 leads in the next epoch, unless it has no tries left. */
function elect({ mostTries }: Variant, state: Drift["State"]): Drift["State"] {
  if (state.tries === mostTries) return state;
  return { epoch: state.epoch + 1, leads: true, tries: mostTries === undefined ? 0 : state.tries + 1 };
}

function isAmong(gap: number, [least, greatest]: Gaps): boolean {
  return least <= gap && gap <= greatest;
}

/** The same model with the declaration that all gaps of 2 or more are alike. */
export function declareSaturation(model: Model): Model {
  return { ...model, epochs: { ...model.epochs!, saturation: 2 } };
}

/** The same model, beginning where process 2 has held so many elections alone. No search gets to a wide gap. */
export function beginAtGap(model: Model, gap: number): Model {
  const behind = { epoch: 0, leads: true, tries: 0 };
  return { ...model, initialStates: () => [[behind, { ...behind, epoch: gap }]] };
}

type Good = (world: World<Drift, LeadersOfEpochs>) => boolean;

/** Four claims that a predicate becomes true. Each has its kind as its name. */
export function claimInEveryKind(good: Good, about: About<Drift, LeadersOfEpochs> = {}): readonly Claim<Drift>[] {
  return [
    eventuallyAlways("eventuallyAlways", good, about),
    alwaysEventually("alwaysEventually", good, about),
    recoverable("recoverable", good, about),
    leadsTo("leadsTo", ({ processes }) => leads(processes[1]!), good, about),
  ];
}

/** The history variable of the claims that need one. It forgets the epochs that no process has any more. */
export const forgetful = { history: leadersOfEpochs } as About<Drift, LeadersOfEpochs>;

/** The same with only its last entry, so that the states stay small while epochs drift apart. */
export const lastLeader: About<Drift, LeadersOfEpochs> = {
  history: {
    ...forgetful.history!,
    name: "last leader",
    next: (history, before, after) => forgetful.history!.next(history, before, after).slice(-1),
  },
};

/** Reads no epoch. */
export const oneLeads: Good = ({ processes }) => processes.filter(leads).length === 1;

/** Reads epochs, but only their order. */
export const latestLeads: Good = ({ processes }) =>
  processes.filter(leads).every((leader) => processes.every((other) => other.state!.epoch <= leader.state!.epoch));

/** Reads the history variable, but only one epoch at a time. */
export const noEpochHasTwoLeaders: Good = ({ history }) =>
  new Set(history.map(([epoch]) => epoch)).size === history.length;

/** Reads the gap between the processes, while both are up. */
export function avoidGaps(gaps: Gaps): Good {
  return ({ processes: [first, second] }) =>
    first!.status !== "up" || !isAmong(second!.state!.epoch - first!.state!.epoch, gaps);
}

/** Reads the gap between the first and the last epoch that had a leader. It needs what the history variable forgets. */
export function keepHistoryShorterThan(gap: number): Good {
  return ({ history }) => history.length === 0 || history.at(-1)![0] - history[0]![0] < gap;
}
