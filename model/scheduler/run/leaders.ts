/** Asks the processes who leads, and checks the claims about that. */
import { builtInClaims } from "./election.ts";
import type { SimulatedProcess } from "./process.ts";
import type { Timeline } from "./timeline.ts";
import { reignEnds, showValue } from "./trace.ts";

/** While two lead, they are asked so many times in a lease, since a deadline passes without a step. */
const questionsPerLease = 30;

export class Leaders {
  readonly #timeline: Timeline;
  readonly #processes: readonly SimulatedProcess[];
  readonly #enter: (process: SimulatedProcess, code: () => void) => void;
  readonly #leaderOfEpoch = new Map<number, SimulatedProcess>();
  #highestEpoch = Number.NEGATIVE_INFINITY;
  /** While two lead: the time up to which that is counted. */
  #overlapCountedMs: number | null = null;
  #askedMs = 0;
  #limitMs: number | undefined;

  /** @param enter - runs code as a process */
  constructor(
    timeline: Timeline,
    processes: readonly SimulatedProcess[],
    enter: (process: SimulatedProcess, code: () => void) => void,
  ) {
    this.#timeline = timeline;
    this.#processes = processes;
    this.#enter = enter;
  }

  /**
   * Checks the claims after a step of a process. A question can change a process, for example if it then runs overdue
   * timers. So the others are asked only if they seem to lead, too.
   */
  observe(process: SimulatedProcess): void {
    if (!this.ask(process)) return;
    const others = this.#processes.filter((other) => other !== process && other.memory.leads !== false);
    // A paused process cannot act. It counts if it still leads after its next step.
    const leaders = [process, ...others.filter((other) => other.held === null && this.ask(other))];
    const why =
      leaders.length > 1
        ? `processes ${leaders
            .map(({ id }) => id)
            .sort()
            .join(" and ")} lead`
        : "";
    const haveEpochs = leaders.every(({ memory }) => memory.leads !== true);
    this.#timeline.claim(0, builtInClaims.one, leaders.length === 1, why);
    this.#timeline.claim(0, builtInClaims.fenced, leaders.length === 1 || haveEpochs, why);
    if (leaders.length === 1) this.#checkEpoch(process);
    else if (this.#timeline.setting.limitOverlap !== null) this.#overlapCountedMs ??= this.#timeline.nowMs;
  }

  /**
   * Asks the silent followers, since they have no step after which they would be asked. Such a process can begin to lead
   * in a step of another process or of the shared object, or because time has passed.
   */
  observeSilent(): void {
    for (const process of this.#processes) {
      if (process.memory.leads === false && process.isSilent()) this.observe(process);
    }
  }

  /** Counts the time for which two have led. Returns when to call `askAgain`, unless a step comes first. */
  measureOverlap(): number {
    if (this.#overlapCountedMs === null) return Number.POSITIVE_INFINITY;
    const timeline = this.#timeline;
    const { nowMs, setting } = timeline;
    timeline.overlapMs += nowMs - this.#overlapCountedMs;
    this.#limitMs ??= setting.limitOverlap!(timeline.schedule.deviations);
    // A run whose deviations do not all strike belongs to another row.
    const isOfRow = timeline.taken.length === timeline.schedule.deviations.length;
    if (isOfRow && timeline.overlapMs > this.#limitMs)
      timeline.claim(0, builtInClaims.brief, false, `two have led for more than ${this.#limitMs} ms`);
    this.#overlapCountedMs = this.#listActive().length > 1 ? nowMs : null;
    return Math.max(nowMs, this.#askedMs + Math.ceil(setting.leaseMs / questionsPerLease));
  }

  askAgain(): void {
    this.#askedMs = this.#timeline.nowMs;
    for (const process of this.#listActive()) this.ask(process);
  }

  /** Whether the only leader has a lower epoch than another has had, and it is too early to say why. */
  isEpochInDoubt(): boolean {
    const leaders = this.#listActive();
    return leaders.length === 1 && !this.#checkEpoch(leaders[0]!);
  }

  /** The processes that have last said that they lead, and are not paused. */
  #listActive(): readonly SimulatedProcess[] {
    return this.#processes.filter(({ memory, held }) => memory.leads !== false && held === null);
  }

  /**
   * Checks that the only leader has the highest epoch so far. A leader that was replaced, or that learns late of its
   * election, has a lower one, too, and fencing exists for just that. So such a leader has two leases to step down.
   *
   * @returns whether that is decided
   */
  #checkEpoch({ id, memory: { leads, outranked } }: SimulatedProcess): boolean {
    const timeline = this.#timeline;
    if (typeof leads === "number") timeline.checked.add(builtInClaims.rises);
    if (outranked === null) return true;
    const mayBeDelayed = timeline.taken.some(({ kind }) => kind !== "crash" && kind !== "stop");
    // Without a delay, the reigns began in the order of their elections, and the later one has the higher epoch.
    if (!mayBeDelayed && !outranked.wasEarlier) return true;
    const graceBeginsMs = Math.max(timeline.calmMs, outranked.sinceMs);
    if (mayBeDelayed && timeline.nowMs < graceBeginsMs + 2 * timeline.setting.leaseMs) return false;
    const why = `process ${id} leads in epoch ${leads}, although somebody has led in epoch ${outranked.epoch}`;
    timeline.claim(0, builtInClaims.rises, false, why);
    return true;
  }

  /** The number of processes that lead now, and have not stopped. */
  count(): number {
    return this.#processes.filter(
      (process) => process.memory.leads !== false && this.ask(process) && !process.memory.hasStopped,
    ).length;
  }

  /** Whether a process leads now. */
  ask(process: SimulatedProcess): boolean {
    const { id, memory } = process;
    const { contender, leads: before } = memory;
    if (contender === null) return false;
    this.#enter(process, () => {
      const answer: unknown = contender.leads() ?? false;
      if (typeof answer === "boolean" || Number.isFinite(answer)) memory.leads = answer as boolean | number;
      else throw new TypeError(`leads() returned ${showValue(answer)}. Return a boolean or an epoch, not a promise.`);
    });
    const { leads } = memory;
    if (leads !== before) this.#noteChange(process, leads);
    if (before === false && leads !== false) memory.isNewLeader = true;
    if (memory.hasStopped)
      this.#timeline.claim(id, builtInClaims.quiet, leads === false, "it leads after stop has settled");
    return leads !== false;
  }

