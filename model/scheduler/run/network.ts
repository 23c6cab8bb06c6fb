/** Calls of the shared object, and messages between processes. Each one is a choice point. */

import { runAs } from "../runtime/machine.ts";
import { captureStack } from "../runtime/places.ts";
import { Connection, serving } from "./caller.ts";
import { builtInClaims } from "./election.ts";
import type { SimulatedProcess } from "./process.ts";
import {
  callbackPoint,
  type Deviation,
  faultsAt,
  generalize,
  isDelay,
  latencyMs,
  outageOfAll,
  overtaken,
  racingStop,
} from "./schedule.ts";
import type { Timeline } from "./timeline.ts";
import { showValue } from "./trace.ts";
import { copyData } from "./values.ts";

/** How long a request is on its way in a racing stop. A few calls of `stop` fit into this time. */
const raceMs = 10;

/** Something that arrives. */
interface Arrival {
  /** The life of the receiver for which it is meant; `null` for any. */
  readonly life: number | null;
  readonly lateMs?: number;
  /** Whether later things may overtake it. */
  readonly isLoose?: boolean;
  /** That of the call, if it is a request or a reply. */
  readonly transport?: Transport;
  readonly point: string | null;
  readonly text: string;
  act(): void;
}

/** A `reliable` call can only be late. Each `fetch` may have a connection of its own. */
export type Transport = "connection" | "reliable" | "fetch";

type Cross = (value: unknown) => unknown;

/** @param stack - that of the call, if the run has a trace. Otherwise the error has none, which saves time */
function createConnectionError(code: string, message: string, stack: Error | undefined, isFetch = false): Error {
  const cause = Object.assign(stack ?? captureStack(0), { message, code });
  return isFetch ? Object.assign(new TypeError("fetch failed", { cause }), { stack: cause.stack ?? "" }) : cause;
}

function delayOf(deviation: Deviation | undefined, kind: string): number {
  return deviation !== undefined && generalize(deviation.kind) === kind ? (deviation.ms ?? 0) : 0;
}

export class Network {
  /** Whether the step that runs was begun by a timer. */
  isTimersStep = false;
  /** Whether the shared object is in the same machine: calls can then only be late. */
  isLocal = false;
  /** Is called for a racing stop. */
  onRace: (process: SimulatedProcess) => void = () => {};
  /** The shared function, if it stands for the global `fetch`. */
  stubOfFetch: unknown = null;
  /** When an outage of all could last begin. */
  #offeredMs = -1;
  /** Until when the store refuses all calls. */
  #downUntilMs = 0;
  readonly #timeline: Timeline;
  readonly #processes: readonly SimulatedProcess[];
  readonly #callFaults: readonly string[];
  readonly #messageFaults: readonly string[];
  /** When the last thing arrives on each link. */
  readonly #busyUntilMs: number[][] = [];

  constructor(timeline: Timeline, processes: readonly SimulatedProcess[]) {
    const { faults } = timeline.setting;
    this.#timeline = timeline;
    this.#processes = processes;
    this.#callFaults = faultsAt.call.filter((fault) => faults.includes(fault));
    this.#messageFaults = faultsAt.message.filter((fault) => faults.includes(fault));
  }

  get server(): SimulatedProcess {
    return this.#processes[0]!;
  }

