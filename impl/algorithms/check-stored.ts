/** Checks the value from which a process restarts. If `init` read nothing from it, the process would forget its votes. */
import type { Protocol } from "../../spec/protocol.ts";
import type { Cluster, Vocabulary } from "../../spec/vocabulary.ts";

/** What a process stores after it has restarted from this value. */
type Restart = (stored: unknown) => unknown;

/**
 * Accepts a value in the form that `durable()` returns, and a value in an older form that `init` reads.
 *
 * @param first - what the process stores at its first start
 * @throws RangeError with the code `stored-state`
 */
export function checkStored<V extends Vocabulary>(
  protocol: Protocol<V>,
  cluster: Cluster<V>,
  first: V["Durable"],
  given: V["Durable"],
): void {
  // A process that stores nothing ignores what it gets.
  if (first === null || first === undefined) return;
  const isSameType = typeof first === typeof given;
  if (isSameType && typeof first !== "object") return;
  const restart: Restart = (stored) => protocol.durable(protocol.init(cluster, stored));
  let detail = "";
  try {
    const result = Object(restart(given));
    const keys = Object.keys(result);
    const isSameForm = isSameType && (keys.length === 0 || keys.some((key) => key in Object(given)));
    const isRead = isSameForm || isConverted(restart, first, given);
    const lost = keys.find((key) => isLost(Object(first)[key], result[key]));
    if (isRead && lost === undefined) return;
    if (isRead) detail = ` From this value, init gets no ${lost}.`;
  } catch (error) {
    // If a changed copy cannot restart at all, this throws its own error.
    protocol.init(cluster, first);
    detail = ` With this value, init throws ${String(error)}`;
  }
  const message = `${protocol.name}: the stored state is not what durable() has returned\n${findRemedy(given)}${detail}`;
  throw Object.assign(new RangeError(message), { code: "stored-state" });
}

/**
 * Whether a field has lost its number, such as a term. The next write would replace the stored one for good. A field that
 * is left out is not lost: a process of Paxos stores other fields once it has learned the decision.
 */
function isLost(atFirstStart: unknown, now: unknown): boolean {
  return typeof atFirstStart === "number" && (now === undefined || Number.isNaN(now));
}

/**
 * Whether `init` turns a value of another form into today's form. A result of that form is not enough, since
 * `stored.term ?? 0` gives one for any value. So the result must also change if the numbers in the value change.
 */
function isConverted(restart: Restart, first: unknown, given: unknown): boolean {
  const result = restart(given);
  const hasFields = Object.entries(Object(first)).every(
    ([key, value]) => value === undefined || Object(result)[key] !== undefined,
  );
  if (typeof result !== typeof first || !hasFields) return false;
  const text = JSON.stringify(given);
  const [same, raised] = [0, 1].map((by) => {
    const changed = JSON.parse(text, (_key, value) => (typeof value === "number" ? value + by : value));
    return JSON.stringify(restart(changed));
  });
  return same !== raised;
}

/** A promise or a text comes from a user's own host. Any other value can also come from an earlier version of a copy. */
function findRemedy(given: unknown): string {
  if (typeof given === "string" || typeof Object(given).then === "function") {
    return "Give that value itself. Await a promise, and read a text with JSON.parse.";
  }
  return "If you have changed durable(), let init also read the old form. Do not delete the state: the process would forget its votes and epochs. If you load the state yourself, take it out of a row first.";
}
