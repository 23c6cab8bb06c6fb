/**
 * Up to version 0.6.0, these switches were off if an object of parameters left them out, in our algorithms and in their
 * copies. Today's traces, logs and links name every switch, so one that lacks a switch is from that time.
 */
import { fillParameters } from "../../../spec/parameters.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import { isPlainObject } from "../../../spec/values.ts";

const switches: readonly string[] = [
  "announce",
  "backOff",
  "emptyEntry",
  "generations",
  "regenerate",
  "rounds",
  "skip",
];

/**
 * Stored parameters as they were meant, with every default filled in.
 *
 * @param used - the parameters that the reducer got, if the file has them beside the given ones
 */
export function readStoredParameters(protocol: Protocol, stored: unknown, used: unknown = stored): unknown {
  if (!isPlainObject(used)) return stored;
  const defaults = Object(fillParameters(protocol, null));
  const off = switches.filter((name) => defaults[name] === true && used[name] === undefined);
  const meant =
    off.length === 0 ? stored : { ...Object(stored), ...Object.fromEntries(off.map((name) => [name, false])) };
  return fillParameters(protocol, meant);
}
