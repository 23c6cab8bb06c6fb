/** One run: the processes take their steps, one at a time, in the order of simulated time. */
import { InputError } from "../../checker/util/errors.ts";
import { drainMicrotasks } from "../runtime/control.ts";
import { running } from "../runtime/machine.ts";
import { Connection } from "./connection.ts";
import { builtInClaims, type Contender, type Self } from "./election.ts";
import { Leaders } from "./leaders.ts";
import { Network } from "./network.ts";
import { SimulatedProcess } from "./process.ts";
import { type Deviation, faultsAt } from "./schedule.ts";
import type { Task, Timeline } from "./timeline.ts";
import { showValue } from "./trace.ts";

/** So many steps at one moment are taken for an endless loop. */
const mostStepsAtOnce = 100_000;

/** No action may be named like these. `replacement` is free unless it is a fault of the election. */
const usedNames: readonly string[] = [...faultsAt.step, ...faultsAt.start].filter((fault) => fault !== "replacement");

export class Run {
  readonly #timeline: Timeline;
  readonly #processes: SimulatedProcess[];
  readonly #network: Network;
  readonly #leaders: Leaders;
  readonly #stepFaults: readonly string[];
  #shared: unknown;
  #misuse: InputError | null = null;

  constructor(timeline: Timeline) {
    const { processes, faults } = timeline.setting;
    this.#timeline = timeline;
    this.#processes = Array.from({ length: processes + 1 }, (_, id) => new SimulatedProcess(id, timeline));
    this.#network = new Network(timeline, this.#processes);
    this.#leaders = new Leaders(timeline, this.#processes, enter);
    this.#stepFaults = faultsAt.step.filter((fault) => faults.includes(fault));
  }

