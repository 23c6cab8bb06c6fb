/**
 * Reads the options of a host. Programs take options from the environment, so this accepts all that has a clear
 * meaning. It refuses the rest: to ignore a typo such as `catchup` would silently change what the program does.
 */
import { findMeant } from "../../spec/spelling.ts";
import { HostError } from "./error.ts";

/** The type of an option, as in `typeof`. A list, an object or a buffer is an `object`. */
export type Kind = "string" | "number" | "boolean" | "function" | "object" | "unknown";

/** The function whose options are read. */
export interface Caller {
  readonly name: string;
  /** Creates the error for a message. */
  fail(message: string): Error;
}

/** A longer text is no mistyped number or boolean, and may be a secret in the wrong place. */
const mostShown = 12;

/**
 * Returns the options, each converted to its type. An option that is `undefined` or `null` is left out, except that
 * `null` turns a boolean off. Options may also be inherited, as the getters of a class are.
 *
 * @throws the error of `caller` if an option is unknown, or if its value cannot be converted
 */
export function readOptions<Options extends object>(
  given: Options,
  known: Readonly<Record<string, Kind>>,
  caller: Caller,
): Options {
  const fail = (what: string): Error => caller.fail(`${caller.name}: ${what}`);
  if (Object(given) !== given) throw fail("there are no options\nGive an object.");
  const names = Object.keys(known);
  const unknown = Object.keys(given).find((name) => !names.includes(name));
  if (unknown !== undefined) throw fail(describeUnknown("option", unknown, names));

  const options: Record<string, unknown> = {};
  for (const [name, kind] of Object.entries(known)) {
    const value = (given as Readonly<Record<string, unknown>>)[name];
    const converted = convert(value, kind);
    // `onError: isVerbose && print` gives `false`.
    const isLeftOut = value === undefined || value === null || (value === false && kind === "function");
    if (converted !== undefined) options[name] = converted;
    else if (!isLeftOut) throw fail(describeWrongValue(name, value, kind));
  }
  return options as Options;
}

/**
 * Reads a value that is assigned to a switch, as the option of that name is read.
 *
 * @throws HostError `option`
 */
export function readSwitch(name: string, value: unknown): boolean {
  const converted = toBoolean(value);
  if (converted === undefined) throw new HostError("option", describeWrongValue(name, value, "boolean"));
  return converted;
}

/** Says that a name is unknown, and which one was probably meant. */
export function describeUnknown(what: "option" | "event", name: string, known: readonly string[]): string {
  const meant = findMeant(name, known);
  const remedy = meant === undefined ? `The ${what}s are ${known.join(", ")}.` : `Did you mean ${meant}?`;
  return `there is no ${what} ${name}\n${remedy}`;
}

/** A value as the given type; `undefined` if it has no such meaning. */
function convert(value: unknown, kind: Kind): unknown {
  if (kind === "boolean") return toBoolean(value);
  if (value === null) return undefined;
  if (kind === "unknown" || typeof value === kind) return value;
  if (kind === "object" && typeof value === "function") return value;
  if (kind === "string" && typeof value === "number") return String(value);
  const isNumeral = typeof value === "string" && value.trim() !== "" && !Number.isNaN(Number(value));
  return kind === "number" && isNumeral ? Number(value) : undefined;
}

/** A promise, a function, an unknown word and the -1 of `indexOf` are all truthy, but none of them means yes. */
function toBoolean(value: unknown): boolean | undefined {
  if (typeof value === "boolean") return value;
  if (value === null) return false;
  if (typeof value === "number") return value >= 0 ? value > 0 : undefined;
  if (typeof value !== "string") return undefined;
  if (/^(true|t|yes|y|on|enabled?|1)$/i.test(value.trim())) return true;
  return /^(false|f|no|n|off|disabled?|0|)$/i.test(value.trim()) ? false : undefined;
}

function describeWrongValue(name: string, value: unknown, kind: Kind): string {
  if (kind === "boolean") return `${name} is ${show(value)}\nGive true or false.`;
  if (kind === "number") return `${name} is ${show(value)}\nGive a number.`;
  // A text in place of an object is often a secret: a URL with a password, a key or a token.
  const shown = typeof value === "string" ? "a text" : show(value);
  return `${name} is ${shown}\nGive ${kind === "object" ? "an" : "a"} ${kind}.`;
}

function show(value: unknown): string {
  if (typeof value === "string") return value.length <= mostShown ? JSON.stringify(value) : "a long text";
  if (Array.isArray(value)) return "a list";
  return Object(value) === value ? `of type ${typeof value}` : String(value);
}
