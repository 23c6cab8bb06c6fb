/** One run: the processes take their steps, one at a time, in the order of simulated time. */
import { InputError } from "../../checker/util/errors.ts";
import { guardMethods } from "../boundary/guard.ts";
import { attach, type Local } from "../boundary/local.ts";
import { Views } from "../boundary/views.ts";
import { serving } from "../run/caller.ts";
import type { Contender, Self } from "../run/election.ts";
import { Ending } from "../run/ending.ts";
import { Leaders } from "../run/leaders.ts";
import { createLink } from "../run/link.ts";
import { Network } from "../run/network.ts";
import { SimulatedProcess } from "../run/process.ts";
import { type Deviation, faultsAt, newLeaderPoint, racingStop, silentLeaderPoint } from "../run/schedule.ts";
import type { Task, Timeline } from "../run/timeline.ts";
import { showValue } from "../run/trace.ts";
import { drainMicrotasks } from "../runtime/control.ts";
import { replaced } from "../runtime/globals.ts";
import { running } from "../runtime/machine.ts";
import { readGlobals, withGlobals } from "../runtime/own-globals.ts";

/** So many steps at one moment are taken for an endless loop. */
const mostStepsAtOnce = 100_000;

/** No action may be named like these, or like a fault of its election. */
const usedNames: readonly string[] = ["stop", "pause", "crash", "restart", "sleep", "clock set back", "slow clock"];

/** Node does not let `process.exitCode` be redefined, so its value is exchanged around each step. */
function swapExitCode(code: typeof process.exitCode): typeof process.exitCode {
  const before = process.exitCode;
  if (code !== before) process.exitCode = code;
  return before;
}

export class Run {
  readonly #timeline: Timeline;
  readonly #processes: SimulatedProcess[];
  readonly #absent: readonly number[];
  readonly #network: Network;
  readonly #leaders: Leaders;
  readonly #stepFaults: readonly string[];
  readonly #globals = readGlobals();
  #shared: unknown;
  #unguard: () => void = () => {};
  #misuse: InputError | null = null;

