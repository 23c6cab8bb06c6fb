/** Checks the claims of a protocol on the events of a real cluster. */

import { type Claim, isClaimed, isLiveness } from "../../../spec/claim.ts";
import { leadersOfEpochs, oneLeaderPerEpoch } from "../../../spec/claims/election.ts";
import { epochsTellLeadersApart } from "../../../spec/claims/fencing.ts";
import { identify } from "../../../spec/copies.ts";
import type { Circumstances, Hazard } from "../../../spec/crisis.ts";
import type { Model } from "../../../spec/model.ts";
import { identifyClaim } from "../../../spec/titles.ts";
import { dropUndefined } from "../../../spec/values.ts";
import type { Cluster, Configuration, ProcessId } from "../../../spec/vocabulary.ts";
import type { Faults, StepView, View, World } from "../../../spec/world.ts";
import { type Action, canonical, type Snapshot, type Trace, type TraceStep } from "../../checker/index.ts";
import { findLeadershipProblem } from "../../checker/semantics/contract.ts";
import { eventOf } from "../../checker/semantics/step-action.ts";
import { answered } from "../../checker/state-space/claims.ts";
import { InputError, ProtocolError, said } from "../../checker/util/errors.ts";
import { nameClaim } from "../../output/text/claims.ts";
import { clusterOf, hasAgreedVoters, type Journal, listOf } from "./logs.ts";
import type { Merged } from "./merge-logs.ts";
import type { LoggedEvent } from "./replay-log.ts";

/** The result for a claim. */
export interface ClaimCheck {
  readonly claim: string;
  /** What reports show instead of the name. */
  readonly title?: string;
  readonly kind: Claim["kind"];
  /** `null` if the claim was not checked. */
  readonly isKept: boolean | null;
  /** Why it was not checked, or why it says nothing although it is kept. */
  readonly why?: string;
  /** The violation, if there is one: the last steps before it, and the step that caused it. */
  readonly trace?: Trace;
  /** The number of steps before those of the trace. */
  readonly skipped?: number;
}

/** The number of steps that are shown before a violation. */
const shown = 30;

/** All faults that real processes can have. The logs show whether a disk was emptied. */
const reality: readonly Hazard[] = [
  "crash",
  "restart",
  "loss",
  "reordering",
  "asynchrony",
  "partition",
  "pause",
  "fast clock",
  "torn step",
];

/** The faults that may have happened, as far as the logs show. */
export function circumstancesOf({ items }: Merged): Circumstances {
  const forgot = items.some((item) => item.kind === "taken" && item.action.type === "amnesia");
  const hazards = forgot ? [...reality, "amnesia" as const] : reality;
  return { hazards, times: Number.MAX_SAFE_INTEGER, hasRequests: true };
}

/** Checks every claim of the model that is made under all these faults. */
export function judged(
  model: Model,
  configuration: Configuration,
  merged: Merged,
  isWhole: boolean = beginsWithNothing(merged),
): readonly ClaimCheck[] {
  const circumstances = circumstancesOf(merged);
  const hasEpochs = (): boolean => {
    let isLed = false;
    let isEpochSeen = false;
    for (const item of merged.items) {
      const { process, leadership } = viewAfter(model, item);
      const leads = leadership.leader === process;
      if (leads && leadership.epoch !== undefined) return true;
      isLed ||= leads;
      isEpochSeen ||= leadership.epoch !== undefined;
    }
    return isEpochSeen && !isLed;
  };
  return model.claims
    .filter(({ kind }) => kind !== "sometimes")
    .map((claim): ClaimCheck => {
      const about = { ...identifyClaim(claim), kind: claim.kind };
      if (isLiveness(claim)) return { ...about, isKept: null, why: "it is about infinite runs" };
      if (!isClaimed(claim, circumstances)) {
        // A lost disk explains two leaders of one epoch, but their writes were not fenced all the same.
        if (forbidsSharedEpochs(claim) && isClaimed(claim, { ...circumstances, hazards: reality })) {
          const found = new Court(model, configuration, merged, claim).hear();
          if (found.isKept === false) return { ...about, ...found };
        }
        return {
          ...about,
          isKept: null,
          why: "it is not promised under all the faults that real processes can have",
        };
      }
      // A request in the logs may meet a condition, so such a claim is always checked.
      const needs = claim.needs?.isCondition === true ? undefined : claim.needs;
      if (needs !== undefined && !answered(claim.name, () => needs.isMet(configuration, circumstances, hasEpochs))) {
        return { ...about, isKept: null, why: `it needs ${needs.words}` };
      }
      if (claim.history !== undefined && !isWhole && !forbidsSharedEpochs(claim)) {
        return { ...about, isKept: null, why: historyIsMissing };
      }
      try {
        const found = new Court(model, configuration, merged, claim).hear();
        const isUnseen = found.isKept === true && isWitnessUnseen(model, configuration, merged, claim);
        return {
          ...about,
          ...found,
          ...(isUnseen && { why: `its witness “${nameClaim(claim.witness!)}” was not seen` }),
        };
      } catch (error) {
        if (error !== looksAtMessages) throw error;
        return {
          ...about,
          isKept: null,
          why: "it depends on the messages in flight, and logs do not show when a message was lost",
        };
      }
    });
}

