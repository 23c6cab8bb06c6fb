/**
 * Decides a claim about the states or the steps of one process, such as "epochs never go back", or the lemma of a claim.
 *
 * Two terms below T can lie in any order, so a node alone often seems to break a claim that compares them. But T is
 * arbitrary. If a real situation breaks the claim, each of its terms can be taken for T, and then the graphs have a situation
 * of the same shape in which that term has the rank T and the claim can fail. So the search *blames* these terms.
 *
 * **Invariant.** If every shape has a term that is never blamed, no real situation breaks the claim.
 *
 * **Example.** A claim says `votedIn <= term`. Where `term` is T, `votedIn` is never above it. So `term` is not blamed.
 */
import type { Claim } from "../../../spec/claim.ts";
import { findLemma } from "../../../spec/lemmas.ts";
import { readsThis } from "../../checker/semantics/same-claim.ts";
import type { TrackedCopy } from "../copy/tracked-copy.ts";
import { giveUp } from "../learner.ts";
import type { Process } from "./functions.ts";
import type { Graph, Graphs, Node } from "./graphs.ts";
import { isAboutEachProcess } from "./one-process.ts";
import { type Callee, followPaths, type Outcome } from "./paths.ts";
import type { Ranked } from "./ranks.ts";
import type { Shapes, Symbolic } from "./shapes.ts";
import { describePredicate, type Status } from "./views.ts";
import type { Zone } from "./zone.ts";

/** Whether a claim may be about one process. For a claim about steps, only its calls show that. */
export function mayBeLocal(claim: Claim): boolean {
  if (findLemma(claim) !== undefined) return true;
  const isOfSteps = (claim.kind === "monotone" || claim.kind === "everyStep") && claim.history === undefined;
  return !readsThis(claim.holds) && (isOfSteps || isAboutEachProcess(claim));
}

/** The counted milliseconds for following one function. */
const workOfACall = 1 / 40;

/** A view, with the part of the zone in which the process has it. */
interface Seen {
  readonly zone: Zone;
  readonly status: Status;
  readonly parts: readonly Symbolic[];
  /** For a lemma: the event and the effects of the step that has led to it. */
  readonly step?: readonly Symbolic[];
}

export class LocalClaim {
  readonly #claim: Claim;
  readonly #copy: TrackedCopy;
  readonly #shapes: Shapes;
  readonly #hasLemma: boolean;
  /** By process, and by the statuses of the views. */
  readonly #predicates = new Map<Process, Map<string, Callee>>();
  /** By process, and by the shapes of a situation: the indices of its blamed terms. */
  readonly #blamed = new Map<Process, Map<string, Set<number>>>();
  #calls = 0;

  constructor(claim: Claim, copy: TrackedCopy, shapes: Shapes) {
    this.#claim = claim;
    this.#copy = copy;
    this.#shapes = shapes;
    this.#hasLemma = findLemma(claim) !== undefined;
  }

  /**
   * Returns if the claim holds. Yields its work so far.
   *
   * @throws InputError if that is not certain
   */
  *decide(cases: readonly Graphs[]): Generator<number, void> {
    for (const graphs of cases) {
      for (const graph of graphs.all) {
        const tried = new Set<string>();
        // After a restart, the start step belongs to the node that is down.
        for (const node of graph.nodes.filter(({ status, id }) => status !== "starting" || id === 0)) {
          for (const given of this.#listSituations(graphs, graph, node)) {
            const key = `${node.status} ${given.map(({ id }) => id)}`;
            if (!tried.has(key)) this.#blame(graphs, graph.process, node.status, given);
            tried.add(key);
          }
          yield this.#calls * workOfACall;
        }
      }
    }
  }