  /** @param absent - the processes that never start */
  constructor(timeline: Timeline, absent: readonly number[] = []) {
    const { processes, faults } = timeline.setting;
    this.#timeline = timeline;
    this.#absent = absent;
    this.#processes = Array.from({ length: processes + 1 }, (_, id) => new SimulatedProcess(id, timeline));
    this.#network = new Network(timeline, this.#processes);
    this.#leaders = new Leaders(timeline, this.#processes, (process, code) => this.#ask(process, code));
    this.#network.onRace = (process) => this.#act(process, "stop");
    for (const process of this.#processes.slice(1)) process.onCrash = () => this.#network.disconnect(process, true);
    this.#stepFaults = faultsAt.step.filter((fault) => faults.includes(fault));
  }

  /**
   * Runs until the election has recovered from the last deviation, or a claim fails, or something escapes.
   *
   * @param lastStep - the number of a step that is only written to the trace, since it would not end
   * @returns false if time stands still, or the last step is reached
   */
  execute(lastStep: number = Number.POSITIVE_INFINITY): boolean {
    try {
      serving.createLink = (connections) => createLink(this.#timeline, this.#network, this.#processes, connections);
      return this.#takeSteps(lastStep);
    } finally {
      this.#unguard();
      serving.createLink = null;
    }
  }

  #takeSteps(lastStep: number): boolean {
    const timeline = this.#timeline;
    const { tasks } = timeline;
    const ending = new Ending(timeline, this.#processes, this.#leaders, (process, code) => this.#ask(process, code));
    this.#createShared();
    let stepsBefore = 0;
    while (timeline.failure === null && timeline.refusal === null && timeline.shapes.lesson === "none") {
      if (this.#misuse !== null) throw this.#misuse;
      if (this.#disturbNewLeader()) continue;
      const askMs = this.#leaders.measureOverlap();
      const endMs = ending.dueMs;
      const task = tasks.at(-1);
      if (task === undefined || task.dueMs > Math.min(askMs, endMs)) {
        timeline.nowMs = Math.min(askMs, endMs);
        timeline.turns += 1;
        stepsBefore = timeline.steps;
        if (askMs < endMs) this.#leaders.askAgain();
        else if (this.#tryToEnd(ending)) break;
        continue;
      }
      if (task.dueMs > timeline.nowMs) [timeline.nowMs, stepsBefore] = [task.dueMs, timeline.steps];
      const process = this.#processes[task.process]!;
      timeline.turns += 1;
      if (!this.#prepare(tasks.pop()!, process)) continue;
      if (task.text !== "") timeline.log(process.id, "step", () => task.text, task.stack, task.about);
      if (++timeline.steps >= lastStep || timeline.steps - stepsBefore > mostStepsAtOnce) {
        if (task.text === "") timeline.log(process.id, "step", () => "an immediate runs", task.stack);
        return false;
      }
      ending.noteStep(task);
      process.noteStep();
      this.#network.isTimersStep = task.type === "timer";
      this.#enter(process, task.act!);
      this.#network.isTimersStep = false;
      if (task.type !== "waking") this.#leaders.observe(process);
      this.#leaders.observeSilent();
    }
    this.#leaders.measureOverlap();
    return true;
  }

  /** Ends the run if it is over. A leader that is found only now, or that has fallen silent, first gets its choice point. */
  #tryToEnd(ending: Ending): boolean {
    this.#leaders.observeSilent();
    if (this.#timeline.failure !== null) return true;
    return !this.#disturbNewLeader() && !this.#disturbSilentLeader() && ending.tryToEnd();
  }

  /** Passes the choice point of each process that has begun to lead. Returns whether a deviation has struck. */
  #disturbNewLeader(): boolean {
    for (const process of this.#processes) {
      if (!process.memory.isNewLeader) continue;
      process.memory.isNewLeader = false;
      if (this.#disturbLeader(process, newLeaderPoint)) return true;
    }
    return false;
  }

  /** The same for a leader after its last step, when the others have had the time to wait behind it. */
  #disturbSilentLeader(): boolean {
    for (const process of this.#processes) {
      const { memory } = process;
      if (memory.leads === false || memory.hasPassedSilence || !process.isSilent()) continue;
      memory.hasPassedSilence = true;
      // A lease may have run out without a step.
      if (this.#leaders.ask(process) && this.#disturbLeader(process, silentLeaderPoint)) return true;
    }
    return false;
  }

  /**
   * Passes a choice point that belongs to no step. The holder of a Web Lock or an advisory lock needs no timer, so the
   * points before steps would never end its reign. The other faults of a step outlast the step with which it has won.
   */
  #disturbLeader(process: SimulatedProcess, at: string): boolean {
    const endsReign = (kind: string): boolean =>
      kind === "crash" || kind === "restart" || !this.#stepFaults.includes(kind);
    this.#timeline.turns += 1;
    const deviation = this.#timeline.choose(process.id, at, process.memory.kinds!.filter(endsReign));
    if (deviation !== undefined) this.#deviate(process, deviation);
    return deviation !== undefined;
  }

  /** Passes the choice point before a step. Returns whether the step happens now. */
  #prepare(task: Task, process: SimulatedProcess): boolean {
    if (task.act === null || (task.life ?? process.life) !== process.life) return false;
    if (!process.isUp && task.type !== "start") return false;
    if (process.held !== null && task.type !== "waking") {
      process.held.push(task);
      return false;
    }
    if (task.point === null || process.id === 0) return true;
    const { faults } = this.#timeline.setting;
    const kinds =
      task.type === "start"
        ? faultsAt.start.filter((fault) => faults.includes(fault))
        : (process.memory.kinds ?? this.#stepFaults);
    const isPossible = (kind: string): boolean =>
      kind === "replacement"
        ? process.replacement === "none"
        : kind !== "lost connection" || process.connections.current.isWatched;
    const possible = kinds.filter(isPossible);
    const deviation = this.#timeline.choose(process.id, task.point, possible);
    if (deviation === undefined) return true;
    task.point = null;
    this.#timeline.tasks.push(task);
    this.#deviate(process, deviation);
    return false;
  }

  #deviate(process: SimulatedProcess, { kind, ms = 0 }: Pick<Deviation, "kind" | "ms">): void {
    const timeline = this.#timeline;
    // An action may have the name of a fault that the election does not have.
    const isAction = kind === "stop" || Object.hasOwn(process.memory.contender?.actions ?? {}, kind);
    if (isAction) this.#act(process, kind);
    else if (kind === "pause") process.pause(ms);
    else if (kind === "sleep") process.sleep(ms);
    else if (kind === "slow clock") process.rate = timeline.setting.slowClockRate;
    else if (kind === "clock set back") process.behindMs += ms;
    else if (kind === "clock ahead") process.behindMs -= ms;
    else if (kind === "lost connection") this.#network.disconnect(process);
    else if (kind === "store restart") this.#network.restartStore(ms, () => timeline.setting.recover(this.#shared, 0));
    else if (kind === "store failover") this.#network.restartStore(0, () => timeline.setting.recover(this.#shared, ms));
    else if (kind === "replacement") this.#replace(process, ms);
    else {
      process.crash();
      if (kind === "restart") this.#startLater(process, ms);
    }
  }

  #act(process: SimulatedProcess, kind: string): void {
    const [timeline, { memory, id, life }] = [this.#timeline, process];
    const act = (): unknown => (kind === "stop" ? this.#stop(process) : memory.contender!.actions![kind]!());
    if (kind === "stop") memory.kinds = memory.kinds!.filter((each) => each !== "stop");
    timeline.tasks.push({ dueMs: timeline.nowMs, process: id, life, type: "arrival", point: null, act, text: "" });
  }

  /** Starts a second program, and ends the first one after some time: by `stop` if it has one. */
  #replace(old: SimulatedProcess, ms: number): void {
    const timeline = this.#timeline;
    const process = new SimulatedProcess(this.#processes.length, timeline, old);
    this.#processes.push(process);
    process.onCrash = () => this.#network.disconnect(process, true);
    this.#startLater(process, 0);
    timeline.log(old.id, "note", () => `is replaced by process ${process.id}, whose id is ${old.name}, too`);
    old.replacement = "begun";
    const end = async (): Promise<void> => {
      if (old.memory.kinds?.includes("stop") === true) await this.#stop(old);
      if (!old.memory.isStopping) old.exit();
    };
    const task = { dueMs: timeline.nowMs + ms, life: null, type: "arrival", point: null, text: "" } as const;
    timeline.add({ ...task, process: 0, act: () => void (old.replacement = "over") });
    timeline.add({ ...task, process: old.id, act: end, text: "is told to end" });
  }

  async #stop(process: SimulatedProcess): Promise<void> {
    const { memory, id } = process;
    memory.kinds = memory.kinds!.filter((kind) => kind !== "stop");
    memory.hasLeft = memory.isStopping = true;
    // An exit is now expected, so no earlier error is taken for its cause.
    memory.raised = null;
    let outcome = "stop returns";
    try {
      await memory.contender!.stop!();
    } catch (error) {
      // It may report a fault to its caller, such as a release that has failed.
      if (this.#timeline.taken.every(({ kind }) => kind === "stop" || kind === racingStop)) return process.fail(error);
      outcome = `stop throws ${showValue(error)}`;
    }
    [memory.isStopping, memory.hasStopped] = [false, true];
    // Its timers get the time to end.
    this.#timeline.disturb(0);
    this.#timeline.log(id, "note", () => outcome);
  }

  #createShared(): void {
    const timeline = this.#timeline;
    const act = async (): Promise<void> => {
      this.#shared = await timeline.setting.shared();
      this.#network.isLocal = attach in Object(this.#shared);
      if (timeline.isTraced) this.#unguard = guardMethods(this.#shared, timeline);
      for (const process of this.#processes.slice(1)) {
        const startMs = timeline.schedule.startsMs?.[process.id - 1] ?? 0;
        // As in a pause, messages wait for the process: a late start is no fault that loses them.
        if (startMs > 0) {
          process.pause(startMs, "");
          timeline.disturb(startMs);
        }
        if (!this.#absent.includes(process.id)) this.#startLater(process, 0);
      }
    };
    timeline.add({ dueMs: 0, process: 0, life: 0, type: "start", point: null, act, text: "" });
  }

  #startLater(process: SimulatedProcess, ms: number): void {
    const timeline = this.#timeline;
    const { id, life } = process;
    const start = async (): Promise<void> => {
      if (process.replacement === "over") return;
      process.boot();
      const shared = this.#connect(process);
      const contender = await timeline.setting.process(shared, this.#createSelf(process));
      if (process.life === life) this.#admit(process, contender);
    };
    // No listener of the process may hide that its start has failed.
    const act = (): unknown => start().catch((error: unknown) => process.fail(error));
    // A clock has one speed for the whole run, so only the first start is a choice point.
    const point = life === 0 ? "start" : null;
    timeline.add({ dueMs: timeline.nowMs + ms, process: id, life, type: "start", point, act, text: "starts" });
  }

  /** The shared object as a process sees it. */
  #connect(process: SimulatedProcess): unknown {
    // In `shared`, a stub of `fetch` is hidden behind the scheduler's own.
    const shared = typeof this.#shared === "function" ? (replaced.get(this.#shared) ?? this.#shared) : this.#shared;
    const view = new Views(this.#timeline, this.#network, process).open(shared);
    const stubs = [replaced.get(Object(this.#globals.fetch)), this.#processes[0]!.memory.globals.fetch];
    if (typeof shared === "function" && stubs.includes(shared)) {
      this.#network.stubOfFetch = shared;
      Reflect.set(globalThis, "fetch", view);
    }
    return this.#network.isLocal ? (shared as Local<unknown>)[attach](view as Local<unknown>) : view;
  }

  #admit({ memory }: SimulatedProcess, contender: Contender): void {
    const refuse = (message: string): void => void (this.#misuse = new InputError("scheduler-option", message));
    if (typeof contender?.leads !== "function") {
      refuse(`process() returned ${showValue(contender)}\nReturn an object with a function leads.`);
      return;
    }
    const actions = Object.keys(contender.actions ?? {});
    const taken = actions.find((name) => [...usedNames, ...this.#stepFaults].includes(name));
    if (taken !== undefined) refuse(`an action is named "${taken}", like a deviation\nGive it another name.`);
    memory.contender = contender;
    memory.kinds = [...this.#stepFaults, ...(contender.stop === undefined ? [] : ["stop"]), ...actions];
  }

  #createSelf(process: SimulatedProcess): Self<unknown> {
    const timeline = this.#timeline;
    const { id, name, kept, memory } = process;
    const shared = this.#shared;
    return {
      id: name,
      kept,
      get direct() {
        timeline.isGuarded = false;
        return shared;
      },
      send: (to, message) => this.#network.send(process, to, message),
      listen: (listener) => void (memory.listener = listener),
      choose: (at, kinds) => timeline.choose(id, at, kinds)?.kind as (typeof kinds)[number] | undefined,
      claim: (name, answer, why = "") => {
        const holds = answer === true || timeline.readTruth(id, `the result of the claim "${name}"`, answer);
        timeline.claim(id, name, holds, why, holds ? undefined : timeline.stack());
      },
      note: (text) => timeline.log(id, "note", () => text),
      retire: () => void (memory.hasLeft = true),
      countTimers: () => process.listTimers().length,
    };
  }

  /** Asks a process something. The answer may use the shared object directly, as a claim does. */
  #ask(process: SimulatedProcess, code: () => void): void {
    this.#timeline.isAsking = true;
    this.#enter(process, code);
    this.#timeline.isAsking = false;
  }

  /** Runs code as a process, and then all microtasks that follow from it. */
  #enter(process: SimulatedProcess, code: () => void): void {
    const realExitCode = swapExitCode(process.memory.exitCode);
    running.machine = process;
    withGlobals(process.memory.globals, this.#globals, () => {
      for (let next: (() => void) | undefined = code; next !== undefined; next = process.finishing.shift()) {
        try {
          next();
        } catch (error) {
          process.raise(error);
        }
        drainMicrotasks();
      }
    });
    process.keepExitCode(swapExitCode(realExitCode));
    [running.machine, serving.connections] = [null, null];
    serving.isReplyLost = false;
  }
}
