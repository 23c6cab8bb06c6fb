/**
 * Notices if the user's code asks whether two objects are one.
 *
 * The checker gives a function frozen copies, so each object of its input is distinct from all others. In a host, equal
 * objects may be the same one. That only matters if the two look alike.
 *
 * **Example.** `heard.filter((one) => one !== found)` is harmless, since the entries have different senders. But
 * `state.votes === noVotes` is false in the checker, and may be true in a host.
 */
import { compare } from "../operators.ts";
import { currentUses, isSealed, noteObstacle } from "../sealed.ts";
import type { Variables } from "./variables.ts";

/** The operator `===`. */
export function areIdentical(variables: Variables, left: unknown, right: unknown): boolean {
  if (isObject(left) && isObject(right) && left !== right) {
    const constants = [left, right].filter((one) => variables.has(one)).length;
    const stored = [left, right].filter((one) => !variables.has(one) && Object.isFrozen(one)).length;
    if (stored > 0 && stored + constants === 2 && mayBeEqual(left, right)) {
      currentUses().hasComparedObjects = true;
      if (constants > 0)
        noteObstacle("compares a stored object with a constant by identity, which the checker does not follow");
    }
  }
  return compare("===", left, right);
}

function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null && !isSealed(value);
}

/** A sealed number may equal any other. One of the two is plain data, so this ends. */
function mayBeEqual(one: unknown, other: unknown): boolean {
  if (!isObject(one) || !isObject(other)) return one === other || isSealed(one) || isSealed(other);
  const keys = new Set([...Object.keys(one), ...Object.keys(other)]);
  return [...keys].every((key) => mayBeEqual(Reflect.get(one, key), Reflect.get(other, key)));
}