  get #isOfSteps(): boolean {
    return this.#hasLemma || this.#claim.kind === "monotone" || this.#claim.kind === "everyStep";
  }

  /** The value of a node, alone and with each event. For a claim about steps, the value alone stands for a crash. */
  #listSituations(graphs: Graphs, { inbox }: Graph, { value, status, events }: Node): readonly (readonly Ranked[])[] {
    if (!this.#isOfSteps) return [[value]];
    if (status !== "up") return [[value, graphs.findEvent({ type: "start" })]];
    return [[value], ...[...events, ...inbox.map(({ event }) => event)].map((event) => [value, event])];
  }

  #blame({ ranks }: Graphs, process: Process, status: Node["status"], given: readonly Ranked[]): void {
    const watched = given.flatMap((value) => value.ranks).filter((rank) => rank !== "any");
    const key = `${status} ${given.map(({ shape }) => shape.id)}`;
    const known = this.#blamed.get(process) ?? this.#blamed.set(process, new Map()).get(process)!;
    const blamed = known.get(key) ?? new Set();
    const suspects = [...watched.keys()].filter((i) => watched[i] === "T" && !blamed.has(i));
    const opened = suspects.length > 0 || watched.length === 0 ? ranks.open(given) : null;
    if (opened === null || this.#isKept(process, status === "starting" ? "waiting" : status, opened)) return;
    known.set(key, new Set([...blamed, ...suspects]));
    if (blamed.size + suspects.length === watched.length)
      throw giveUp("the search for one term cannot confirm the claim");
  }

  #isKept(process: Process, status: Status, { zone, answer: [value, event] }: Outcome): boolean {
    const holds = (views: readonly Seen[]): boolean => {
      const parts = [...views.flatMap((view) => view.parts), ...(views.at(-1)!.step ?? [])];
      const outcomes = this.#follow(this.#findPredicate(process, views), parts, views.at(-1)!.zone);
      return outcomes.every(({ answer }) => answer[0]!.shape.data === true);
    };
    return this.#listViews(process, status, value!, zone).every((before) => {
      const gone: Seen = { zone: before.zone, status: "gone", parts: [] };
      if (!this.#isOfSteps) return holds([before]) && holds([gone]);
      return [gone, ...this.#listNext(process, before, event)].every((after) => holds([before, after]));
    });
  }

  /** The views after an event, also with a crash in the middle of its step. Without an event, those after a crash. */
  #listNext(process: Process, { zone, status, parts }: Seen, event: Symbolic | undefined): readonly Seen[] {
    const state = parts[status === "down" ? 1 : 0]!;
    const crash = ({ zone, answer: [last] }: Outcome): readonly Seen[] =>
      this.#follow(process.durable, [last!], zone).flatMap((saved) =>
        this.#listViews(process, "down", saved.answer[0]!, saved.zone),
      );
    if (event === undefined) return crash({ zone, answer: [state] });
    return this.#follow(process.step, [state, event], zone).flatMap((next) => {
      const [after, ...effects] = next.answer;
      const step = this.#hasLemma && { step: [event, ...effects] };
      return [
        ...this.#listViews(process, "up", after!, next.zone).map((view) => ({ ...view, ...step })),
        ...crash(next),
      ];
    });
  }

  #listViews(process: Process, status: Status, value: Symbolic, whole: Zone): readonly Seen[] {
    if (status === "waiting") return [{ zone: whole, status, parts: [value] }];
    const outcomes = this.#follow(status === "up" ? process.leadership : process.init, [value], whole);
    return outcomes.map(({ zone, answer }) => ({ zone, status, parts: [value, ...answer] }));
  }

  #follow(callee: Callee, given: readonly Symbolic[], zone: Zone): readonly Outcome[] {
    this.#calls++;
    return followPaths(this.#shapes, callee, given, zone);
  }

  #findPredicate(process: Process, views: readonly Seen[]): Callee {
    const known = this.#predicates.get(process) ?? this.#predicates.set(process, new Map()).get(process)!;
    const statuses = views.map(({ status }) => status);
    const tools = { copy: this.#copy, shapes: this.#shapes };
    if (!known.has(`${statuses}`)) known.set(`${statuses}`, describePredicate(this.#claim, statuses, process, tools));
    return known.get(`${statuses}`)!;
  }
}
