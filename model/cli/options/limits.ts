/** The options that limit the memory and the size of an exploration. */
import { InputError, type Limits } from "../../checker/index.ts";
import { leastMemory, memoryTaken } from "../process/memory.ts";
import type { Given } from "./options.ts";

/** The options that stop an exploration early. */
export const limitOptions = {
  "max-states": {
    takes: "number",
    least: 1,
    words: "Stop each search at about N states; 50 million by default",
  },
  "max-cells": {
    takes: "number",
    least: 1,
    words: "Stop at about N states of single processes; 4 million by default",
  },
  memory: {
    takes: "word",
    value: "SIZE",
    words:
      "Stop before using more memory than this, such as 8g or 512m; at most and by default nine tenths of the machine's or container's",
  },
  "max-call": {
    takes: "number",
    value: "SECONDS",
    least: 1,
    words: "End with status 2 if one call of your code takes longer; 10 by default",
  },
} as const;

/**
 * The limits that were given.
 *
 * @throws InputError if a size is invalid or too small
 */
export function limitsFrom(given: Given<typeof limitOptions>): Limits {
  const { "max-states": maxStates, "max-cells": maxCells } = given;
  const most = mostMemory(given);
  return {
    memory: () => memoryTaken(most),
    ...(maxStates === undefined ? {} : { maxStates }),
    ...(maxCells === undefined ? {} : { maxCells }),
  };
}

/** The memory that the program may use, in bytes; undefined if no limit was given. */
export function mostMemory({ memory }: Pick<Given<typeof limitOptions>, "memory">): number | undefined {
  return memory === undefined ? undefined : bytesOf(memory);
}

const units: Readonly<Record<string, number>> = { "": 1, k: 2 ** 10, m: 2 ** 20, g: 2 ** 30, t: 2 ** 40 };

/** Reads a size such as `8g`, `1.5g`, `512m`, `512MiB` or plain bytes. Returns bytes. */
export function bytesOf(text: string): number {
  const [, amount, unit] = /^(\d+(?:\.\d+)?)\s*([kmgt]?)(?:i?b)?$/i.exec(text) ?? [];
  const bytes = amount === undefined ? Number.NaN : Math.floor(Number(amount) * units[unit!.toLowerCase()]!);
  if (Number.isSafeInteger(bytes) && bytes >= leastMemory) return bytes;
  const why = Number.isNaN(bytes)
    ? "is not a size"
    : bytes < leastMemory
      ? "is less than the program itself needs"
      : "is too large";
  throw new InputError(
    "option-memory",
    `check: --memory “${text}” ${why}\nGive a size of at least ${leastMemory / 2 ** 20}m, such as 8g or 512m.`,
  );
}
