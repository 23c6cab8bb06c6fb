/**
 * A process in its host, as a protocol of its own. This lets the explorer check the interpreter of effects.
 *
 * Only steps that are atomic in reality are atomic here. The commands of the interpreter wait on a desk and
 * are executed one by one. A write is requested first and finished later. A timer that runs out adds a bell
 * to a queue, and may be cancelled before the queue is read. A crash may happen between any two of these
 * steps, and only the disk survives it.
 */
import type { Command, Hosted, Input, Turn } from "../../../../impl/hosts/interpreter.ts";
import type { Effect } from "../../../../spec/effect.ts";
import { cancelTimer, send, setTimer } from "../../../../spec/effect.ts";
import type { Event } from "../../../../spec/event.ts";
import type { Leadership, Protocol, Step } from "../../../../spec/protocol.ts";
import type { Cluster, Vocabulary } from "../../../../spec/vocabulary.ts";

/** The content of the disk; `null` if nothing was ever written. */
export type DiskContent<V extends Vocabulary> = { readonly incarnation: number; readonly durable: V["Durable"] } | null;

/** The state of a host and its surroundings. */
export interface HostedState<V extends Vocabulary> {
  readonly disk: DiskContent<V>;
  /** The state of the interpreter; `null` before the boot. */
  readonly host: Hosted<V> | null;
  /** Commands that were not executed yet. */
  readonly desk: readonly Command<V>[];
  /** The value that is being written; `null` if there is none. */
  readonly writing: { readonly durable: V["Durable"] } | null;
  /** The timers that run, each with the number of times it was armed. */
  readonly clocks: Readonly<Record<string, number>>;
  /** Timers that ran out, but were not handled yet. */
  readonly bells: readonly { readonly timer: V["Timer"]; readonly arming: number }[];
  /** The leadership that was reported to the user. */
  readonly told: Leadership;
}

/** A message with the data that its host adds. */
export interface Letter<V extends Vocabulary> {
  readonly incarnation: number;
  readonly to: number | null;
  readonly message: V["Message"];
}

/**
 * The vocabulary of a process in its host. `desk`, `disk` and `loop` are not timers of the process, but
 * activities around it.
 */
export interface InHost<V extends Vocabulary> extends Vocabulary {
  readonly State: HostedState<V>;
  readonly Message: Letter<V>;
  readonly Timer: V["Timer"] | "desk" | "disk" | "loop";
  readonly Request: never;
  readonly Durable: DiskContent<V>;
  readonly Parameters: V["Parameters"];
}

/** The two functions of the interpreter. */
export interface Interpreter {
  boot<V extends Vocabulary>(
    protocol: Protocol<V>,
    cluster: Cluster<V>,
    incarnation: number,
    durable?: V["Durable"],
  ): Turn<V>;
  feed<V extends Vocabulary>(protocol: Protocol<V>, cluster: Cluster<V>, hosted: Hosted<V>, input: Input<V>): Turn<V>;
}

/** A protocol in the host that `interpreter` makes. */
export function inHost<V extends Vocabulary>(protocol: Protocol<V>, { boot, feed }: Interpreter): Protocol<InHost<V>> {
  type State = HostedState<V>;
  type Answer = Step<InHost<V>>;
  const inner = (cluster: Cluster<InHost<V>>): Cluster<V> => cluster as Cluster<Vocabulary> as Cluster<V>;

  /** Puts the answer of the interpreter on the desk, except commands that only log or count. */
  function answered(state: State, [host, ...commands]: Turn<V>): Answer {
    const more = commands.filter(({ type }) => type !== "took" && type !== "refuse");
    const desk = [...state.desk, ...more];
    return [{ ...state, host, desk }, ...(state.desk.length === 0 && desk.length > 0 ? [setTimer("desk")] : [])];
  }

  function fed(cluster: Cluster<InHost<V>>, state: State, input: Input<V>): Answer {
    return state.host === null ? [state] : answered(state, feed(protocol, inner(cluster), state.host, input));
  }

  /** Executes the first command on the desk. */
  function carriedOut(state: State): Answer {
    const [command, ...desk] = state.desk;
    if (command === undefined) return [state];
    const [next, ...effects] = doneWith({ ...state, desk }, command);
    return [next, ...effects, ...(desk.length > 0 ? [setTimer("desk")] : [])];
  }

  function doneWith(state: State, command: Command<V>): readonly [State, ...Effect<InHost<V>>[]] {
    switch (command.type) {
      case "write":
        return [{ ...state, writing: { durable: command.durable } }, setTimer("disk")];
      case "send": {
        const { to, incarnation, message } = command;
        return [state, send(to, { incarnation: state.host!.incarnation, to: incarnation, message })];
      }
      case "arm":
        return [{ ...state, clocks: { ...state.clocks, [command.timer]: command.arming } }, setTimer(command.timer)];
      case "disarm": {
        const { [command.timer as string]: _, ...clocks } = state.clocks;
        return [{ ...state, clocks }, cancelTimer(command.timer)];
      }
      case "tell":
        return [{ ...state, told: command.after }];
      default:
        return [state];
    }
  }

  function step(cluster: Cluster<InHost<V>>, state: State, event: Event<InHost<V>>): Answer {
    switch (event.type) {
      case "start": {
        const incarnation = (state.disk?.incarnation ?? 0) + 1;
        const turn =
          state.disk === null
            ? boot(protocol, inner(cluster), incarnation)
            : boot(protocol, inner(cluster), incarnation, state.disk.durable);
        return answered(state, turn);
      }
      case "receive": {
        const { incarnation, to, message } = event.message;
        return fed(cluster, state, { type: "arrival", from: event.from, incarnation, to, message });
      }
      case "timeout":
        return elapsed(cluster, state, event.timer);
      default:
        return [state];
    }
  }

  function elapsed(cluster: Cluster<InHost<V>>, state: State, timer: InHost<V>["Timer"]): Answer {
    switch (timer) {
      case "desk":
        return carriedOut(state);
      case "disk": {
        if (state.writing === null || state.host === null) return [state];
        const disk = { incarnation: state.host.incarnation, durable: state.writing.durable };
        return fed(cluster, { ...state, disk, writing: null }, { type: "written" });
      }
      case "loop": {
        const [bell, ...bells] = state.bells;
        if (bell === undefined) return [state];
        const [next, ...effects] = fed(cluster, { ...state, bells }, { type: "ring", ...bell });
        return [next, ...effects, ...(bells.length > 0 ? [setTimer("loop")] : [])];
      }
      default: {
        const { [timer as string]: arming, ...clocks } = state.clocks;
        if (arming === undefined) return [state];
        return [{ ...state, clocks, bells: [...state.bells, { timer, arming }] }, setTimer("loop")];
      }
    }
  }

  return {
    name: `${protocol.name} in its host`,
    init: (_cluster, disk = null) => ({
      disk,
      host: null,
      desk: [],
      writing: null,
      clocks: {},
      bells: [],
      told: { leader: null },
    }),
    step,
    durable: ({ disk }) => disk,
    leadership: (_cluster, { told }) => told,
    timers: (cluster) =>
      ({ ...protocol.timers(inner(cluster)), desk: 1, disk: 1, loop: 1 }) as ReturnType<Protocol<InHost<V>>["timers"]>,
  };
}
