/** What processes with agreed voters add to their terms. */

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
  /** Its option of that name, or 0. Processes of the last release refuse an introduction without it. */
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

/** Whether two lists differ in the addresses of all processes that they share, apart from the one that was called. */
export function haveOtherAddresses(a: readonly Contact[], b: readonly Contact[], called: string): boolean {
  const addresses = new Map(a);
  const shared = b.filter(([name]) => name !== called && addresses.has(name));
  return shared.length > 0 && shared.every(([name, address]) => addresses.get(name) !== address);
}

/** The parameters that all processes must share. The others only say what each process wishes. */
export function pickSharedParameters(parameters: unknown): object {
  const { priority: _priority, learners: _learners, witnesses: _witnesses, ...shared } = Object(parameters);
  return shared;
}
