/**
 * The interpreter of effects: it connects a reducer to a host.
 *
 * It is a small, pure state machine: it uses no clock, disk or network. A host (processes of Node,
 * tabs of a browser, a test in memory) passes it each input, and carries out the resulting commands
 * in order. The explorer checks this same file, with a simulated disk and network.
 *
 * It guarantees:
 *
 * - One event at a time: events during a write wait until the write has ended.
 * - The durable value of a step is on the disk before its messages are sent, and before the user
 *   learns that this process leads. The user learns at once that this process no longer leads.
 * - Effects are carried out in order.
 * - A timer that was cancelled or set again does not fire, even if its old expiry is reported late.
 * - A message is refused if it was sent to another incarnation of this process, or by an
 *   incarnation of its sender older than the latest known one. For the algorithm it is lost.
 *
 * The host must answer every `write` with one `written`, once the value cannot be lost any more. It
 * must stop forever if it cannot write. It must give each boot a greater incarnation than all
 * earlier boots of the process.
 */

import type { Effect } from "../../spec/effect.ts";
import type { Event } from "../../spec/event.ts";
import type { Leadership, Protocol } from "../../spec/protocol.ts";
import { toJson } from "../../spec/values.ts";
import type { Cluster, ProcessId, Vocabulary } from "../../spec/vocabulary.ts";

/** The leader and its epoch. `Id` is `string` if the ids are texts. */
export interface LeadershipWith<Id> extends Omit<Leadership, "leader"> {
  /** The leader: the process itself if it leads, `null` if it knows none. */
  readonly leader: Id | null;
}

/** The state of the interpreter for one process: plain data. */
export interface Hosted<V extends Vocabulary = Vocabulary, Id extends ProcessId | string = ProcessId> {
  /** The number of this boot: an integer, greater than that of any earlier boot of the process. */
  readonly incarnation: number;
  readonly state: V["State"];
  /**
   * The effects that wait until the durable value of their step is on the disk; `null` if there is
   * no write in progress.
   */
  readonly held: readonly Effect<V>[] | null;
  /** The inputs that arrived during the write, in order. */
  readonly waiting: readonly Occurrence<V>[];
  /** The timers that are set, each with the number of its setting. */
  readonly armed: Readonly<Record<string, number>>;
  /** How often timers have been set so far. */
  readonly armings: number;
  /** The latest known incarnation of each other process. */
  readonly known: Readonly<Record<Id, number>>;
  /** The leadership that the host was told last. */
  readonly told: LeadershipWith<Id>;
}

/** An input from the host. */
export type Input<V extends Vocabulary = Vocabulary> = Occurrence<V> | Written;

/** An event from outside. */
export type Occurrence<V extends Vocabulary = Vocabulary> = Arrival<V> | Meeting | Ring<V> | Ask<V>;

/** The requested write is on the disk. */
export interface Written {
  readonly type: "written";
}

/** A message arrives. */
export interface Arrival<V extends Vocabulary = Vocabulary, Id = ProcessId> {
  readonly type: "arrival";
  readonly from: Id;
  /** The incarnation of the sender. */
  readonly incarnation: number;
  /** The incarnation of this process that it was sent to; `null` if the sender knew of none. */
  readonly to: number | null;
  readonly message: V["Message"];
}

/**
 * The host has learned the incarnation of another process. Hosts exchange incarnations when they
 * connect, and a host that refuses a message reports its own to the sender. Otherwise a process
 * that restarts would receive nothing until it sends a message itself.
 */
export interface Meeting<Id = ProcessId> {
  readonly type: "meeting";
  readonly with: Id;
  readonly incarnation: number;
}

/** A timer runs out: the setting with this number. */
export interface Ring<V extends Vocabulary = Vocabulary> {
  readonly type: "ring";
  readonly timer: V["Timer"];
  readonly arming: number;
}

/** A request from outside. */
export interface Ask<V extends Vocabulary = Vocabulary> {
  readonly type: "ask";
  readonly request: V["Request"];
}

