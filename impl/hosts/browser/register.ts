/**
 * The grantor of the lease, as a record in a database that all tabs share.
 *
 * No tab is the grantor, so no tab has to stay. A tab handles each message to the grantor in one
 * transaction: it reads the record, runs the grantor's reducer, and writes the record. The answer
 * is delivered only after the transaction. So the grantor takes one step at a time, and its state
 * is durable before it answers. The explorer has checked the same reducer.
 */
import type { Lease, LeaseMessage } from "../../../spec/algorithms/lease/vocabulary.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { leaseEpochs } from "../../algorithms/lease/epochs.ts";
import { findLeastEpoch } from "../clock-epochs.ts";
import { raised } from "../first-epoch.ts";
import { boot, type Command, feed, type Hosted, type Input, type Turn } from "../interpreter.ts";
import { mostTicks } from "../runner.ts";

/** The number of the grantor. Tabs have higher numbers, and no number is used twice. */
export const grantorId: ProcessId = 1;
const grantor: Cluster<Lease> = { self: grantorId, processes: [grantorId], parameters: null };

/** The record of an election in the database: plain data. */
export interface Register {
  /** The version of this record. */
  readonly format: 1;
  /** The last number that was given to a tab. */
  readonly tab: ProcessId;
  readonly hosted: Hosted<Lease>;
  /** The end of the lease in milliseconds since 1970, and its duration; `null` if there is no lease. */
  readonly lease: { readonly until: number; readonly ms: number } | null;
}

/** A message to the grantor, with its sender and time. */
export interface Errand {
  readonly from: ProcessId;
  readonly message: LeaseMessage;
  /** In milliseconds since 1970. */
  readonly at: number;
  /** The length of a tick of the tab that asks, in milliseconds. */
  readonly tickMs: number;
}

/**
 * The record of a new election. Browsers can delete the data of a site when they need space, so
 * there may have been an earlier record. For this reason epochs begin with a number from the clock.
 *
 * @param at - in milliseconds since 1970
 */
export function emptyRegister(protocol: Protocol<Lease>, at: number): Register {
  const durable = raised({ protocol, epochs: leaseEpochs }, grantor, undefined, findLeastEpoch(at, 0));
  const [hosted, ...commands] =
    durable === undefined ? boot(protocol, grantor, 1) : boot(protocol, grantor, 1, durable);
  return commands.reduce<Register>((register, command) => carriedOut(protocol, register, command, 0, 1).register, {
    format: 1,
    tab: grantorId,
    hosted,
    lease: null,
  });
}

/** Gives the next number to a tab. */
export function enrol(register: Register): Register {
  return { ...register, tab: register.tab + 1 };
}

/**
 * Lets the grantor handle a message, and returns the answers to the sender. The record may come from the backup of a
 * profile, so a new lease has at least the clock's epoch. A lease that goes on keeps its epoch.
 */
export function attend(protocol: Protocol<Lease>, before: Register, errand: Errand): Attended {
  const counted = handle(protocol, before, errand);
  const grant = counted.answers.find((answer) => answer.type === "granted");
  if (errand.message.type !== "ask" || grant === undefined) return counted;
  const by = findLeastEpoch(errand.at, grant.epoch) - grant.epoch;
  if (by <= 0) return counted;
  const state = leaseEpochs.state(before.hosted.state, (epoch) => epoch + by, grantor.processes.length);
  return handle(protocol, { ...before, hosted: { ...before.hosted, state } }, errand);
}

/** If the lease has run out, it ends before the message arrives. */
function handle(protocol: Protocol<Lease>, before: Register, { from, message, at, tickMs }: Errand): Attended {
  const timed = withoutLeap(before, at);
  const ring = timed.lease !== null && at >= timed.lease.until;
  const inputs: readonly Input<Lease>[] = [
    ...(ring ? [{ type: "ring", timer: "lease", arming: timed.hosted.armed["lease"] ?? 0 } as const] : []),
    { type: "arrival", from, incarnation: 1, to: null, message },
  ];
  const start: Attended = { register: ring ? { ...timed, lease: null } : timed, answers: [] };
  const { register, answers } = inputs.reduce((attended, input) => after(protocol, attended, input, at, tickMs), start);
  // Known incarnations are not needed, since each number has only one, and the list would grow forever.
  return { register: { ...register, hosted: { ...register.hosted, known: {} } }, answers };
}

interface Attended {
  readonly register: Register;
  readonly answers: readonly LeaseMessage[];
}

/** If the clock was set back, shortens the lease to its original duration. */
function withoutLeap(register: Register, at: number): Register {
  const { lease } = register;
  if (lease === null || lease.until - at <= lease.ms) return register;
  return { ...register, lease: { ...lease, until: at + lease.ms } };
}

/** Passes an input to the interpreter, and carries out the commands. */
function after(
  protocol: Protocol<Lease>,
  { register, answers }: Attended,
  input: Input<Lease>,
  at: number,
  tickMs: number,
): Attended {
  const [hosted, ...commands]: Turn<Lease> = feed(protocol, grantor, register.hosted, input);
  return commands.reduce<Attended>(
    (attended, command) => {
      const next = carriedOut(protocol, attended.register, command, at, tickMs);
      return { register: next.register, answers: [...attended.answers, ...next.answers] };
    },
    { register: { ...register, hosted }, answers },
  );
}

/**
 * Carries out a command: a write ends with the transaction, a timer is a time in the record, and a
 * message is an answer.
 */
function carriedOut(
  protocol: Protocol<Lease>,
  register: Register,
  command: Command<Lease>,
  at: number,
  tickMs: number,
): Attended {
  switch (command.type) {
    case "write":
      return after(protocol, { register, answers: [] }, { type: "written" }, at, tickMs);
    case "arm": {
      const ms = mostTicks(protocol.timers(grantor).lease) * tickMs;
      return { register: { ...register, lease: { until: at + ms, ms } }, answers: [] };
    }
    case "disarm":
      return { register: { ...register, lease: null }, answers: [] };
    case "send":
      return { register, answers: [command.message] };
    default:
      return { register, answers: [] };
  }
}
