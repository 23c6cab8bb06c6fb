/** Calls of the shared object, and messages between processes. Each one is a choice point. */
import { captureStack } from "../runtime/places.ts";
import type { SimulatedProcess } from "./process.ts";
import { type Deviation, faultsAt } from "./schedule.ts";
import type { Timeline } from "./timeline.ts";
import { showValue } from "./trace.ts";

type AnyFunction = (...args: unknown[]) => unknown;

/** How long a request, a reply or a message takes in the calm run. */
export const latencyMs = 1;

/** Copies plain data, so that the receiver does not see later changes. Other objects are passed as they are. */
export function copyData(value: unknown): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(copyData);
  const prototype = Object.getPrototypeOf(value);
  if (prototype !== Object.prototype && prototype !== null) return value;
  const copy: Record<string, unknown> = { ...value };
  for (const key in copy) if (typeof copy[key] === "object") copy[key] = copyData(copy[key]);
  return copy;
}

/** @param stack - that of the call, if the run has a trace. Otherwise the error has none, which saves time */
function createConnectionError(code: string, message: string, stack: Error | undefined): Error {
  return Object.assign(stack ?? captureStack(0), { message, code });
}

function delayOf(deviation: Deviation | undefined, kind: string): number {
  return deviation?.kind === kind ? (deviation.ms ?? 0) : 0;
}

export class Network {
  /** The methods that have returned a promise in this run. */
  readonly promising: Set<string> = new Set();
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

