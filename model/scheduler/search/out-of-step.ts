/**
 * The schedules in which the processes start one after the other. If they start together, they poll in the same
 * millisecond, and nothing can arrive between their polls. After its start, only a leader gets faults here: the delay of
 * a follower puts it out of step anyway.
 */
import { callbackPoint, isDelay, isSending, type Point } from "../run/schedule.ts";
import type { Timeline } from "../run/timeline.ts";
import { findLongDelay, listDelays, listTakeoverDelays, listTakeovers, thin } from "./delays.ts";
import { act, extend, listDeviations, type Runs } from "./extending.ts";
import type { Options } from "./options.ts";
import type { Runner } from "./runner.ts";

/** The share of a lease within which all processes start. It is no round number, so that their polls do not meet. */
const startShare = 0.1426;

/** Just enough for one process to take over in three calls, and for a stale request to arrive before the next polls. */
const closeMs = 11;

/** The calls that follow the first call of an action within this time belong to the action: three more, one by one. */
const actionMs = 6;

/** With a lower `mostDelays`, this search leaves out points, so that it shrinks with the main search. */
const delaysForAllPoints = 8;

/** After these faults a leader may not know that another has taken over. */
const unnoticed = /^(late |lost |pause$|outage$)/;

/** A process that starts late answers late. So an election by messages starts apart only if `faults` allows delays. */
export function mayStartApart({ setting: { processes, faults }, hasMessages }: Timeline): boolean {
  if (processes === 1 || faults.length === 0) return false;
  return !hasMessages || faults.some((fault) => fault === "pause" || isDelay(fault));
}

export class OutOfStep {
  /** Whether `mostDelays` leaves out schedules. */
  readonly isThinned: boolean;
  readonly #options: Options;
  readonly #runner: Runner;

  constructor(options: Options, runner: Runner) {
    this.#options = options;
    this.#runner = runner;
    this.isThinned = options.mostDelays < delaysForAllPoints;
  }

  /** Each deviation of a leader, and of a start: a follower whose clock is ahead may take over too early. */
  *tryFaults(): Runs {
    const apart = this.#start();
    yield apart;
    for (const [turn, point] of this.#listLeadersPoints(apart).entries()) yield* this.#tryTakeovers(apart, point, turn);
  }

  /** The first faults of the first leader, while the others poll at the worst moments. */
  *tryWorstPolls(): Runs {
    if (this.isThinned) return;
    // The third process polls right after the second has taken over, even if that leads only for a short job.
    const close = this.#start(closeMs);
    yield close;
    for (const [turn, first] of close.points.entries()) {
      if (first.process !== close.reigns[0]?.process || first.count > 2 || first.at === "start") continue;
      const point = { ...first, kinds: first.kinds.filter((kind) => unnoticed.test(kind)) };
      yield* this.#tryTakeovers(close, point, turn);
      for (const deviation of listDeviations(point, [findLongDelay(close)])) {
        const long = this.#runner.extend(close, point, deviation, "points");
        yield null;
        yield* this.#followTakeover(long, point);
        yield* this.#hastenTakeover(long, point);
      }
    }
  }

  /**
   * Each action of a leader, with a delay or a refusal of each of its calls, such as the GET and the DEL of a release. And
   * each loss of its connection, with a fault of the message that tells of it.
   */
  *tryPairs(): Runs {
    const apart = this.#start();
    for (const [turn, point] of this.#listLeadersPoints(apart).entries()) {
      for (const [run, sent] of act(this.#runner, apart, point)) {
        yield run.failure === null ? null : run;
        for (const next of sent.filter(({ timeMs }) => timeMs <= sent[0]!.timeMs + actionMs).slice(0, 4)) {
          // A late reply has the effect of a delay of the next request. The last call has no next request, and its
          // late reply is left to the walks. The search in step refuses the first call.
          const delay = next.kinds.find(isDelay);
          const kinds = next.kinds.filter((kind) => kind === delay || (kind === "refusal" && next !== sent[0]));
          yield* this.#tryTakeovers(run, { ...next, kinds }, turn);
        }
      }
      for (const loss of listDeviations(point, []).filter(({ kind }) => kind === "lost connection")) {
        const run = this.#runner.extend(apart, point, loss, "points");
        yield null;
        const notice = run.points.find(({ process, at }) => process === point.process && at === callbackPoint);
        if (notice !== undefined) yield* this.#tryTakeovers(run, notice, turn);
      }
    }
  }

  /** @param gapMs - between the starts of all but the first process */
  #start(gapMs?: number): Timeline {
    const { seed, processes, leaseMs } = this.#options;
    const secondMs = Math.ceil((startShare * leaseMs) / (processes - 1));
    const others = Array.from({ length: processes - 1 }, (_, i) => secondMs + i * (gapMs ?? secondMs));
    return this.#runner.run({ seed, deviations: [], startsMs: [0, ...others] }, "points");
  }

  /** The points of the processes that lead at some time in a run, and the starts of all. */
  #listLeadersPoints({ allPoints, reigns }: Timeline): readonly Point[] {
    const leaders = new Set(reigns.map(({ process }) => process));
    const share = this.#options.mostDelays / delaysForAllPoints;
    // A loop passes its points in a fixed order, so a thinned list of all could miss one name in every round.
    const own = allPoints.filter(({ process, at }) => leaders.has(process) || at === "start");
    const names = [...new Set(own.map(({ at }) => at))];
    return names.flatMap((name, turn) => {
      const named = own.filter(({ at }) => at === name);
      return name === "start" ? named : thin(named, Math.ceil(share * named.length), turn);
    });
  }

