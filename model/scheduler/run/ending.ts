/** Decides when a run ends, and checks the claims about its end. */
import { builtInClaims } from "./election.ts";
import type { Leaders } from "./leaders.ts";
import type { SimulatedProcess } from "./process.ts";
import type { Task, Timeline } from "./timeline.ts";

/** Runs without a deviation are few, so they wait this many times as long for a timer of the shared object. */
export const calmPatience = 10;

type Ask = (process: SimulatedProcess, code: () => void) => void;

export class Ending {
  readonly #timeline: Timeline;
  readonly #processes: readonly SimulatedProcess[];
  readonly #leaders: Leaders;
  readonly #ask: Ask;
  #nextTryMs = 0;
  #lastTryMs = 0;
  /** When the long run next looks for a leader, and since when it has seen none. */
  #nextLookMs: number;
  #vacantSinceMs: number | null = null;
  /** The timers that the shared object had when the run could first have ended. */
  #awaited: readonly Task[] | null = null;

  /** @param ask - runs code as a process */
  constructor(timeline: Timeline, processes: readonly SimulatedProcess[], leaders: Leaders, ask: Ask) {
    this.#timeline = timeline;
    this.#processes = processes;
    this.#leaders = leaders;
    this.#ask = ask;
    this.#nextLookMs = timeline.setting.leaseMs;
  }

