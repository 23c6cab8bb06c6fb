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
   * The list of the sender, if its protocol needs one order. `"same"` stands for the list that the receiver has shown
   * in `toIncarnation`.
   */
  readonly order?: readonly ProcessId[] | "same";
  /** The tick of the sender, if its protocol relies on time. */
  readonly tickMs?: number;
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
    return runner === format && isAddressed && hasValidTerms(letter) ? letter : null;
  } catch {
    return null;
  }
}

function hasValidTerms({ order = [], tickMs = 1 }: Letter): boolean {
  const isOrder = order === "same" || (Array.isArray(order) && order.every(isName));
  return isOrder && typeof tickMs === "number";
}

function isName(value: unknown): boolean {
  return typeof value === "string" || typeof value === "number";
}
