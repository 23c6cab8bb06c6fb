/**
 * Reads the options of a host. Programs take options from the environment, or pass their whole
 * configuration, so this accepts all that has a clear meaning. It warns about what it ignores:
 * otherwise a typo such as `tickMS` would go unnoticed.
 */
import { findMeant } from "../../spec/spelling.ts";
import { HostError } from "./error.ts";
import { type WarningOptions, warn } from "./warnings.ts";

/**
 * The type of an option, as in `typeof`. A list, an object or a buffer is an `object`. A `risk` is a boolean that gives
 * up safety, so only a value that clearly means yes turns it on. A `switch` is a boolean that refuses a function or a
 * promise, which would count as `true` whatever it gives.
 */
export type Kind = "string" | "number" | "boolean" | "risk" | "switch" | "function" | "object" | "unknown";

/** The function whose options are read. */
export interface Caller {
  readonly name: string;
  /** Creates the error for a message. */
  fail(message: string): Error;
}

/** Warns that a function ignores something. */
export function warnOfIgnored(name: string, { onWarning }: WarningOptions, what: string): void {
  warn(onWarning, new HostError("option", `${name} ignores ${what}`));
}

/**
 * Returns the known options, each converted to its type. An option that is `undefined` or `null` is
 * left out. Options may also be inherited, as the getters of a class are.
 *
 * @throws the error of `caller` if a value cannot be converted
 */
export function readOptions<Options extends object>(
  given: Options,
  known: Readonly<Record<string, Kind>>,
  caller: Caller,
): Options {
  const fail = (what: string): Error => caller.fail(`${caller.name}: ${what}`);
  const ignore = (what: string): void => warnOfIgnored(caller.name, given, what);
  if (Object(given) !== given) throw fail("there are no options\nGive an object.");
  const names = Object.keys(known);
  const unknown = Object.keys(given).filter((name) => !names.includes(name));
  if (unknown.length > 0) ignore(describeUnknown(unknown, names));

  const options: Record<string, unknown> = {};
  for (const [name, kind] of Object.entries(known)) {
    const value = (given as Readonly<Record<string, unknown>>)[name];
    const converted = convert(value, kind);
    if (kind === "risk" && converted === false && convert(value, "boolean"))
      ignore(`the option ${name}, which is ${shown(value)}. To turn it on, give true.`);
    if (converted !== undefined) options[name] = converted;
    else if (value === undefined || value === null || (value === false && kind === "function")) continue;
    // A configuration may have a key of its own with this name, such as `log: "info"`.
    else if (kind === "function") ignore(`the option ${name}, which is no function.`);
    else if (kind === "switch") throw fail(describeWrongSwitch(name, value));
    else throw fail(`${name} is ${shown(value)}\nGive ${kind === "object" ? "an" : "a"} ${kind}.`);
  }
  return options as Options;
}

/**
 * Reads a value that is assigned to a switch, as the option of that name is read.
 *
 * @throws HostError `option`
 */
export function readSwitch(name: string, value: unknown): boolean {
  const converted = convert(value, "switch");
  if (typeof converted !== "boolean") throw new HostError("option", describeWrongSwitch(name, value));
  return converted;
}

function describeWrongSwitch(name: string, value: unknown): string {
  return `${name} is ${shown(value)}\nGive true or false.`;
}

/** A value as the given type; `undefined` if it has no such meaning. */
function convert(value: unknown, kind: Kind): unknown {
  if (value === undefined) return undefined;
  if (kind === "switch") return Object(value) === value ? undefined : convert(value, "boolean");
  if (kind === "risk")
    return typeof value === "string"
      ? /^(true|t|yes|y|on|enabled?|1)$/i.test(value.trim())
      : value === true || value === 1;
  if (kind === "boolean")
    return typeof value === "string" ? !/^(false|no|off|0|)$/i.test(value.trim()) : Boolean(value);
  if (value === null) return undefined;
  if (kind === "unknown" || typeof value === kind) return value;
  if (kind === "object" && typeof value === "function") return value;
  if (kind === "string" && typeof value === "number") return String(value);
  const isNumeral = typeof value === "string" && value.trim() !== "" && !Number.isNaN(Number(value));
  return kind === "number" && isNumeral ? Number(value) : undefined;
}

/** Names unknown options, but not their values: these may be secrets. */
function describeUnknown(unknown: readonly string[], known: readonly string[]): string {
  const meant = [...new Set(unknown.flatMap((name) => findMeant(name, known) ?? []))];
  const instead = meant.length === 0 ? `The options are ${known.join(", ")}.` : `Did you mean ${meant.join(", ")}?`;
  return `the unknown option${unknown.length === 1 ? "" : "s"} ${unknown.join(", ")}. ${instead}`;
}

function shown(value: unknown): string {
  if (typeof value === "object" || typeof value === "function")
    return Array.isArray(value) ? "a list" : `of type ${typeof value}`;
  return typeof value === "string" ? JSON.stringify(value) : String(value);
}