  /**
   * Runs until the election has recovered from the last deviation, or a claim fails, or something escapes.
   *
   * @param lastStep - the number of a step that is only written to the trace, since it would not end
   * @returns false if time stands still, or the last step is reached
   */
  execute(lastStep: number = Number.POSITIVE_INFINITY): boolean {
    const timeline = this.#timeline;
    const { tasks, setting } = timeline;
    this.#createShared();
    let [checkMs, stepsBefore] = [0, 0];
    while (timeline.failure === null && timeline.escape === null) {
      if (this.#misuse !== null) throw this.#misuse;
      checkMs = Math.max(checkMs, timeline.calmMs + setting.windowMs);
      const task = tasks.at(-1);
      if (task === undefined || task.dueMs > checkMs) {
        timeline.nowMs = checkMs;
        timeline.turns += 1;
        if (this.#tryToEnd()) break;
        checkMs = Math.min(checkMs + Math.ceil(setting.leaseMs / 4), timeline.calmMs + setting.recoveryMs);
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
      enter(process, task.act!);
      if (task.type !== "waking") this.#leaders.observe(process);
    }
    return true;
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
    const possible = process.replacement === "none" ? kinds : kinds.filter((kind) => kind !== "replacement");
    const deviation = this.#timeline.choose(process.id, task.point, possible);
    if (deviation === undefined) return true;
    task.point = null;
    this.#timeline.tasks.push(task);
    this.#deviate(process, deviation);
    return false;
  }

  #deviate(process: SimulatedProcess, { kind, ms = 0 }: Deviation): void {
    const timeline = this.#timeline;
    if (kind === "pause") process.pause(ms);
    else if (kind === "sleep") process.sleep(ms);
    else if (kind === "slow clock") process.rate = timeline.setting.slowClockRate;
    else if (kind === "clock set back") process.behindMs += ms;
    else if (kind === "replacement") this.#replace(process, ms);
    else if (kind === "crash" || kind === "restart") {
      process.crash();
      if (kind === "restart") this.#startLater(process, ms);
    } else {
      const { memory, id, life } = process;
      const act = (): unknown => (kind === "stop" ? this.#stop(process) : memory.contender!.actions![kind]!());
      timeline.tasks.push({ dueMs: timeline.nowMs, process: id, life, type: "arrival", point: null, act, text: "" });
    }
  }

  /** Starts a second program, and ends the first one after some time: by `stop` if it has one. */
  #replace(old: SimulatedProcess, ms: number): void {
    const timeline = this.#timeline;
    const process = new SimulatedProcess(this.#processes.length, timeline, old);
    this.#processes.push(process);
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

  async #stop({ memory, id }: SimulatedProcess): Promise<void> {
    memory.kinds = memory.kinds!.filter((kind) => kind !== "stop");
    memory.hasLeft = memory.isStopping = true;
    let outcome = "stop returns";
    try {
      await memory.contender!.stop!();
    } catch (error) {
      // It may report a fault to its caller, such as a release that has failed.
      if (this.#timeline.taken.every(({ kind }) => kind === "stop")) throw error;
      outcome = `stop throws ${showValue(error)}`;
    }
    memory.isStopping = false;
    this.#timeline.log(id, "note", () => outcome);
  }

  #createShared(): void {
    const timeline = this.#timeline;
    const act = async (): Promise<void> => {
      this.#shared = await timeline.setting.shared();
      for (const process of this.#processes.slice(1)) this.#startLater(process, 0);
    };
    timeline.add({ dueMs: 0, process: 0, life: 0, type: "start", point: null, act, text: "" });
  }

  #startLater(process: SimulatedProcess, ms: number): void {
    const timeline = this.#timeline;
    const { id, life } = process;
    const act = async (): Promise<void> => {
      if (process.replacement === "over") return;
      process.boot();
      const shared = new Connection(this.#network, process, timeline.setting.immediate).view(this.#shared);
      const contender = await timeline.setting.process(shared, this.#createSelf(process));
      if (process.life === life) this.#admit(process, contender);
    };
    // A clock has one speed for the whole run, so only the first start is a choice point.
    const point = life === 0 ? "start" : null;
    timeline.add({ dueMs: timeline.nowMs + ms, process: id, life, type: "start", point, act, text: "starts" });
  }

  #admit({ memory }: SimulatedProcess, contender: Contender): void {
    const refuse = (message: string): void => void (this.#misuse = new InputError("scheduler-option", message));
    if (typeof contender?.leads !== "function") {
      refuse(`process() returned ${showValue(contender)}\nReturn an object with a function leads.`);
      return;
    }
    const actions = Object.keys(contender.actions ?? {});
    const taken = actions.find((name) => ["stop", ...usedNames, ...this.#stepFaults].includes(name));
    if (taken !== undefined) refuse(`an action is named "${taken}", like a deviation\nGive it another name.`);
    memory.contender = contender;
    memory.kinds = [...this.#stepFaults, ...(contender.stop === undefined ? [] : ["stop"]), ...actions];
  }

  #createSelf(process: SimulatedProcess): Self<unknown> {
    const timeline = this.#timeline;
    const { id, name, kept, memory } = process;
    return {
      id: name,
      kept,
      direct: this.#shared,
      send: (to, message) => this.#network.send(process, to, message),
      listen: (listener) => void (memory.listener = listener),
      choose: (at, kinds) => timeline.choose(id, at, kinds)?.kind as (typeof kinds)[number] | undefined,
      claim: (name, holds, why = "") => timeline.claim(id, name, holds, why, holds ? undefined : timeline.stack()),
      note: (text) => timeline.log(id, "note", () => text),
      retire: () => void (memory.hasLeft = true),
      countTimers: () => process.listTimers().length,
    };
  }

  /** Ends the run if the election has recovered, or has had its time. */
  #tryToEnd(): boolean {
    const timeline = this.#timeline;
    const { quorum, recoveryMs } = timeline.setting;
    const up = this.#processes.filter(({ id, isUp }) => id > 0 && isUp);
    const isExpected = new Set(up.flatMap(({ memory, name }) => (memory.hasLeft ? [] : name))).size >= quorum;
    const leaders = this.#leaders.count();
    const stopping = up.find(({ memory }) => memory.isStopping);
    const hasRecovered = (leaders === 1 || (leaders === 0 && !isExpected)) && stopping === undefined;
    let isBusy = false;
    for (const process of up) enter(process, () => (isBusy ||= process.memory.contender?.isBusy?.() === true));
    if ((!hasRecovered || isBusy) && timeline.nowMs < timeline.calmMs + recoveryMs) return false;
    const when = `${recoveryMs} ms after ${timeline.taken.length > 0 ? "the last deviation" : "the start"}`;
    const starting = up.find(({ memory }) => memory.contender === null);
    const hint = starting === undefined ? "" : `; process() has not returned in process ${starting.id}`;
    timeline.claim(stopping?.id ?? 0, builtInClaims.stops, stopping === undefined, `it still waits ${when}`);
    if (isExpected) timeline.claim(0, builtInClaims.returns, leaders > 0, `nobody leads ${when}${hint}`);
    timeline.claim(0, builtInClaims.remains, leaders < 2, `${leaders} processes lead ${when}`);
    for (const process of up) enter(process, () => process.memory.contender?.atEnd?.());
    return true;
  }
}

/** Runs code as a process, and then all microtasks that follow from it. */
function enter(process: SimulatedProcess, code: () => void): void {
  running.machine = process;
  try {
    code();
  } catch (error) {
    process.fail(error);
  }
  drainMicrotasks();
  running.machine = null;
}
