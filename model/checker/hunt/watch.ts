/** Shows the states and steps of a run to its claims. */
import { readPart } from "../../../spec/answers.ts";
import { type Claim, isLiveness, type StateClaim, type StepClaim } from "../../../spec/claim.ts";
import type { History } from "../../../spec/history.ts";
import type { Leadership } from "../../../spec/protocol.ts";
import type { Link } from "../../../spec/scenario.ts";
import type { Cluster, ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import type { Envelope, Faults, StepView, View, World } from "../../../spec/world.ts";
import { listIsolated } from "../semantics/cuts.ts";
import type { Scenario } from "../semantics/scenario.ts";
import { isAboutSteps } from "../state-space/claims.ts";
import { addGetter } from "../state-space/observations.ts";
import { isSameValue } from "./same.ts";

/** The parts of a run that few claims read. They are computed only for those. */
export interface Surroundings {
  readonly used: Faults;
  readonly isCut: boolean;
  listInbox(position: number, isBeforeStep: boolean): readonly Envelope[];
  listFailedLinks(): readonly Link[];
}

const nobody: Leadership = Object.freeze({ leader: null });

/** A process, as a claim sees it. A view that a step has just replaced shows the inbox before that step. */
class RunView {
  readonly process: ProcessId;
  readonly cluster: Cluster;
  readonly status: View["status"];
  readonly state: unknown;
  readonly durable: unknown;
  readonly leadership: Leadership;
  readonly #watch: Watch;
  readonly #position: number;

  constructor(watch: Watch, position: number, cluster: Cluster, looks: Looks) {
    this.#watch = watch;
    this.#position = position;
    this.process = cluster.self;
    this.cluster = cluster;
    this.status = looks.status;
    this.state = looks.state;
    this.durable = looks.durable;
    this.leadership = looks.leadership ?? nobody;
  }

  get inbox(): readonly Envelope[] {
    const isReplaced = this.#watch.views[this.#position] !== this;
    return this.#watch.readSurroundings().listInbox(this.#position, isReplaced);
  }
}

/** What a claim can see of a process. */
export interface Looks {
  readonly status: View["status"];
  readonly state?: unknown;
  readonly durable?: unknown;
  readonly leadership?: Leadership;
}

/** A global state, as the claims with one history variable see it. It changes with the run. */
class RunWorld implements World {
  readonly processes: readonly View[];
  readonly variable: History<Vocabulary, unknown> | undefined;
  history: unknown;
  declare readonly faults: Faults;
  declare readonly partitioned: boolean;
  readonly #watch: Watch;

  constructor(watch: Watch, variable: History<Vocabulary, unknown> | undefined) {
    this.#watch = watch;
    this.processes = watch.views;
    this.variable = variable;
    this.history = variable?.initial;
    // They are own properties, so that a claim can copy its world.
    addGetter<RunWorld>(this, "faults", RunWorld.#readFaults);
    addGetter<RunWorld>(this, "partitioned", RunWorld.#readPartitioned);
    if (watch.network.failingLinks !== true) return;
    addGetter<RunWorld>(this, "failedLinks", RunWorld.#readFailedLinks);
    addGetter<RunWorld>(this, "isolated", RunWorld.#readIsolated);
  }

  static readonly #readFaults = function (this: RunWorld): Faults {
    return this.#watch.readSurroundings().used;
  };

  static readonly #readPartitioned = function (this: RunWorld): boolean {
    return this.#watch.readSurroundings().isCut;
  };

  static readonly #readFailedLinks = function (this: RunWorld): readonly Link[] {
    return this.#watch.readSurroundings().listFailedLinks();
  };

  static readonly #readIsolated = function (this: RunWorld): readonly ProcessId[] {
    return listIsolated(this.processes, this.#watch.readSurroundings().listFailedLinks(), this.#watch.network);
  };
}

interface Watched<C extends Claim> {
  readonly claim: C;
  readonly world: RunWorld;
}

/** The views of a run, its history variables, and the claims that it has decided. */
export class Watch {
  readonly views: View[] = [];
  readonly network: Pick<Scenario, "links" | "failingLinks"> & { readonly store: ProcessId | undefined };
  /** The claims that the run has violated, or for a `sometimes` seen, each with the number of moves up to there. */
  readonly decided: Map<Claim, number> = new Map();
  /** Rises whenever a predicate may give another answer. */
  version = 0;
  /** The view before the last step that has changed it. Its reader resets it. */
  replaced: View | null = null;
  /** For each kind of process that the run has had: whether one of them had an epoch. */
  readonly #epochs: { ofLeaders?: boolean; ofAny: boolean } = { ofAny: false };
  readonly #surroundings: Surroundings;
  readonly #worlds = new Map<string | undefined, RunWorld>();
  readonly #remembering: RunWorld[] = [];
  readonly #aboutStates: Watched<StateClaim>[] = [];
  readonly #aboutSteps: Watched<StepClaim>[] = [];
  #readsSurroundings = false;
  #evaluated = -1;

  constructor(claims: readonly Claim[], surroundings: Surroundings, network: Watch["network"]) {
    this.#surroundings = surroundings;
    this.network = network;
    for (const claim of claims) {
      const world = this.worldOf(claim);
      if (isAboutSteps(claim)) this.#aboutSteps.push({ claim: claim as StepClaim, world });
      else if (!isLiveness(claim)) this.#aboutStates.push({ claim: claim as StateClaim, world });
    }
  }

  /** The current state, as one of the claims sees it. */
  worldOf({ history }: Claim): RunWorld {
    let world = this.#worlds.get(history?.name);
    if (world === undefined) {
      world = new RunWorld(this, history);
      this.#worlds.set(history?.name, world);
      if (history !== undefined) this.#remembering.push(world);
    }
    return world;
  }

  /** Whether a leader has had an epoch. If no process has led, the epoch of any process counts. */
  get hasEpochs(): boolean {
    return this.#epochs.ofLeaders ?? this.#epochs.ofAny;
  }

  /** From the first such call on, every move may change an answer. */
  readSurroundings(): Surroundings {
    this.#readsSurroundings = true;
    return this.#surroundings;
  }

  /** Changes the view of a process without a step of its own. */
  show(position: number, cluster: Cluster, looks: Looks): void {
    this.views[position] = new RunView(this, position, cluster, looks) as View;
    this.version++;
    const hasEpoch = looks.leadership?.epoch !== undefined;
    this.#epochs.ofAny ||= hasEpoch;
    if (looks.leadership?.leader === cluster.self) this.#epochs.ofLeaders ||= hasEpoch;
  }

  /**
   * Notes a step of a process.
   *
   * @param looks - `null` if the step has left the view as it was
   * @param moves - the number of moves with this one
   */
  noteStep(position: number, looks: Looks | null, step: StepView, moves: number): void {
    const before = this.views[position]!;
    const isChange = looks !== null && (looks.status !== before.status || !isSameValue(looks.state, before.state));
    this.replaced = isChange ? before : null;
    if (isChange) this.show(position, before.cluster, looks);
    // The two views of a step differ at least in their inboxes.
    else if (this.#aboutSteps.length > 0)
      this.views[position] = new RunView(this, position, before.cluster, before) as View;
    const after = this.views[position]!;
    if (isChange)
      for (const world of this.#remembering) world.history = world.variable!.next(world.history, before, after);
    for (const { claim, world } of this.#aboutSteps) {
      if (this.decided.has(claim)) continue;
      if (!readPart(claim.name, claim.holds(before, after, world, step))) this.decided.set(claim, moves);
    }
  }

  /** Notes the state after a move. */
  noteState(moves: number): void {
    if (this.#readsSurroundings) this.version++;
    if (this.#evaluated === this.version) return;
    this.#evaluated = this.version;
    for (const { claim, world } of this.#aboutStates) {
      if (this.decided.has(claim)) continue;
      if (readPart(claim.name, claim.holds(world)) !== (claim.kind === "always")) this.decided.set(claim, moves);
    }
  }
}
