/** What processes with agreed voters add to their terms, and how they tell a stranger from a process of their cluster. */

/** The name of a process, and its address if the transport has addresses. */
export type Contact = readonly [name: string, address: string | null];

export interface Introduction {
  /** The identity of the sender's cluster; `null` if it knows none. */
  readonly identity: string | null;
  /** Whether the sender knows no voters. */
  readonly isNew: boolean;
  /** The processes in its options. */
  readonly listed: readonly Contact[];
  /** The voters that its options do not name. */
  readonly unlisted: readonly Contact[];
  /** The token of the program that answered when the sender last called the receiver's name. */
  readonly reached: string | null;
  /** Its option of that name, or 0. */
  readonly firstEpoch: number;
}

export function isIntroduction(value: unknown): value is Introduction {
  const { identity, isNew, listed, unlisted, reached, firstEpoch } = Object(value);
  const areContacts = [listed, unlisted].every((list) => Array.isArray(list) && list.every(isContact));
  const areTexts = [identity, reached].every(isTextOrNull);
  return areContacts && areTexts && typeof isNew === "boolean" && Number.isSafeInteger(firstEpoch);
}

function isContact(value: unknown): boolean {
  return Array.isArray(value) && typeof value[0] === "string" && isTextOrNull(value[1]);
}

function isTextOrNull(value: unknown): boolean {
  return value === null || typeof value === "string";
}

/** One end of a connection. */
export interface End extends Introduction {
  readonly name: string;
  readonly token: string | undefined;
}

export function areFoundedApart(a: Introduction, b: Introduction): boolean {
  return a.identity !== null && b.identity !== null && a.identity !== b.identity;
}

/**
 * Whether a call has reached another installation, as when that has taken over an address. Both ends get the same
 * answer. Two programs that reach each other by their own lists belong together, whatever their files say.
 */
export function areStrangers(caller: End, called: End): boolean {
  if (called.reached === caller.token) return false;
  if (!caller.isNew && !called.isNew) return areFoundedApart(caller, called);
  // A new process has no identity, so the other addresses decide. One machine may have moved, but not all.
  const addresses = new Map(called.listed);
  const shared = caller.listed.filter(([name]) => name !== called.name && addresses.has(name));
  return shared.length > 0 && shared.every(([name, address]) => addresses.get(name) !== address);
}
