/** The interpreter for users. These functions check their arguments, and leave all else to it. */

import { type Field, nullOr, processName } from "../../../spec/messages.ts";
import type { PartialCluster, Protocol } from "../../../spec/protocol.ts";
import type { Cluster, Vocabulary } from "../../../spec/vocabulary.ts";
import type { Hosted, Input, Turn } from "../interpreter.ts";
import * as interpreter from "../interpreter.ts";
import { checkParameters, describeMistake, readCluster, readProtocol } from "./given.ts";
import type { NamedCluster, NamedHosted, NamedInput, NamedTurn } from "./named.ts";

/**
 * Starts a process, for the first time or after it has lost its state.
 *
 * @remarks
 * It is pure, and returns the state as plain data, followed by commands. Carry out the commands in order, and give
 * all that happens afterwards to {@link feed}. The commands always end with a `write`.
 *
 * If the state has a `Set` or a `Map`, store it with `toJson` and `fromJson` of `interregnum`. If you lose the state or
 * change its shape, boot again with a greater incarnation and the durable value.
 *
 * @param incarnation - the number of this start: an integer, greater than at any earlier start of the process
 * @param durable - the value of the last `write`; leave it out at the first start
 * @throws HostError `option` if an argument is wrong
 *
 * @example
 * ```ts
 * import { boot } from "interregnum/hosts/runner";
 * import { raft } from "interregnum/raft";
 *
 * const [hosted, ...commands] = boot(raft, { self: 1, processes: [1, 2, 3] }, 1);
 * hosted.state.role; // "follower"
 * commands.at(-1)?.type; // "write"
 * ```
 */
export function boot<V extends Vocabulary>(
  protocol: Protocol<V>,
  cluster: NoInfer<PartialCluster<V>>,
  incarnation: number,
  durable?: V["Durable"],
): Turn<V>;
/**
 * The same, if the ids are texts such as `"web-0"`.
 *
 * @typeParam _Id - selects this signature if you write the type arguments, as in `boot<Raft, string>`
 */
export function boot<V extends Vocabulary, _Id extends string>(
  protocol: Protocol<V>,
  cluster: NoInfer<NamedCluster<V>>,
  incarnation: number,
  durable?: V["Durable"],
): NamedTurn<V>;
export function boot(protocol: Protocol, cluster: object, incarnation: number, durable?: unknown): Turn | NamedTurn {
  if (!Number.isSafeInteger(incarnation)) {
    const remedy = "Give 1 at the first start, and a greater integer at each later start.";
    throw describeMistake("boot", `the incarnation is ${JSON.stringify(incarnation)}\n${remedy}`);
  }
  if (typeof Object(durable).then === "function") {
    throw describeMistake("boot", "the durable value is a promise\nAwait it first.");
  }
  const guarded = readProtocol("boot", protocol);
  const whole = readCluster("boot", cluster as PartialCluster);
  checkParameters("boot", protocol, whole);
  return interpreter.boot(guarded, whole, incarnation, durable);
}

/**
 * Gives a process one input: a message, a timer that has run out, a request, or the end of a write.
 *
 * @remarks
 * It is pure, and returns the next state, followed by commands. Inputs that come during a write wait in the state.
 *
 * @param hosted - the state that `boot` or `feed` has returned last
 * @throws HostError `option` if an argument is wrong
 *
 * @example
 * ```ts
 * import { boot, feed } from "interregnum/hosts/runner";
 * import { raft } from "interregnum/raft";
 *
 * const cluster = { self: 1, processes: [1, 2, 3] };
 * const [hosted] = boot(raft, cluster, 1);
 * const [, command] = feed(raft, cluster, hosted, { type: "written" });
 * command; // { type: "arm", timer: "election", arming: 1 }
 * ```
 */
export function feed<V extends Vocabulary>(
  protocol: Protocol<V>,
  cluster: NoInfer<PartialCluster<V>>,
  hosted: NoInfer<Hosted<V>>,
  input: NoInfer<Input<V>>,
): Turn<V>;
/**
 * The same, if the ids are texts such as `"web-0"`.
 *
 * @typeParam _Id - selects this signature if you write the type arguments, as in `feed<Raft, string>`
 */
export function feed<V extends Vocabulary, _Id extends string>(
  protocol: Protocol<V>,
  cluster: NoInfer<NamedCluster<V>>,
  hosted: NoInfer<NamedHosted<V>>,
  input: NoInfer<NamedInput<V>>,
): NamedTurn<V>;
export function feed(protocol: Protocol, cluster: object, state: object, given: object): Turn | NamedTurn {
  // The interpreter only passes ids on, so it takes texts as it takes numbers.
  const hosted = state as Hosted;
  const input = given as Input;
  const whole = readCluster("feed", cluster as PartialCluster);
  const mistake = findStateMistake(hosted) ?? findInputMistake(input, whole);
  if (mistake !== null) throw describeMistake("feed", mistake);
  return interpreter.feed(readProtocol("feed", protocol), whole, hosted, input);
}

function findStateMistake(hosted: Hosted): string | null {
  if (Array.isArray(hosted?.waiting) && hosted.held !== undefined) return null;
  return "the state is not what boot or feed has returned\nGive the first element of that result, with all its fields.";
}

/** What a field must be, and the test for that. */
type Rule = readonly [wanted: string, isFine: Field];

const integer: Rule = ["an integer", Number.isSafeInteger];
const listed: Rule = ["one of the processes", processName];
const present: Rule = ["a value", (value) => value !== undefined];
const receiver: Rule = ["the incarnation of the send command, which can be null", nullOr(Number.isSafeInteger)];

const rulesOfInputs: Readonly<Record<Input["type"], Readonly<Record<string, Rule>>>> = {
  written: {},
  arrival: { from: listed, incarnation: integer, to: receiver, message: present },
  meeting: { with: listed, incarnation: integer },
  ring: { timer: present, arming: integer },
  ask: { request: present },
};

/** The interpreter would take most wrong inputs for outdated ones, and ignore them. */
function findInputMistake(input: Input, cluster: Cluster): string | null {
  const types = Object.keys(rulesOfInputs);
  if (!types.includes(input?.type)) {
    return `the input has the type ${JSON.stringify(input?.type)}\nGive one of: ${types.join(", ")}.`;
  }
  for (const [field, [wanted, isFine]] of Object.entries(rulesOfInputs[input.type])) {
    const value: unknown = Reflect.get(input, field);
    if (!isFine(value, cluster))
      return `the input ${input.type} has ${field}: ${JSON.stringify(value)}\nGive ${wanted}.`;
  }
  return null;
}