  send(from: SimulatedProcess, to: number, message: unknown): void {
    // During a replacement there are two.
    const receivers = this.#processes.filter(({ name }) => name === Number(to) && name > 0);
    if (receivers.length === 0) throw new RangeError(`there is no process ${to}`);
    if (!from.isUp) return;
    const timeline = this.#timeline;
    const copy = copyData(message);
    const text = timeline.isTraced ? showValue(copy) : "";
    this.#checkQuiet(from, `sends to ${to}`);
    timeline.log(from.id, "send", () => `sends to ${to}: ${text}`, timeline.stack());
    this.#transmit(from, `message to ${to}`, receivers.at(-1)!, (lateMs) => {
      for (const receiver of receivers) {
        const own = receiver === receivers[0] ? copy : copyData(copy);
        const act = (): unknown => receiver.memory.listener?.(own, from.name);
        const point = `message from ${from.id}`;
        this.#carry(from, receiver, { life: null, lateMs, point, text: `${point}: ${text}`, act });
      }
    });
  }

  /** Runs a method of the shared object within the step of a process. */
  serveAtOnce(caller: SimulatedProcess, serve: () => unknown): unknown {
    const before = serving.connections;
    serving.connections = caller.connections;
    try {
      return runAs(this.server, serve);
    } finally {
      serving.connections = before;
    }
  }

  /** A call without a reply, such as `postMessage`. It has the faults of a message. */
  post(caller: SimulatedProcess, name: string, args: readonly unknown[], serve: () => unknown): void {
    if (!caller.isUp) return;
    const text = `message from ${caller.id}: ${this.#logCall(caller, name, args)}`;
    const { connections } = caller;
    const act = (): void => {
      serving.connections = connections;
      serve();
    };
    this.#transmit(caller, `call of ${name}`, caller, (lateMs) =>
      this.#carry(caller, this.server, { life: null, lateMs, point: name, text, act }),
    );
  }

  /** The shared object calls a function of a process. */
  callBack(
    to: SimulatedProcess,
    life: number,
    values: readonly unknown[],
    act: () => void,
    kinds?: readonly string[],
  ): void {
    if (to.life !== life) return;
    const text = this.#timeline.isTraced ? `callback: ${values.map(showValue).join(", ")}` : "";
    const carry = (lateMs: number): void =>
      this.#carry(this.server, to, { life, lateMs, point: "callback", text, act });
    this.#transmit(to, callbackPoint, to, carry, serving.isInClient ? [] : kinds);
  }

  /**
   * The shared object waits for a function of a process, such as the body of a transaction. Neither its start nor its end
   * is lost, since a real client would repeat it or fail the call. A crash of the process rejects it.
   */
  runBody(
    to: SimulatedProcess,
    life: number,
    values: readonly unknown[],
    body: () => unknown,
    cross: Cross,
  ): Promise<unknown> {
    return new Promise((resolve, reject) => {
      const fail = (): void => reject(createConnectionError("ECONNRESET", "the process has ended", undefined));
      if (to.life !== life) return fail();
      const { signal } = to.connections.life.watch();
      signal.addEventListener("abort", fail);
      const end = (settle: (value: unknown) => void, value: unknown): void =>
        this.tellShared(to, "the function has ended", () => {
          signal.removeEventListener("abort", fail);
          settle(value);
        });
      const act = (): void =>
        void new Promise((done) => done(body())).then(
          (value) => end(resolve, cross(value)),
          (error: unknown) => end(reject, error),
        );
      this.callBack(to, life, values, act, this.#messageFaults.filter(isDelay));
    });
  }

  /** A message of a process that has no faults of its own. */
  tellShared(from: SimulatedProcess, what: string, act: () => void): void {
    if (from.isUp)
      this.#carry(from, this.server, { life: null, point: null, text: `message from ${from.id}: ${what}`, act });
  }

  /** A promise on the other side that is settled by a message. On its way to a process, that can be late. */
  carryPromise(
    process: SimulatedProcess,
    way: "to shared" | "to process",
    promise: Promise<unknown>,
    cross: Cross,
  ): Promise<unknown> {
    const { life } = process;
    const tell = (act: () => void): void => {
      if (way === "to process") {
        if (process.life !== life) return;
        const kinds = this.#callFaults.filter((fault) => fault === "late reply");
        const lateMs = delayOf(this.#timeline.choose(process.id, "settling of a promise", kinds), "late reply");
        this.#carry(this.server, process, { life, lateMs, point: "callback", text: "a promise is settled", act });
      } else if (process.life === life) this.tellShared(process, "a promise is settled", act);
    };
    const carried = new Promise((resolve, reject) => {
      const fulfil = (value: unknown): void => tell(resolve.bind(null, cross(value)));
      promise.then(fulfil, (error: unknown) => tell(reject.bind(null, cross(error))));
    });
    // Its owner may have handled the error.
    carried.catch(() => {});
    return carried;
  }

  /** Ends the connection of a process, after what it has sent. The next call has a new one. */
  disconnect(process: SimulatedProcess, isCrash = false): void {
    const { current, life } = process.connections;
    process.connections = { current: new Connection(process.id), life: isCrash ? new Connection(process.id) : life };
    const act = (): void => {
      current.end();
      if (isCrash) life.end();
    };
    const text = current.isWatched || (isCrash && life.isWatched) ? `the connection of process ${process.id} ends` : "";
    this.#carry(process, this.server, { life: null, isLoose: true, point: null, text, act });
  }

  /** Ends all connections at once, and refuses calls for some time. Then `recover` runs in the shared object. */
  restartStore(downMs: number, recover: () => void): void {
    const timeline = this.#timeline;
    this.#downUntilMs = timeline.nowMs + downMs;
    const connections = this.#processes.map((process) => {
      const { current, life } = process.connections;
      process.connections = { current: new Connection(process.id), life };
      return current;
    });
    const act = (): void => {
      for (const connection of connections) connection.end();
      recover();
    };
    timeline.tasks.push({
      dueMs: timeline.nowMs,
      process: 0,
      life: null,
      type: "arrival",
      point: null,
      act,
      text: "ends all connections",
    });
  }

  /** Until when the calls of a process are refused. */
  findOutageEndMs(process: SimulatedProcess): number {
    return Math.max(process.outageEndsMs, this.#downUntilMs);
  }

  /** Passes the choice point of a message to a process, and returns its delay: `Infinity` if it is lost. */
  chooseDelayMs(to: SimulatedProcess, mayBeLost: boolean): number {
    let delayMs = Number.POSITIVE_INFINITY;
    const arrive = (lateMs: number): void => {
      delayMs = lateMs;
    };
    const kinds = this.#messageFaults.filter((fault) => mayBeLost || isDelay(fault));
    this.#transmit(to, callbackPoint, to, arrive, kinds);
    return delayMs;
  }

  #transmit(
    owner: SimulatedProcess,
    at: string,
    other: SimulatedProcess,
    carry: (lateMs: number) => void,
    reliable?: readonly string[],
  ): void {
    const timeline = this.#timeline;
    const kinds = reliable ?? (this.isLocal ? this.#messageFaults.filter(isDelay) : this.#messageFaults);
    timeline.hasMessages ||= reliable === undefined;
    const isCut = reliable === undefined && timeline.nowMs < Math.max(owner.outageEndsMs, other.outageEndsMs);
    const deviation = this.#choose(owner, at, isCut ? [] : kinds);
    const fault = deviation && generalize(deviation.kind);
    if (isCut || fault === "outage" || fault === "lost message") return;
    carry(delayOf(deviation, "late message"));
    if (deviation?.kind === "duplicate") carry(0);
  }

  /** Passes the choice point of a call or a message, and begins an outage if the schedule has one there. */
  #choose(process: SimulatedProcess, at: string, kinds: readonly string[]): Deviation | undefined {
    const timeline = this.#timeline;
    // An outage of all belongs to no process, so one point in each millisecond is enough.
    const isFirst = this.#offeredMs < timeline.nowMs && timeline.setting.processes > 1 && kinds.includes("outage");
    if (isFirst) this.#offeredMs = timeline.nowMs;
    const deviation = timeline.choose(process.id, at, isFirst ? [...kinds, outageOfAll] : kinds);
    if (deviation === undefined || generalize(deviation.kind) !== "outage") return deviation;
    for (const each of deviation.kind === outageOfAll ? this.#processes.slice(1) : [process]) {
      each.outageEndsMs = Math.max(each.outageEndsMs, timeline.nowMs + (deviation.ms ?? 0));
      this.disconnect(each);
    }
    return deviation;
  }

  /** Writes a call into the trace, and returns its text. */
  #logCall(caller: SimulatedProcess, name: string, args: readonly unknown[]): string {
    const timeline = this.#timeline;
    const text = timeline.isTraced ? `${name}(${args.map(showValue).join(", ")})` : "";
    timeline.log(caller.id, "send", () => `calls ${text}`, timeline.stack());
    this.#checkQuiet(caller, `calls ${name}`);
    return text;
  }

  /** After `stop` a process may still answer a reply, for example to give back a lock that it has just got. */
  #checkQuiet({ id, memory }: SimulatedProcess, what: string): void {
    if (!memory.hasStopped) return;
    const timeline = this.#timeline;
    timeline.claim(
      id,
      builtInClaims.quiet,
      !this.isTimersStep,
      `a timer ${what} after stop has settled`,
      timeline.stack(),
    );
  }

  /**
   * A request, which `method` answers in the shared object, and its reply.
   *
   * @param cross - makes the reply of the method's result
   * @param answered - is called when the method has its result
   */
  call(
    caller: SimulatedProcess,
    name: string,
    args: readonly unknown[],
    method: () => unknown,
    cross: Cross,
    answered?: () => void,
    transport: Transport = "connection",
  ): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (!caller.isUp) return;
      const [timeline, { life, connections }] = [this.#timeline, caller];
      const text = this.#logCall(caller, name, args);
      const stack = timeline.stack();
      const isReliable = transport === "reliable";
      const createError = (code: string, message: string): Error =>
        createConnectionError(code, message, stack, transport === "fetch");
      const isCut = !isReliable && timeline.nowMs < this.findOutageEndMs(caller);
      const deviation = this.#choose(caller, `call of ${name}`, isCut ? [] : this.#listCallFaults(caller, transport));
      const kind = isCut ? "refusal" : deviation?.kind;
      if (kind === "lost request" || kind === "lost reply")
        this.#timeOut(caller, name, () => reject(createError("ETIMEDOUT", "the connection timed out")));
      const reply = (settle: (value: unknown) => void, value: unknown, shown: unknown = value): void => {
        answered?.();
        if (kind === "lost reply") return;
        const [point, lateMs] = [`reply to ${name}`, delayOf(deviation, "late reply")];
        const act = (): void => settle(value);
        this.#carry(this.server, caller, {
          life,
          lateMs,
          isLoose: kind === overtaken.get("late reply"),
          transport,
          point,
          text: timeline.isTraced ? `${point}: ${showValue(shown)}` : "",
          act,
        });
      };
      const lose = (): void => reply(reject, createError("ECONNRESET", "the connection was lost"));
      const succeed = (value: unknown): void => {
        const isLost = kind === "error after effect";
        if (isLost && caller.connections === connections) this.disconnect(caller);
        if (isLost) lose();
        else reply(resolve, cross(value), value);
      };
      const serve = (): void => {
        serving.connections = connections;
        serving.isReplyLost = kind === "lost reply" || kind === "error after effect";
        try {
          const result = method() as PromiseLike<unknown> | null | undefined;
          if (typeof result?.then !== "function") succeed(result);
          else result.then(succeed, (error) => reply(reject, cross(error), error));
        } catch (error) {
          reply(reject, cross(error), error);
        }
      };
      const act = (): void => (timeline.nowMs < this.#downUntilMs && !isReliable ? lose() : serve());
      if (kind === "refusal" || kind === "outage" || kind === outageOfAll) {
        reply(reject, createError("ECONNREFUSED", "the connection was refused"));
      } else if (kind !== "lost request") {
        const isRace = kind === racingStop;
        const lateMs = isRace ? raceMs : delayOf(deviation, "late request");
        const isLoose = isRace
          ? !timeline.setting.isAlwaysOrdered && !this.isLocal
          : kind === overtaken.get("late request");
        this.#carry(caller, this.server, {
          life: null,
          lateMs,
          isLoose,
          transport,
          point: name,
          text: text && `request of ${caller.id}: ${text}`,
          act,
        });
        if (isRace) this.onRace(caller);
      }
    });
  }

  #listCallFaults({ memory }: SimulatedProcess, transport: Transport): readonly string[] {
    const { ordered, isAlwaysOrdered } = this.#timeline.setting;
    let faults = this.isLocal || transport === "reliable" ? this.#callFaults.filter(isDelay) : this.#callFaults;
    if (transport === "fetch" && ordered && !isAlwaysOrdered)
      faults = [...faults, ...faults.flatMap((fault) => overtaken.get(fault) ?? [])];
    return memory.kinds?.includes("stop") === true ? [...faults, racingStop] : faults;
  }

  #timeOut(caller: SimulatedProcess, name: string, reject: () => void): void {
    const [timeline, { id, life, connections }] = [this.#timeline, caller];
    const ms = timeline.setting.connectionTimeoutMs;
    if (!Number.isFinite(ms)) return;
    timeline.disturb(ms);
    const act = (): void => {
      if (caller.connections === connections) this.disconnect(caller);
      reject();
    };
    const [point, text] = [`reply to ${name}`, `the connection of ${name} times out`];
    timeline.add({ dueMs: timeline.nowMs + ms, process: id, life, type: "arrival", point, act, text });
  }

  #carry(from: SimulatedProcess, to: SimulatedProcess, arrival: Arrival): void {
    const { life, lateMs = 0, isLoose, transport, point, text, act } = arrival;
    const timeline = this.#timeline;
    const links = (this.#busyUntilMs[from.id] ??= []);
    const dueMs = Math.max(timeline.nowMs + latencyMs + lateMs, links[to.id] ?? 0);
    if (point !== null && dueMs > timeline.nowMs + latencyMs + lateMs && !this.isLocal)
      timeline.heldUp[transport === "fetch" ? "fetch" : "other"] = true;
    if (timeline.setting.ordered && isLoose !== true) links[to.id] = dueMs;
    if (lateMs > 0) timeline.disturb(lateMs);
    const about = timeline.isTraced
      ? { name: point ?? "message", sent: { process: from.id, step: timeline.turns } }
      : undefined;
    timeline.add({ dueMs, process: to.id, life, type: "arrival", point, act, text, stack: undefined, about });
  }
}