/** Whether a claim has a witness that is true at no step of the logs. One that reads messages cannot be evaluated. */
function isWitnessUnseen(model: Model, configuration: Configuration, merged: Merged, { witness }: Claim): boolean {
  if (witness === undefined) return false;
  try {
    return new Court(model, configuration, merged, { ...witness, kind: "never" }).hear().isKept === true;
  } catch (error) {
    if (error !== looksAtMessages) throw error;
    return false;
  }
}

/**
 * Checks the claims on the logs of a cluster whose list of processes has changed. A claim is about one list, so it is
 * checked for each. Only the leaders of epochs are compared across the lists.
 *
 * @param lists - one log for each list
 */
export function judgeResize(model: Model, lists: readonly Journal[], merged: Merged): readonly ClaimCheck[] {
  const { parameters } = lists[0]!.boot;
  const processes = [...new Set(lists.flatMap(({ boot }) => boot.processes))];
  const parts = lists.map((list) => ({ processes: list.boot.processes, events: keepList(merged, listOf(list)) }));
  return model.claims.flatMap((claim) => {
    const one = { ...model, claims: [claim] };
    if (readsLeadersOfEpochs(claim)) return judged(one, { processes, parameters }, merged, true);
    const checks = parts.flatMap((part) => judged(one, { processes: part.processes, parameters }, part.events, false));
    return checks.find(({ isKept }) => isKept === false) ?? checks.find(({ isKept }) => !isKept) ?? checks.slice(0, 1);
  });
}

/**
 * Checks the claims that need neither all steps, nor their order in different processes, nor fixed voters.
 *
 * @param why - the reason why another claim is not checked
 */
export function judgeEpochs(
  model: Model,
  lists: readonly Journal[],
  merged: Merged,
  why: string,
): readonly ClaimCheck[] {
  const { parameters } = lists[0]!.boot;
  const processes = [...new Set(lists.flatMap(({ boot }) => boot.processes))];
  return model.claims
    .filter(({ kind }) => kind !== "sometimes")
    .flatMap((claim) =>
      readsLeadersOfEpochs(claim) ||
      (claim.kind === "monotone" && (lists.length === 1 || hasAgreedVoters(lists))) ||
      isLiveness(claim)
        ? judged({ ...model, claims: [claim] }, { processes, parameters }, merged, true)
        : [{ ...identifyClaim(claim), kind: claim.kind, isKept: null, why }],
    );
}

/** A user's claim has another copy of this history: from the installed package, or from `interregnum-elect`. */
function readsLeadersOfEpochs({ history }: Claim): boolean {
  return history !== undefined && identify(history) === identify(leadersOfEpochs);
}

/** Whether a claim says that no epoch has two leaders. Any part of a history can refute that. */
function forbidsSharedEpochs(claim: Claim): boolean {
  return readsLeadersOfEpochs(claim) && [oneLeaderPerEpoch().name, epochsTellLeadersApart().name].includes(claim.name);
}