/** A command for the host. */
export type Command<V extends Vocabulary = Vocabulary, Id = ProcessId> =
  | {
      /** Replace the value on the disk by this one, and answer `written`. */
      readonly type: "write";
      readonly durable: V["Durable"];
    }
  | {
      /** Send a message to this incarnation of its receiver (`null`: to any). */
      readonly type: "send";
      readonly to: Id;
      readonly incarnation: number | null;
      readonly message: V["Message"];
    }
  | {
      /**
       * Set a timer with a duration from `protocol.timers`, and answer `ring` with this number when it
       * runs out. It replaces a timer with the same name.
       */
      readonly type: "arm";
      readonly timer: V["Timer"];
      readonly arming: number;
    }
  | {
      /** Stop a timer. */
      readonly type: "disarm";
      readonly timer: V["Timer"];
    }
  | {
      /** Report to the user that the leader or its epoch has changed. */
      readonly type: "tell";
      readonly before: LeadershipWith<Id>;
      readonly after: LeadershipWith<Id>;
    }
  | {
      /** Count a message that was refused. */
      readonly type: "refuse";
      readonly from: Id;
      readonly why: Refusal;
    }
  | {
      /**
       * Log a step of the reducer. A `write` follows if the durable value has changed. `incarnation` is
       * the sender's if a message was received, else `null`.
       */
      readonly type: "took";
      readonly event: Event<V>;
      readonly effects: readonly Effect<V>[];
      readonly incarnation: number | null;
    };

/**
 * Why a message is refused: it was sent to another incarnation of this process, or by an outdated
 * incarnation of its sender.
 */
export type Refusal = "for another incarnation" | "from an older incarnation";

/** The result for an input: the new state of the interpreter, and the commands for the host, in order. */
export type Turn<V extends Vocabulary = Vocabulary, Id extends ProcessId | string = ProcessId> = readonly [
  Hosted<V, Id>,
  ...Command<V, Id>[],
];

/**
 * Boots a process and lets it take its start step.
 *
 * @remarks
 * The first command with an effect is always a `write`. The host stores the incarnation with the
 * durable value, and no other process may learn of an incarnation that is not on the disk.
 *
 * @param incarnation - greater than that of any earlier boot of this process
 * @param durable - the value on the disk; absent if there is none
 */
export function boot<V extends Vocabulary>(
  protocol: Protocol<V>,
  cluster: Cluster<V>,
  incarnation: number,
  durable?: V["Durable"],
): Turn<V> {
  const state = durable === undefined ? protocol.init(cluster) : protocol.init(cluster, durable);
  const told: Leadership = { leader: null };
  const fresh: Hosted<V> = { incarnation, state, held: null, waiting: [], armed: {}, armings: 0, known: {}, told };
  return step(protocol, cluster, fresh, { type: "start" }, { mustWrite: true });
}

/** Passes an input to the interpreter. */
export function feed<V extends Vocabulary>(
  protocol: Protocol<V>,
  cluster: Cluster<V>,
  hosted: Hosted<V>,
  input: Input<V>,
): Turn<V> {
  if (input.type === "written") return release(protocol, cluster, hosted);
  if (hosted.held !== null) return [{ ...hosted, waiting: [...hosted.waiting, input] }];
  return meet(protocol, cluster, hosted, input);
}

/**
 * A write has ended: carries out the effects that waited for it, and then the inputs that waited,
 * up to the next write.
 */
function release<V extends Vocabulary>(protocol: Protocol<V>, cluster: Cluster<V>, hosted: Hosted<V>): Turn<V> {
  if (hosted.held === null) return [hosted];
  const { held, waiting } = hosted;
  const turn = carryOut(protocol, cluster, { ...hosted, held: null, waiting: [] }, held);
  return waiting.reduce<Turn<V>>(
    ([now, ...commands], input) => append(commands, feed(protocol, cluster, now, input)),
    turn,
  );
}

/** Turns an input into an event of the reducer, unless it is outdated or meant for another incarnation. */
function meet<V extends Vocabulary>(
  protocol: Protocol<V>,
  cluster: Cluster<V>,
  hosted: Hosted<V>,
  input: Occurrence<V>,
): Turn<V> {
  switch (input.type) {
    case "ring":
      return ring(protocol, cluster, hosted, input);
    case "arrival":
      return receive(protocol, cluster, hosted, input);
    case "meeting":
      return [{ ...hosted, known: knowing(hosted, input.with, input.incarnation) }];
    case "ask":
      return step(protocol, cluster, hosted, { type: "request", request: input.request });
  }
}

/** Fires a timer if its latest setting has this number. The timer is no longer set during its step. */
function ring<V extends Vocabulary>(
  protocol: Protocol<V>,
  cluster: Cluster<V>,
  hosted: Hosted<V>,
  { timer, arming }: Ring<V>,
): Turn<V> {
  if (hosted.armed[timer] !== arming) return [hosted];
  const { [timer]: _, ...armed } = hosted.armed;
  return step(protocol, cluster, { ...hosted, armed }, { type: "timeout", timer });
}