  send(from: SimulatedProcess, to: number, message: unknown): void {
    // During a replacement there are two.
    const receivers = this.#processes.filter(({ name }) => name === Number(to) && name > 0);
    if (receivers.length === 0) throw new RangeError(`there is no process ${to}`);
    if (!from.isUp) return;
    const timeline = this.#timeline;
    const copy = copyData(message);
    const text = timeline.isTraced ? showValue(copy) : "";
    timeline.log(from.id, "send", () => `sends to ${to}: ${text}`, timeline.stack());
    this.#transmit(from, `message to ${to}`, receivers.at(-1)!, (lateMs) => {
      for (const receiver of receivers) {
        const own = receiver === receivers[0] ? copy : copyData(copy);
        this.#carry(from, receiver, null, lateMs, `message from ${from.id}`, `message from ${from.id}: ${text}`, () =>
          receiver.memory.listener?.(own, from.name),
        );
      }
    });
  }

  /** A call without a reply, such as `postMessage`. It has the faults of a message. */
  post(caller: SimulatedProcess, name: string, args: readonly unknown[], serve: () => unknown): void {
    if (!caller.isUp) return;
    const [timeline, server] = [this.#timeline, this.#processes[0]!];
    const text = timeline.isTraced ? `${name}(${args.map(showValue).join(", ")})` : "";
    timeline.log(caller.id, "send", () => `calls ${text}`, timeline.stack());
    this.#transmit(caller, `call of ${name}`, caller, (lateMs) =>
      this.#carry(caller, server, null, lateMs, name, `message from ${caller.id}: ${text}`, serve),
    );
  }

  /** The shared object calls a function of a process. */
  callBack(to: SimulatedProcess, life: number, callback: AnyFunction, values: readonly unknown[]): void {
    if (to.life !== life) return;
    const copies = values.map(copyData);
    const text = this.#timeline.isTraced ? copies.map(showValue).join(", ") : "";
    this.#transmit(to, "sending of a callback", to, (lateMs) =>
      this.#carry(this.#processes[0]!, to, life, lateMs, "callback", `callback: ${text}`, () => callback(...copies)),
    );
  }

  #transmit(owner: SimulatedProcess, at: string, other: SimulatedProcess, carry: (lateMs: number) => void): void {
    const timeline = this.#timeline;
    const isCut = timeline.nowMs < Math.max(owner.outageEndsMs, other.outageEndsMs);
    const deviation = timeline.choose(owner.id, at, isCut ? [] : this.#messageFaults);
    if (deviation?.kind === "outage") owner.outageEndsMs = timeline.nowMs + delayOf(deviation, "outage");
    if (isCut || deviation?.kind === "outage" || deviation?.kind === "lost message") return;
    carry(delayOf(deviation, "late message"));
    if (deviation?.kind === "duplicate") carry(0);
  }

  /** A request, which `method` answers in the shared object, and its reply. */
  call(caller: SimulatedProcess, name: string, args: readonly unknown[], method: () => unknown): Promise<unknown> {
    return new Promise((resolve, reject) => {
      if (!caller.isUp) return;
      const [timeline, server, { life }] = [this.#timeline, this.#processes[0]!, caller];
      const text = timeline.isTraced ? `${name}(${args.map(showValue).join(", ")})` : "";
      const stack = timeline.stack();
      timeline.log(caller.id, "send", () => `calls ${text}`, stack);
      const isCut = timeline.nowMs < caller.outageEndsMs;
      const deviation = timeline.choose(caller.id, `call of ${name}`, isCut ? [] : this.#callFaults);
      const kind = isCut ? "refusal" : deviation?.kind;
      if (kind === "outage") caller.outageEndsMs = timeline.nowMs + delayOf(deviation, "outage");
      if (kind === "lost request" || kind === "lost reply") this.#timeOut(caller, name, reject, stack);
      const reply = (settle: (value: unknown) => void, value: unknown): void => {
        if (kind === "lost reply") return;
        const lateMs = delayOf(deviation, "late reply");
        const shown = timeline.isTraced ? `reply to ${name}: ${showValue(value)}` : "";
        this.#carry(server, caller, life, lateMs, `reply to ${name}`, shown, () => settle(value));
      };
      const succeed = (value: unknown): void => {
        if (kind !== "error after effect") reply(resolve, copyData(value));
        else reply(reject, createConnectionError("ECONNRESET", "the connection was lost", stack));
      };
      const serve = (): void => {
        try {
          const result = method() as PromiseLike<unknown> | null | undefined;
          if (typeof result?.then !== "function") succeed(result);
          else result.then(succeed, (error) => reply(reject, error));
        } catch (error) {
          reply(reject, error);
        }
      };
      if (kind === "refusal" || kind === "outage") {
        reply(reject, createConnectionError("ECONNREFUSED", "the connection was refused", stack));
      } else if (kind !== "lost request") {
        const shown = timeline.isTraced ? `request of ${caller.id}: ${text}` : "";
        this.#carry(caller, server, null, delayOf(deviation, "late request"), name, shown, serve);
      }
    });
  }

  #timeOut({ id, life }: SimulatedProcess, name: string, reject: (error: Error) => void, stack?: Error): void {
    const timeline = this.#timeline;
    const ms = timeline.setting.connectionTimeoutMs;
    if (!Number.isFinite(ms)) return;
    timeline.disturb(ms);
    const act = (): void => reject(createConnectionError("ETIMEDOUT", "the connection timed out", stack));
    const [point, text] = [`reply to ${name}`, `the connection of ${name} times out`];
    timeline.add({ dueMs: timeline.nowMs + ms, process: id, life, type: "arrival", point, act, text });
  }

  #carry(
    from: SimulatedProcess,
    to: SimulatedProcess,
    life: number | null,
    lateMs: number,
    point: string,
    text: string,
    act: () => void,
  ): void {
    const timeline = this.#timeline;
    const links = (this.#busyUntilMs[from.id] ??= []);
    const dueMs = Math.max(timeline.nowMs + latencyMs + lateMs, links[to.id] ?? 0);
    if (timeline.setting.ordered) links[to.id] = dueMs;
    if (lateMs > 0) timeline.disturb(lateMs);
    const about = timeline.isTraced ? { name: point, sent: { process: from.id, step: timeline.turns } } : undefined;
    timeline.add({ dueMs, process: to.id, life, type: "arrival", point, act, text, stack: undefined, about });
  }
}