/** The events of the processes that had this list. They exchanged no messages with others. */
function keepList({ items, sentBy }: Merged, list: string): Merged {
  const journals = new Set([...new Set(items.map(({ journal }) => journal))].filter((one) => listOf(one) === list));
  const kept = [...items.keys()].filter((place) => journals.has(items[place]!.journal));
  const places = new Map(kept.map((place, index) => [place, index]));
  const pairs = [...sentBy].filter(([at, by]) => places.has(at) && places.has(by));
  return {
    items: kept.map((place) => items[place]!),
    sentBy: new Map(pairs.map(([at, by]) => [places.get(at)!, places.get(by)!])),
  };
}

/** Whether every process started with an empty disk and at the first epoch. */
function beginsWithNothing({ items }: Merged): boolean {
  const firsts = new Map<ProcessId, LoggedEvent>();
  for (const item of items) if (!firsts.has(item.process)) firsts.set(item.process, item);
  const isRaised = items.some(({ journal }) => journal.boot.isRaised === true);
  return !isRaised && [...firsts.values()].every(({ journal }) => journal.boot.durable === undefined);
}

const historyIsMissing =
  "it needs the history since the first epoch, and the logs begin later. To test it, log a cluster that starts with firstEpoch: 0 and empty data directories";

/** Thrown if a claim reads an inbox. An error of this class is not blamed on the claim. */
const looksAtMessages = new ProtocolError("claim-inbox", "a claim looks at messages in flight");

const noFaults: Faults = {
  crashes: 0,
  restarts: 0,
  amnesia: 0,
  losses: 0,
  duplicates: 0,
  partitions: 0,
  requests: 0,
  missedTicks: 0,
  extraTicks: 0,
  tornSteps: 0,
  lostWrites: 0,
};

/** Checks one claim on all events. */
class Court {
  readonly #model: Model;
  readonly #configuration: Configuration;
  readonly #merged: Merged;
  readonly #claim: Claim;
  readonly #views: Map<ProcessId, View>;
  #faults: Faults = noFaults;
  #history: unknown;

  constructor(model: Model, configuration: Configuration, merged: Merged, claim: Claim) {
    this.#model = model;
    this.#configuration = configuration;
    this.#merged = merged;
    this.#claim = claim;
    this.#history = claim.history?.initial;
    this.#views = new Map(configuration.processes.map((process) => [process, this.#waiting(process)]));
  }