/** Receives a message if it was sent to this incarnation, and by the latest incarnation of its sender. */
function receive<V extends Vocabulary>(
  protocol: Protocol<V>,
  cluster: Cluster<V>,
  hosted: Hosted<V>,
  { from, incarnation, to, message }: Arrival<V>,
): Turn<V> {
  const latest = hosted.known[from];
  if (to !== null && to !== hosted.incarnation)
    return [hosted, { type: "refuse", from, why: "for another incarnation" }];
  if (latest !== undefined && incarnation < latest)
    return [hosted, { type: "refuse", from, why: "from an older incarnation" }];
  const known = knowing(hosted, from, incarnation);
  return step(protocol, cluster, { ...hosted, known }, { type: "receive", from, message }, { incarnation });
}

/** The latest known incarnations, including this one. */
function knowing<V extends Vocabulary>({ known }: Hosted<V>, of: ProcessId, incarnation: number): Hosted<V>["known"] {
  return incarnation <= (known[of] ?? Number.NEGATIVE_INFINITY) ? known : { ...known, [of]: incarnation };
}

/** Lets the reducer take a step. If the durable value changes, the effects wait until it is on the disk. */
function step<V extends Vocabulary>(
  protocol: Protocol<V>,
  cluster: Cluster<V>,
  hosted: Hosted<V>,
  event: Event<V>,
  {
    mustWrite = false,
    incarnation = null,
  }: { readonly mustWrite?: boolean; readonly incarnation?: number | null } = {},
): Turn<V> {
  const [state, ...effects] = protocol.step(cluster, hosted.state, event);
  const durable = protocol.durable(state);
  const isDurable = !mustWrite && (state === hosted.state || areEqual(durable, protocol.durable(hosted.state)));
  const [stepped, ...tells] = tellLoss(cluster, { ...hosted, state }, protocol.leadership(cluster, state));
  const begun: readonly Command<V>[] = [{ type: "took", event, effects, incarnation }, ...tells];
  if (isDurable) return append(begun, carryOut(protocol, cluster, stepped, effects));
  return [{ ...stepped, held: effects }, ...begun, { type: "write", durable }];
}

/** Turns effects into commands, in order, and then reports a new leader to the user. */
function carryOut<V extends Vocabulary>(
  protocol: Protocol<V>,
  cluster: Cluster<V>,
  hosted: Hosted<V>,
  effects: readonly Effect<V>[],
): Turn<V> {
  const turn = effects.reduce<Turn<V>>(
    ([now, ...commands], effect) => append(commands, command(now, effect)),
    [hosted],
  );
  const [now, ...commands] = turn;
  return append(commands, tell(now, protocol.leadership(cluster, now.state)));
}

/** Turns an effect into a command. */
function command<V extends Vocabulary>(hosted: Hosted<V>, effect: Effect<V>): Turn<V> {
  switch (effect.type) {
    case "send": {
      const { to, message } = effect;
      return [hosted, { type: "send", to, incarnation: hosted.known[to] ?? null, message }];
    }
    case "setTimer": {
      const arming = hosted.armings + 1;
      const armed = { ...hosted.armed, [effect.timer]: arming };
      return [
        { ...hosted, armed, armings: arming },
        { type: "arm", timer: effect.timer, arming },
      ];
    }
    case "cancelTimer": {
      if (hosted.armed[effect.timer] === undefined) return [hosted];
      const { [effect.timer as string]: _, ...armed } = hosted.armed;
      return [
        { ...hosted, armed },
        { type: "disarm", timer: effect.timer },
      ];
    }
  }
}

/** Reports the leader to the user if it has changed. */
function tell<V extends Vocabulary>(hosted: Hosted<V>, after: Leadership): Turn<V> {
  const before = hosted.told;
  if (before.leader === after.leader && before.epoch === after.epoch) return [hosted];
  return [
    { ...hosted, told: after },
    { type: "tell", before, after },
  ];
}

/** If this process no longer leads in its epoch, reports this before anything else, since a write can take long. */
function tellLoss<V extends Vocabulary>({ self }: Cluster<V>, hosted: Hosted<V>, after: Leadership): Turn<V> {
  const { told } = hosted;
  if (told.leader !== self || (after.leader === self && after.epoch === told.epoch)) return [hosted];
  return tell(hosted, after.leader === self ? { ...told, leader: null } : after);
}

/** Puts commands before those of a turn. */
function append<V extends Vocabulary>(commands: readonly Command<V>[], [hosted, ...more]: Turn<V>): Turn<V> {
  return [hosted, ...commands, ...more];
}

/**
 * Whether two durable values are equal. If only the order of keys differs, the value is written
 * again, which does no harm.
 */
function areEqual(a: unknown, b: unknown): boolean {
  return a === b || JSON.stringify(toJson(a)) === JSON.stringify(toJson(b));
}
