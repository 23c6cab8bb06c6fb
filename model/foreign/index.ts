/**
 * Lets the model checker explore a protocol that is written in another language, such as Go or Python.
 *
 * @module interregnum/foreign
 */
import { basename, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { Protocol, Step } from "../../spec/protocol.ts";
import type { Vocabulary } from "../../spec/vocabulary.ts";
import { type Foreign, panicName } from "../checker/semantics/foreign.ts";
import { canonical, parseCanonical } from "../checker/util/canonical-json.ts";
import { InputError, shown } from "../checker/util/errors.ts";
import type { Answer, Result } from "./answer.ts";
import { type Call, Connection } from "./connection.ts";

/** The options of {@link foreign}. */
export interface ForeignOptions {
  /** The name in reports and traces. By default, the file name of the last word of the command. */
  readonly name?: string;
  /** Where the program runs; the current directory by default. */
  readonly directory?: string | URL;
  /**
   * Whether the program can also begin with a dump that it is given; `false` by default. A model needs this for
   * `symmetry`, `epochs` and `initialStates`, and to validate logs that begin within a boot.
   */
  readonly setsState?: boolean;
  /** The time for one answer, including the start of the program; 10 by default. A test of the dump gets more. */
  readonly timeoutSeconds?: number;
}

/** A protocol whose states are the dumps of a program. */
export interface ForeignProtocol<V extends Vocabulary = Vocabulary> extends Protocol<V> {
  /** Ends the program and forgets its dumps. Otherwise it ends with this process. */
  close(): void;
}

const rules: Readonly<Record<string, readonly [isValid: (value: unknown) => boolean, expected: string]>> = {
  name: [(value) => typeof value === "string" && value !== "", "a string"],
  directory: [(value) => typeof value === "string" || String(value).startsWith("file:"), "a path or a file URL"],
  setsState: [(value) => typeof value === "boolean", "true or false"],
  timeoutSeconds: [(value) => typeof value === "number" && value > 0, "a number above 0"],
};

/**
 * Makes a protocol from a program that answers lines of JSON.
 *
 * @remarks
 * The program starts at the first call of the protocol. If it breaks the rules for its answers, it is ended, and each
 * further call throws an error with a code `program-…`. One program serves all threads. `--resume` asks it every
 * saved question again, and starts over if an answer has changed.
 *
 * A panic ends the check with a run that leads there, and so does a failing exit that happens twice at one question. A
 * hang ends it with `program-silent`; the error has the whole question, which you can give to the program in a debugger.
 * At the end, the program is killed with its process group.
 *
 * @param command - the executable file and its arguments. No shell reads them
 * @throws InputError `program-option`
 */
export function foreign<V extends Vocabulary = Vocabulary>(
  command: readonly string[],
  options: ForeignOptions = {},
): ForeignProtocol<V> {
  checkArguments(command, options);
  const { name = basename(command.at(-1)!) || "program", directory = ".", setsState = false } = options;
  const path = String(directory).startsWith("file:") ? fileURLToPath(String(directory)) : resolve(String(directory));
  const settings = { command: [...command], directory: path, setsState, timeoutSeconds: options.timeoutSeconds ?? 10 };
  let connection: Connection | undefined;
  const protocol: ForeignProtocol<V> & { readonly foreign: Foreign } = {
    ...toProtocol<V>(name, (call) => {
      connection ??= new Connection(settings);
      return connection.call(...call);
    }),
    close() {
      connection?.close();
      connection = undefined;
    },
    foreign: {
      setsState,
      confirm: () => connection?.confirm(),
      recall(unasked) {
        if (connection?.recall() === undefined) return undefined;
        const other = {
          next: canonical(unasked),
          effects: "[]",
          durable: "null",
          leadership: '{"leader":null}',
          timers: "{}",
        };
        return toProtocol(name, (call) => connection?.recall(...call) ?? other);
      },
      follow: (cluster, state, events) =>
        void connection?.call(
          "follow",
          canonical(cluster),
          canonical(state),
          events.map((one) => canonical(one)).join("\n"),
        ),
    },
  };
  return protocol;
}

function toProtocol<V extends Vocabulary>(name: string, answerTo: (call: Call) => Answer): Protocol<V> {
  const ask = (...call: Call): Result => {
    const answer = answerTo(call);
    if ("panic" in answer) throw Object.assign(new Error(answer.panic), { name: panicName });
    return answer;
  };
  const read = <T>(text: string): T => parseCanonical(text) as T;
  return {
    name,
    init: (cluster, durable) =>
      read(ask("boot", canonical(cluster), durable === undefined ? "" : canonical(durable)).next),
    step(cluster, state, event) {
      const { next, effects } = ask("step", canonical(cluster), canonical(state), canonical(event));
      return [read(next), ...read<readonly unknown[]>(effects)] as Step<V>;
    },
    durable: (state) => read(ask("look", "", canonical(state)).durable),
    leadership: (cluster, state) => read(ask("look", canonical(cluster), canonical(state)).leadership),
    timers: (cluster) => read(ask("boot", canonical(cluster), "").timers),
  };
}

function checkArguments(command: unknown, options: unknown): void {
  const refuse = (what: string, remedy: string): never => {
    throw new InputError("program-option", `foreign: ${what}\n${remedy}`);
  };
  const isWord = (word: unknown): boolean => typeof word === "string" && !word.includes("\0");
  if (!Array.isArray(command) || !command[0] || !command.every(isWord))
    refuse(`the command is ${shown(command)}`, 'Give a list of strings, such as ["python3", "election.py"].');
  if (typeof options !== "object" || options === null)
    refuse(`the options are ${shown(options)}`, "Give an object, or leave them out.");
  for (const [name, value] of Object.entries(options as object)) {
    if (!Object.hasOwn(rules, name)) refuse(`there is no option ${name}`, `Use ${Object.keys(rules).join(", ")}.`);
    const [isValid, expected] = rules[name]!;
    if (value !== undefined && !isValid(value)) refuse(`${name} is ${shown(value)}`, `Give ${expected}.`);
  }
}