  hear(): Pick<ClaimCheck, "isKept" | "trace" | "skipped"> {
    for (const [place, item] of this.#merged.items.entries()) {
      if (!this.#isKeptBy(item)) return { isKept: false, ...this.#traceTo(place) };
    }
    return { isKept: true };
  }

  /** Applies an event. Returns whether the claim still holds. */
  #isKeptBy(item: LoggedEvent): boolean {
    const claim = this.#claim;
    const before = this.#views.get(item.process)!;
    const after = viewAfter(this.#model, item);
    this.#views.set(item.process, after);
    this.#faults = faultsAfter(this.#faults, item);
    const isChange =
      before.status !== after.status || canonical(before.state ?? null) !== canonical(after.state ?? null);
    if (isChange && claim.history !== undefined) this.#record(claim.history, before, after);
    const world: World = {
      processes: [...this.#views.values()],
      history: this.#history,
      faults: this.#faults,
      partitioned: false,
    };
    if (claim.kind === "everyStep" || claim.kind === "monotone") {
      const step =
        item.kind === "taken" ? { event: eventOf(item.action), effects: item.effects } : { event: null, effects: [] };
      return answered(claim.name, () => claim.holds(before, after, world, step as StepView));
    }
    if (claim.kind !== "always" && claim.kind !== "never") return true;
    return answered(claim.name, () => claim.holds(world)) === (claim.kind === "always");
  }

  /** Moves the history variable on. Its value must be plain data, as in a search. */
  #record(history: NonNullable<Claim["history"]>, before: View, after: View): void {
    try {
      const next = history.next(this.#history, before, after);
      if (next !== this.#history) canonical(next);
      this.#history = next;
    } catch (error) {
      if (error === looksAtMessages) throw error;
      throw new InputError(
        "history-throws",
        `the history variable “${history.name}” threw ${said(error)}\n  Make it return plain data for every step.`,
      );
    }
  }

  #waiting(self: ProcessId): View {
    const cluster: Cluster = { ...this.#configuration, self };
    const first = this.#merged.items.find((item) => item.process === self);
    const durable = first?.journal.boot.durable;
    const { protocol } = this.#model;
    const state = dropUndefined(durable === undefined ? protocol.init(cluster) : protocol.init(cluster, durable));
    return withoutInbox({ process: self, cluster, leadership: { leader: null }, status: "waiting", state });
  }

  /** The events up to this place as a trace, with at most `shown` steps. */
  #traceTo(place: number): Pick<ClaimCheck, "trace" | "skipped"> {
    const from = Math.max(0, place + 1 - shown);
    const { items, sentBy } = this.#merged;
    const views = new Map(this.#configuration.processes.map((process) => [process, this.#waiting(process)]));
    const letters = new Map<number, { at: number; to: ProcessId; from: ProcessId; message: unknown }>();
    for (const [at, by] of sentBy) {
      const { action } = items[at] as LoggedEvent & { kind: "taken" };
      if (action.type === "deliver")
        letters.set(at, { at: by, to: action.process, from: action.from, message: action.message });
    }
    const snapshot = (now: number): Snapshot => ({
      processes: [...views.values()].map(({ process, status, state, leadership }) => ({
        process,
        status,
        leadership,
        ...(state === undefined ? {} : { state }),
        timers: {},
        inbox: [...letters]
          .filter(([arrives, letter]) => letter.at <= now && arrives > now && letter.to === process)
          .map(([, letter]) => ({ from: letter.from, message: letter.message })),
      })),
      cut: null,
      histories: {},
    });
    let initial = snapshot(-1);
    const steps: TraceStep[] = [];
    for (const [now, item] of items.slice(0, place + 1).entries()) {
      views.set(item.process, viewAfter(this.#model, item));
      if (now < from - 1) continue;
      const after = snapshot(now);
      if (now === from - 1) initial = after;
      else {
        const action: Action = item.kind === "taken" ? item.action : { type: "crash", process: item.process };
        steps.push({ step: steps.length + 1, action, effects: item.kind === "taken" ? item.effects : [], after });
      }
    }
    return { trace: { initial, parameters: this.#configuration.parameters, steps }, skipped: from };
  }
}

function viewAfter({ protocol }: Model, item: LoggedEvent): View {
  const [process, cluster] = [item.process, clusterOf(item.journal)];
  if (item.kind === "taken") {
    const { state } = item;
    const leadership = protocol.leadership(cluster, state);
    const problem = findLeadershipProblem(leadership, cluster.processes);
    if (problem !== null)
      throw new ProtocolError("protocol-leadership", `${protocol.name}: leadership ${problem.join("\n  ")}`);
    return withoutInbox({ process, cluster, leadership, status: "up", state });
  }
  const { durable } = item;
  const state = dropUndefined(durable === undefined ? protocol.init(cluster) : protocol.init(cluster, durable));
  return withoutInbox({
    process,
    cluster,
    leadership: { leader: null },
    status: "down",
    durable: durable ?? null,
    state,
  });
}

/** A view whose inbox is unknown. */
function withoutInbox(view: object): View {
  return Object.defineProperty({ ...view }, "inbox", {
    get: () => {
      throw looksAtMessages;
    },
  }) as View;
}

function faultsAfter(faults: Faults, item: LoggedEvent): Faults {
  if (item.kind === "crashed") return { ...faults, crashes: faults.crashes + 1 };
  const { type } = item.action;
  if (type === "restart") return { ...faults, restarts: faults.restarts + 1 };
  if (type === "amnesia") return { ...faults, amnesia: faults.amnesia + 1 };
  return type === "request" ? { ...faults, requests: faults.requests + 1 } : faults;
}