  #noteChange(process: SimulatedProcess, leads: boolean | number): void {
    const { id } = process;
    const text = leads === false ? reignEnds : leads === true ? "leads" : `leads in epoch ${leads}`;
    this.#timeline.log(id, "leadership", () => text);
    if (leads !== false) this.#timeline.reigns.push({ process: id, timeMs: this.#timeline.nowMs });
    process.memory.outranked = null;
    for (const { memory } of this.#processes)
      if (memory.outranked !== null) memory.outranked.sinceMs = this.#timeline.nowMs;
    if (typeof leads === "number") {
      const epoch = Math.max(this.#highestEpoch, leads);
      this.#highestEpoch = epoch;
      for (const { memory } of this.#processes) {
        const wasEarlier = memory === process.memory;
        if (typeof memory.leads === "number" && memory.leads < epoch)
          memory.outranked ??= { epoch, sinceMs: wasEarlier ? 0 : this.#timeline.nowMs, wasEarlier };
      }
      const first = this.#leaderOfEpoch.get(leads) ?? process;
      // A replacement may go on in the epoch of the old program, as a process may after a restart.
      const isSame = first === process || (first.name === process.name && first.memory.leads !== leads);
      this.#leaderOfEpoch.set(leads, isSame ? process : first);
      this.#timeline.claim(0, builtInClaims.fenced, isSame, `processes ${first.id} and ${id} led in epoch ${leads}`);
    }
  }
}
