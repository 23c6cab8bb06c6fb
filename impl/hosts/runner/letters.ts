/** The texts between runners: one line of JSON each. */
import { fromJson, toJson } from "../../../spec/values.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";

const format = 1;

/** A message with its address. Without a message it is a greeting, which only describes the sender. */
export interface Letter {
  readonly protocol: string;
  readonly from: ProcessId;
  readonly incarnation: number;
  readonly to: ProcessId;
  /** The latest incarnation of the receiver that the sender knows; `null` if it knows none. */
  readonly toIncarnation: number | null;
  /**
   * The list of the sender, if its protocol needs one order. `"same"` stands for the list and the parameters that the
   * receiver has shown in `toIncarnation`.
   */
  readonly order?: readonly ProcessId[] | "same";
  /** The list in ascending order, if the protocol counts by it but needs no order. */
  readonly members?: readonly ProcessId[];
  /** A checksum for each parameter that must be the same everywhere. The values may be long, or secret. */
  readonly parameters?: Readonly<Record<string, string>>;
  /** The tick of the sender, if its protocol relies on time. */
  readonly tickMs?: number;
  /** The floor of the sender: see `../skips.ts`. */
  readonly floor?: number | null;
  /** The latest epoch that the sender knows, if its protocol has a first process or stores its decision. */
  readonly epoch?: number;
  /** An epoch below which the sender accepts no leader, if the algorithm needs that. */
  readonly highestEpoch?: number;
  readonly message?: unknown;
}

export function formatLetter(letter: Letter): string {
  return JSON.stringify(toJson({ runner: format, ...letter }));
}

/** Returns `null` if no runner has written the text. A `Buffer` counts as its text. */
export function parseLetter(text: unknown): Letter | null {
  try {
    const { runner, ...letter } = fromJson(JSON.parse(String(text))) as Letter & { readonly runner: unknown };
    const hasNames = [letter.protocol, letter.from, letter.to].every(isName);
    const hasReceiver = letter.toIncarnation === null || Number.isSafeInteger(letter.toIncarnation);
    const isAddressed = hasNames && hasReceiver && Number.isSafeInteger(letter.incarnation);
    return runner === format && isAddressed && hasValidTerms(letter) && hasValidEpochs(letter) ? letter : null;
  } catch {
    return null;
  }
}

function hasValidTerms({ order = [], members = [], parameters = {}, tickMs = 1 }: Letter): boolean {
  const hasLists = (order === "same" || isList(order)) && isList(members);
  return hasLists && Object(parameters) === parameters && typeof tickMs === "number";
}

function hasValidEpochs({ floor, epoch = 0, highestEpoch = 0 }: Letter): boolean {
  return [floor ?? 0, epoch, highestEpoch].every(Number.isSafeInteger);
}

function isList(value: unknown): boolean {
  return Array.isArray(value) && value.every(isName);
}

function isName(value: unknown): boolean {
  return typeof value === "string" || typeof value === "number";
}
