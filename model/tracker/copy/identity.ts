/**
 * Notices if the code asks whether two objects are one.
 *
 * The checker gives a function frozen copies, so each object of its input is distinct from all others. In a host, equal
 * objects may be the same one. That only matters if the two look alike.
 *
 * **Example.** `heard.filter((one) => one !== found)` is harmless, since the entries have different senders. But
 * `state.votes === noVotes` is false in the checker, and may be true in a host.
 */
import { currentUses, isSealed, noteObstacle } from "../sealed.ts";

const constants = new WeakSet<object>();

/** Takes note of an object that a module has made while it was loaded. */
export function addConstant(object: object): void {
  constants.add(object);
}

export function isConstant(value: unknown): boolean {
  return constants.has(value as object);
}

/** Notes that a value is looked for among some others. */
export function noteIdentity(value: unknown, others: Iterable<unknown>): void {
  if (!isKept(value)) return;
  for (const other of others) {
    if (other === value || !isKept(other)) continue;
    const fixed = [value, other].filter(isConstant).length;
    if (fixed === 2 || !mayBeEqual(value, other)) continue;
    currentUses().hasComparedObjects = true;
    if (fixed === 1)
      noteObstacle("compares a stored object with a constant by identity, which the checker does not follow");
  }
}

/** Whether a value is an object from before the call. */
function isKept(value: unknown): boolean {
  return isObject(value) && (isConstant(value) || Object.isFrozen(value));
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
