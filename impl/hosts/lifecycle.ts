/**
 * The life of a leader's work, as a pure reducer. Every host runs it, through `lifecycle-runner.ts`.
 *
 * The algorithm decides who holds the lead. This reducer decides when the program hears of it, when
 * its work runs, and when the lead is given back. `model/catalogue/test/lifecycle` explores it.
 */
import type { LossReason } from "./participant.ts";

/**
 * The state of one function that was given to `lead`. It is `done` if it has returned in this reign,
 * `stopping` if its signal has aborted, and `stuck` if that was longer ago than the limit.
 */
export type Run = "ready" | "running" | "done" | "stopping" | "stuck";

export interface Life {
  readonly stage: "open" | "closing" | "closed";
  /**
   * What the process does with the lead. If it is `idle`, it was elected but may not work. If it is
   * `draining`, its reign has ended, and it keeps the lead until the work has stopped.
   */
  readonly lead: "none" | "idle" | "reigning" | "draining";
  readonly runs: readonly Run[];
  /** The failures of the work in a row, at most `mostFailures`. */
  readonly failures: number;
  /** Whether the delay after a failure runs. */
  readonly isResting: boolean;
  /** Whether a process with stuck work has left the lead to the others, and none has had a reign since. */
  readonly hasPassed: boolean;
  /** Whether the process knows no leader, and whether it has reported this. */
  readonly vacancy: "none" | "begun" | "reported";
  /** The program's switch. While it is off, the process does not compete, and has no reign. */
  readonly mayLead: boolean;
  /** Whether another process leads. It is `doubtful` until it was seen alive. */
  readonly other: "none" | "doubtful" | "known";
  /** The number of calls of `withLeader` that this process answers in its current reign. */
  readonly liveCalls: number;
  /** The number of such calls whose reign has ended, and whose limit has not expired. */
  readonly abortedCalls: number;
}

/**
 * - `grace`: the limit for work whose signal has aborted
 * - `rest`: the delay after a failure
 * - `decline`: how long an idle process keeps the lead, so that such processes do not elect without a pause
 * - `steady`: a reign of this length clears the failures
 * - `vacancy`: the time without a leader that is reported
 * - `turn`: how long a process with stuck work waits for another one to take the lead
 * - `offer`: how long a process with stuck work leads before it lets the others try again
 */
export type LifeTimer = "grace" | "rest" | "decline" | "steady" | "vacancy" | "turn" | "offer";

export type LifeEvent =
  | {
      /** The algorithm says that this process leads in a new epoch, that another one leads, or that nobody does. */
      readonly type: "elected" | "following" | "vacant";
      readonly isDoubtful?: boolean;
    }
  | {
      /** The doubtful leader has shown that it is alive. */
      readonly type: "confirmed";
    }
  | { readonly type: "permit"; readonly mayLead: boolean }
  | {
      /** A call of `withLeader` begins in this process. */
      readonly type: "called";
    }
  | {
      /** Such a call has ended within its limit. */
      readonly type: "returned";
      readonly wasAborted: boolean;
    }
  | {
      /** Another process has a reign: it does not only pass the lead on. */
      readonly type: "served";
    }
  | {
      /** The process takes no part for now, and so cannot know who leads. */
      readonly type: "absent";
    }
  | { readonly type: "resign" | "close" }
  | {
      /** The host cannot wait for the work any longer. */
      readonly type: "abandon";
    }
  | {
      /** A work would like to run. The next unused number adds a work. */
      readonly type: "start";
      readonly work: number;
    }
  | { readonly type: "ended"; readonly work: number; readonly hasFailed: boolean }
  | { readonly type: "timeout"; readonly timer: LifeTimer };

export type LifeEffect =
  | {
      /** Begin a reign, and send `start` for each work. */
      readonly type: "begin";
    }
  | {
      /** End the reign, and abort its signal. */
      readonly type: "end";
      readonly reason: LossReason;
    }
  | { readonly type: "run"; readonly work: number }
  | {
      /** Give back the lead; leave the election, and give back the lead if the process has it. */
      readonly type: "release" | "leave";
    }
  | {
      /** Stop or continue to compete for the lead, if the host can. */
      readonly type: "abstain";
      readonly abstains: boolean;
    }
  | { readonly type: "arm" | "disarm"; readonly timer: LifeTimer }
  | { readonly type: "report"; readonly what: "stuck" | "stuck call" | "vacancy" };

export type LifeStep = readonly [life: Life, ...effects: readonly LifeEffect[]];

/** After this many failures the delay grows no more. */
export const mostFailures = 6;

export const newLife: Life = {
  stage: "open",
  lead: "none",
  runs: [],
  failures: 0,
  isResting: false,
  hasPassed: false,
  vacancy: "none",
  mayLead: true,
  other: "none",
  liveCalls: 0,
  abortedCalls: 0,
};