  /** Tries each fault with a long duration. If another process takes over meanwhile, the fault also ends around then. */
  *#tryTakeovers(run: Timeline, point: Point, turn: number): Runs {
    for (const deviation of listDeviations(point, [findLongDelay(run)])) {
      const delays = new Set<number>();
      for (const long of extend(this.#runner, run, point, deviation)) {
        yield long;
        for (const ms of listTakeoverDelays(long, point)) delays.add(ms);
      }
      if (deviation.ms === undefined) continue;
      for (const ms of thin(listDelays(run, point.timeMs), 2, turn)) delays.add(ms);
      delays.delete(deviation.ms);
      for (const ms of [...delays].slice(0, this.#options.mostDelays - 1))
        yield* extend(this.#runner, run, point, { ...deviation, ms });
    }
  }

  /**
   * Ends the fault just after the takeover, and shifts the start of a third process so that it polls right then. Polls with
   * random waits drift apart, even if they start close together.
   */
  *#followTakeover(long: Timeline, point: Point): Runs {
    const { schedule, reigns, points } = long;
    const takeover = reigns.find(({ process, timeMs }) => process !== point.process && timeMs > point.timeMs);
    const [ms] = listTakeoverDelays(long, point);
    const [fault] = schedule.deviations;
    if (takeover === undefined || ms === undefined || fault?.ms === undefined) return;
    const sent = points.filter(
      (each) => isSending(each) && each.process !== point.process && each.process !== takeover.process,
    );
    const before = sent.findLast(({ timeMs }) => timeMs <= takeover.timeMs);
    const after = sent.find(({ timeMs }) => timeMs > takeover.timeMs);
    for (const poll of [before, after].filter((each) => each !== undefined)) {
      const startMs = schedule.startsMs![poll.process - 1]! + takeover.timeMs + closeMs - poll.timeMs;
      if (startMs < 0) continue;
      const startsMs = schedule.startsMs!.with(poll.process - 1, startMs);
      yield this.#runner.run({ ...schedule, startsMs, deviations: [{ ...fault, ms }] }, "nothing");
    }
  }

  /**
   * Lets another process poll in the very millisecond in which the lock becomes free. If the others start later, they take
   * over that much later, until one of their earlier polls succeeds. Bisection finds that shift.
   */
  *#hastenTakeover(long: Timeline, point: Point): Runs {
    const { schedule } = long;
    const [takeoverMs] = listTakeovers(long, point);
    if (takeoverMs === undefined) return;
    let tooLittleMs = 0;
    let enoughMs = this.#options.leaseMs;
    // If the others do not poll, the first try ends the search.
    for (let shiftMs = 1; shiftMs > tooLittleMs; shiftMs = Math.floor((tooLittleMs + enoughMs) / 2)) {
      const startsMs = schedule.startsMs!.map((ms, i) => (i + 1 === point.process ? ms : ms + shiftMs));
      const run = this.#runner.run({ ...schedule, startsMs }, "nothing");
      yield run;
      if (listTakeovers(run, point).some((ms) => ms < takeoverMs + shiftMs)) enoughMs = shiftMs;
      else tooLittleMs = shiftMs;
    }
  }
}