  /** When to call `tryToEnd`. */
  get dueMs(): number {
    if (this.#isLooking()) return this.#nextLookMs;
    return Math.max(this.#nextTryMs, this.#timeline.calmMs + this.#timeline.setting.windowMs);
  }

  /** A timer for which the run has waited may take the lock away, so the election gets its time to recover. */
  noteStep(task: Task): void {
    if (this.#awaited?.includes(task) === true) this.#timeline.disturb(0);
  }

  /** Ends the run if the election has recovered, or has had its time. */
  tryToEnd(): boolean {
    if (this.#isLooking()) {
      this.#lookForLeader();
      return false;
    }
    const { nowMs, calmMs, setting } = this.#timeline;
    const deadlineMs = calmMs + setting.recoveryMs;
    const hasTime = nowMs < deadlineMs;
    const hasLedLately = this.#hasLedLately(hasTime);
    this.#lastTryMs = nowMs;
    this.#nextTryMs = nowMs + Math.ceil(setting.leaseMs / 4);
    if (hasTime) this.#nextTryMs = Math.min(this.#nextTryMs, deadlineMs);

    const up = this.#processes.filter(({ id, isUp }) => id > 0 && isUp);
    const isExpected = this.#expectsLeader();
    const leaders = this.#leaders.count() || Number(hasLedLately);
    const isStopping = up.some(({ memory }) => memory.isStopping);
    const hasRecovered = (leaders === 1 || (leaders === 0 && !isExpected)) && !isStopping;
    const isSettled = !this.#isBusy(up) && hasRecovered;
    const isInDoubt = this.#leaders.isEpochInDoubt() && nowMs < deadlineMs + 2 * setting.leaseMs;
    if (isInDoubt || (isSettled ? this.#awaitsSharedTimer() : hasTime)) return false;
    this.#timeline.hasLeftProcessTimer = up.some((process) => process.listTimers().some(({ isLong }) => isLong));
    this.#timeline.hasOutlivedError = up.some(({ memory }) => memory.raised !== null);
    this.#timeline.hasDiedOut = leaders === 0 && !isExpected && this.#hasQuorum(this.#listExited());
    this.#checkClaims(up, leaders, isExpected);
    // Two leaders remain without any fault. Faults in all the time that this took to see would add minutes, and no news.
    if (leaders > 1 && this.#timeline.taken.length === 0)
      this.#timeline.points = this.#timeline.points.filter(({ timeMs }) => timeMs <= calmMs + setting.windowMs);
    return true;
  }

  #isLooking(): boolean {
    const { lastsMs = 0, deviations } = this.#timeline.schedule;
    return this.#nextLookMs < lastsMs && deviations.length === 0;
  }

  /** A leader that is back at the end of the long run may have been missing for too long before. */
  #lookForLeader(): void {
    const { nowMs, setting, reigns } = this.#timeline;
    this.#nextLookMs = nowMs + setting.leaseMs;
    if (this.#leaders.count() > 0 || !this.#hasQuorum([])) {
      this.#vacantSinceMs = null;
      return;
    }
    if (this.#vacantSinceMs === null || (reigns.at(-1)?.timeMs ?? -1) > this.#vacantSinceMs)
      this.#vacantSinceMs = nowMs;
    const vacantMs = nowMs - this.#vacantSinceMs;
    if (vacantMs > Math.max(setting.recoveryMs, setting.windowMs))
      this.#timeline.claim(0, builtInClaims.returns, false, `nobody has led for ${vacantMs} ms`);
  }

  /** An exit is excused by a deviation, or if a leader has finished its job and exited with the status 0. */
  #expectsLeader(): boolean {
    const { taken, reigns } = this.#timeline;
    const isExcused = taken.length > 0 || reigns.some(({ process }) => this.#processes[process]!.ownExit?.status === 0);
    return this.#hasQuorum(isExcused ? [] : this.#listExited());
  }

  #hasQuorum(exited: readonly SimulatedProcess[]): boolean {
    const present = this.#processes.filter(({ id, isUp, memory }) => id > 0 && isUp && !memory.hasLeft);
    return new Set([...present, ...exited].map(({ name }) => name)).size >= this.#timeline.setting.quorum;
  }

  #listExited(): readonly SimulatedProcess[] {
    return this.#processes.filter(({ id, ownExit }) => id > 0 && ownExit?.hasLeft === false);
  }

  /** A lock around a short job is free most of the time. So it is enough that somebody has just taken it. */
  #hasLedLately(hasTime: boolean): boolean {
    return (this.#timeline.reigns.at(-1)?.timeMs ?? -1) >= this.#findLatelyMs(hasTime);
  }

  /** From when on a job counts. One that begins within `windowMs` may be the last, so it shows no recovery. */
  #findLatelyMs(hasTime: boolean): number {
    const { nowMs, calmMs, setting } = this.#timeline;
    const windowEndMs = calmMs + setting.windowMs;
    // The last try looks further back, since something else may have kept the run from ending earlier.
    const sinceMs = hasTime ? this.#lastTryMs : nowMs - setting.recoveryMs / 2;
    const earliestMs = hasTime ? windowEndMs : Math.min(windowEndMs, nowMs - setting.leaseMs);
    return Math.max(sinceMs, earliestMs);
  }

  /** Says what was missing. If somebody has led since the last deviation, that is a job which begins late enough. */
  #describeVacancy(when: string): string {
    const { calmMs, setting, reigns, schedule } = this.#timeline;
    const lastMs = reigns.at(-1)?.timeMs ?? -1;
    if (lastMs <= calmMs) return `nobody leads ${when}`;
    const windowEndMs = calmMs + setting.windowMs;
    const latelyMs = this.#findLatelyMs(false);
    // The earlier tries have looked back to the end of the window.
    const sinceMs = lastMs < windowEndMs ? Math.min(windowEndMs, latelyMs) : latelyMs;
    const fromMs = Math.ceil(sinceMs - calmMs) + (schedule.lastsMs ?? 0);
    return `the last reign has ended, and none begins from ${fromMs} to ${when} (see windowMs and recoveryMs)`;
  }

  #isBusy(up: readonly SimulatedProcess[]): boolean {
    let isBusy = false;
    for (const process of up) {
      this.#ask(process, () => {
        const answer = isBusy || process.memory.contender?.isBusy?.();
        isBusy = this.#timeline.readTruth(process.id, "the result of isBusy()", answer) && answer === true;
      });
    }
    return isBusy || up.some((process) => process.memory.hasStopped && findTimer(process) !== undefined);
  }

  /** Such a timer may close an idle connection, for example. Those that are set meanwhile would never end. */
  #awaitsSharedTimer(): boolean {
    const timeline = this.#timeline;
    // The long run has had that time already.
    if (timeline.schedule.lastsMs !== undefined) return false;
    const timers = this.#processes[0]!.listTimers();
    if (this.#awaited === null) {
      const patienceMs = timeline.setting.recoveryMs * (timeline.taken.length === 0 ? calmPatience : 1);
      this.#awaited = timers.filter(({ dueMs }) => dueMs <= timeline.nowMs + patienceMs);
      timeline.hasLeftTimer = this.#awaited.length < timers.length;
      // Faults in all that time would mostly repeat the earlier ones.
      timeline.keepsPoints = false;
    }
    return this.#awaited.some((timer) => timers.includes(timer));
  }

  #checkClaims(up: readonly SimulatedProcess[], leaders: number, isExpected: boolean): void {
    const timeline = this.#timeline;
    const waitedMs = timeline.setting.recoveryMs + (timeline.schedule.lastsMs ?? 0);
    const when = `${waitedMs} ms after ${timeline.taken.length > 0 ? "the last deviation" : "the start"}`;
    const stopping = up.find(({ memory }) => memory.isStopping);
    const starting = up.find(({ memory }) => memory.contender === null);
    const [exited] = this.#listExited();
    const exitHint = exited === undefined ? "" : `; process ${exited.id} has called process.exit`;
    const hint = starting === undefined ? exitHint : `; process() has not returned in process ${starting.id}`;
    timeline.claim(stopping?.id ?? 0, builtInClaims.stops, stopping === undefined, `it still waits ${when}`);
    if (isExpected) timeline.claim(0, builtInClaims.returns, leaders > 0, this.#describeVacancy(when) + hint);
    timeline.claim(0, builtInClaims.remains, leaders < 2, `${leaders} processes lead ${when}`);
    for (const process of up.filter(({ memory }) => memory.hasStopped)) {
      const timer = findTimer(process);
      const why = `it still has a timer ${when}`;
      timeline.claim(process.id, builtInClaims.quiet, timer === undefined, why, timer?.stack);
    }
    for (const process of up) this.#ask(process, () => process.memory.contender?.atEnd?.());
  }
}

/** A timer that would keep the program running. */
function findTimer(process: SimulatedProcess): Task | undefined {
  return process.listTimers().find(({ hasRef }) => hasRef?.() !== false);
}