/** Takes one step. Timers come first among the effects, since the others call the user's code. */
export function stepLife(before: Life, event: LifeEvent): LifeStep {
  if (before.stage === "closed") return [before];
  const [after, ...effects] = chain(react(noteOther(before, event), event), proceed);
  return [after, ...adjustTimers(before, event, after), ...adjustAbstention(before, after), ...effects];
}

/** Where a call of `withLeader` goes now. */
export function routeCall(life: Life): "self" | "other" | "wait" | "stuck" | "closed" {
  if (life.stage !== "open") return "closed";
  if (life.lead === "reigning") return routeInReign(life);
  return life.other === "known" ? "other" : "wait";
}

/** A call comes after the start of each work, or it would find what that work has loaded in an earlier reign. */
function routeInReign(life: Life): "self" | "wait" | "stuck" {
  // Stuck work may itself wait for the call.
  if (isStuck(life)) return "stuck";
  return life.runs.every((run) => run === "running" || run === "done") ? "self" : "wait";
}

/** Each report of the algorithm replaces what was known of another leader. */
function noteOther(life: Life, event: LifeEvent): Life {
  if (event.type === "following") return { ...life, other: event.isDoubtful === true ? "doubtful" : "known" };
  return ["elected", "vacant", "absent"].includes(event.type) ? { ...life, other: "none" } : life;
}

function react(life: Life, event: LifeEvent): LifeStep {
  switch (event.type) {
    case "elected":
      return endReign(life, life.stage === "open" ? "idle" : "draining", "replaced");
    case "following":
    case "absent":
      return endReign({ ...life, vacancy: "none" }, "none", event.type === "absent" ? "stopped" : "replaced");
    case "vacant":
      return endReign({ ...life, vacancy: life.vacancy === "none" ? "begun" : life.vacancy }, "none", "not-confirmed");
    case "confirmed":
      return [life.other === "doubtful" ? { ...life, other: "known" } : life];
    case "permit":
      return event.mayLead ? allowLead(life) : forbidLead(life);
    case "called":
      return [routeCall(life) === "self" ? { ...life, liveCalls: life.liveCalls + 1 } : life];
    case "returned":
      return [
        event.wasAborted
          ? { ...life, abortedCalls: life.abortedCalls - 1 }
          : { ...life, liveCalls: life.liveCalls - 1 },
      ];
    case "served":
      return [life.lead === "reigning" ? life : { ...life, hasPassed: false }];
    case "resign":
      return life.lead === "reigning" ? endReign(life, "draining", "resigned") : [life];
    case "close":
      return endReign({ ...life, stage: "closing" }, life.lead === "none" ? "none" : "draining", "closed");
    case "abandon":
      return stopWaiting(life);
    case "start":
      return startRun(life, event.work);
    case "ended":
      return endRun(life, event.work, event.hasFailed);
    case "timeout":
      return listTimers(life).includes(event.timer) ? expire(life, event.timer) : [life];
  }
}

/** Takes the step that no longer has to wait for anything. */
function proceed(life: Life): LifeStep {
  if (life.lead === "idle" && !abstains(life))
    return [{ ...life, lead: "reigning", vacancy: "none" }, { type: "begin" }];
  // The process had asked for the lead before the program forbade it.
  if (life.lead === "idle" && !life.mayLead) return proceed({ ...life, lead: "draining" });
  if (life.runs.includes("stopping")) return [life];
  if (life.abortedCalls > 0) return [life];
  if (life.stage === "closing") return [{ ...newLife, stage: "closed" }, { type: "leave" }];
  return life.lead === "draining" ? [{ ...life, lead: "none" }, { type: "release" }] : [life];
}

/** The time without a leader counts anew, since the switch may have been its only cause. */
function allowLead(life: Life): LifeStep {
  if (life.mayLead) return [life];
  return [{ ...life, mayLead: true, vacancy: life.vacancy === "reported" ? "begun" : life.vacancy }];
}

/** A leader resigns. */
function forbidLead(life: Life): LifeStep {
  return react({ ...life, mayLead: false }, { type: "resign" });
}

/** Ends the reign, if there is one. Work and calls that run have to stop. */
function endReign(life: Life, lead: Life["lead"], reason: LossReason): LifeStep {
  if (life.lead !== "reigning") return [{ ...life, lead }];
  const runs = life.runs.map((run) => (run === "running" ? "stopping" : run === "done" ? "ready" : run));
  const calls = { liveCalls: 0, abortedCalls: life.abortedCalls + life.liveCalls };
  return [
    // A reign that the algorithm ends may have been short. The others have had no turn since.
    { ...life, ...calls, lead, runs, hasPassed: life.hasPassed && lead !== "draining" },
    { type: "end", reason },
  ];
}

/** A work runs once in each reign, and only after its last run has ended. */
function startRun(life: Life, work: number): LifeStep {
  const runs = work === life.runs.length ? [...life.runs, "ready" as const] : life.runs;
  if (life.lead !== "reigning" || runs[work] !== "ready") return [{ ...life, runs }];
  return [
    { ...life, runs: runs.with(work, "running") },
    { type: "run", work },
  ];
}

/** A failure costs the lead and begins a delay. It does not count if the lead was already lost. */
function endRun(life: Life, work: number, hasFailed: boolean): LifeStep {
  const isCurrent = life.runs[work] === "running";
  const runs = life.runs.with(work, isCurrent ? "done" : "ready");
  const ended = { ...life, runs, hasPassed: life.hasPassed && runs.includes("stuck") };
  if (!hasFailed || life.isResting || !(isCurrent || life.lead === "draining")) return [ended];
  const failed = { ...ended, failures: Math.min(mostFailures, life.failures + 1), isResting: true };
  return endReign(failed, "draining", "work-failed");
}

function expire(life: Life, timer: LifeTimer): LifeStep {
  switch (timer) {
    case "grace":
      if (!life.runs.includes("stopping")) return [...stopWaiting(life), { type: "report", what: "stuck call" }];
      return [...stopWaiting(life), { type: "report", what: "stuck" }];
    case "rest":
      return [{ ...life, isResting: false }];
    case "decline":
      return [{ ...life, lead: "draining", hasPassed: isStuck(life) }];
    case "turn":
      return [{ ...life, hasPassed: true }];
    case "offer":
      return endReign(life, "draining", "work-stuck");
    case "steady":
      return [{ ...life, failures: 0 }];
    case "vacancy":
      return [
        { ...life, vacancy: "reported" },
        { type: "report", what: "vacancy" },
      ];
  }
}

/** Gives up on work that has not stopped. A later reign ends too, since this work cannot run in it. */
function stopWaiting(before: Life): LifeStep {
  // A call that hangs keeps no later call from running, so it is forgotten.
  const life = { ...before, abortedCalls: 0 };
  if (!life.runs.includes("stopping")) return [life];
  const stuck = { ...life, runs: life.runs.map((run) => (run === "stopping" ? "stuck" : run)) };
  return life.lead === "reigning" ? endReign(stuck, "draining", "work-stuck") : [stuck];
}

/** Whether work still runs long after its signal has aborted. */
export function isStuck({ runs }: Life): boolean {
  return runs.includes("stuck");
}

/**
 * Whether the process should leave the lead to others. One with stuck work stands last: that work may hang, or be a
 * loop that reads `reign` before each job.
 */
export function abstains(life: Life): boolean {
  return !life.mayLead || life.isResting || (isStuck(life) && !life.hasPassed);
}

/** The timers that run in a state. */
function listTimers(life: Life): readonly LifeTimer[] {
  const isNeeded: Readonly<Record<LifeTimer, boolean>> = {
    grace: life.runs.includes("stopping") || life.abortedCalls > 0,
    rest: life.isResting,
    decline: life.lead === "idle",
    steady: life.lead === "reigning" && life.failures > 0,
    vacancy: life.vacancy === "begun" && life.stage === "open",
    turn: isStuck(life) && life.lead === "none" && !life.hasPassed && life.vacancy !== "none",
    offer: isStuck(life) && life.lead === "reigning",
  };
  return (Object.keys(isNeeded) as LifeTimer[]).filter((timer) => isNeeded[timer]);
}

function adjustTimers(before: Life, event: LifeEvent, after: Life): readonly LifeEffect[] {
  const running = listTimers(before).filter((timer) => event.type !== "timeout" || timer !== event.timer);
  const needed = listTimers(after);
  // Each run gets the whole limit.
  const hasAbortedRun = after.runs.some((run, work) => run === "stopping" && before.runs[work] === "running");
  const hasAbortedCall = before.liveCalls > 0 && after.liveCalls === 0 && event.type !== "returned";
  const hasAborted = hasAbortedRun || hasAbortedCall;
  const isAllowed = after.mayLead && !before.mayLead;
  const restarts = (timer: LifeTimer): boolean =>
    (timer === "vacancy" && isAllowed) || (timer === "grace" && hasAborted);
  const fresh = needed.filter((timer) => !running.includes(timer) || restarts(timer));
  return [
    ...running.filter((timer) => !needed.includes(timer)).map((timer) => ({ type: "disarm", timer }) as const),
    ...fresh.map((timer) => ({ type: "arm", timer }) as const),
  ];
}

function adjustAbstention(before: Life, after: Life): readonly LifeEffect[] {
  const hasChanged = after.stage !== "closed" && abstains(before) !== abstains(after);
  return hasChanged ? [{ type: "abstain", abstains: abstains(after) }] : [];
}

function chain([life, ...first]: LifeStep, next: (life: Life) => LifeStep): LifeStep {
  const [after, ...second] = next(life);
  return [after, ...first, ...second];
}

/** The delay after a number of failures in a row, in milliseconds: 1 second, doubled each time, up to 30. */
export function computeRestMs(failures: number): number {
  return Math.min(30_000, 1_000 * 2 ** Math.max(0, failures - 1));
}
