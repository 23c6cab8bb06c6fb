/** The option `--fairness`, and the results of claims over infinite runs in words. */

import { type Claim, livenessKinds } from "../../../spec/claim.ts";
import { type Fairness, fair, type Obligation, unfair } from "../../../spec/fairness.ts";
import { InputError, type LivenessResult, type StaysAfter, type Verdict } from "../../checker/index.ts";
import { completeFairness } from "../../checker/semantics/check-fairness.ts";
import { counted } from "../../output/text/words.ts";
import { cutToOneTurn } from "../../output/trace/fold/one-turn.ts";
import type { Given } from "./options.ts";

/** The option `--fairness`. */
export const fairnessOptions = {
  fairness: {
    takes: "words",
    value: "WHAT",
    words:
      "Replace the fairness of the claims: none, weak or strong, for everything or as name=weak for one of deliveries, timers, starts, processes, time, healing or returns (restarts of crashed processes); or durations=random or durations=none. Repeatable: exceptions come last",
  },
} as const;

const strong: Fairness = {
  ...fair,
  deliveries: "strong",
  timers: "strong",
  starts: "strong",
  time: "strong",
  healing: "strong",
};

const wholes: Readonly<Record<string, Fairness>> = { none: unfair, weak: fair, strong };

/**
 * The fairness assumptions that were given, or none.
 *
 * @throws InputError if a value is unknown, or contradicts an earlier one
 */
export function fairnessFrom({ fairness }: Given<typeof fairnessOptions>): Partial<Fairness> {
  const byName = new Map<string, string>();
  for (const [index, word] of fairness.entries()) {
    const isWhole = Object.hasOwn(wholes, word);
    const [name = ""] = word.split("=");
    // A value for a single name overrides an earlier value for everything.
    const earlier = isWhole ? (index === 0 ? undefined : fairness[0]) : byName.get(name);
    if (earlier !== undefined && earlier !== word) {
      throw new InputError(
        "fairness",
        `check: --fairness “${word}” contradicts --fairness “${earlier}”\nGive the value for everything first, and then each name once.`,
      );
    }
    if (!isWhole) byName.set(name, word);
  }
  return Object.assign({}, ...fairness.map(partFrom));
}

/**
 * The fairness assumptions that were given for those of `claims` that are about infinite runs.
 *
 * @throws InputError as {@link fairnessFrom} does, and if there are no such claims
 */
export function fairnessFor(given: Given<typeof fairnessOptions>, claims: readonly Claim[]): Partial<Fairness> {
  const found = fairnessFrom(given);
  if (given.fairness.length > 0 && !claims.some(({ kind }) => kind !== "recoverable" && isEndless(kind))) {
    throw new InputError(
      "fairness",
      "check: --fairness is about infinite runs, and none of the selected claims is\nSelect such a claim with --claim or --recovers, or leave out --fairness.",
    );
  }
  return found;
}

function isEndless(kind: Claim["kind"]): boolean {
  return livenessKinds.some((endless) => endless === kind);
}

function partFrom(word: string): Partial<Fairness> {
  if (Object.hasOwn(wholes, word)) return wholes[word]!;
  const [name = "", value, ...rest] = word.split("=");
  if (value === undefined || rest.length > 0) {
    throw new InputError(
      "fairness",
      `check: --fairness cannot be “${word}”\nWrite none, weak or strong, or a name with one of these, such as deliveries=weak.`,
    );
  }
  const part = { [name]: value };
  completeFairness(part, "check: --fairness");
  return part;
}

/** The fairness assumptions in words. */
export function fairnessInWords({ durations, ...owed }: Fairness): string {
  const names = Object.entries(owed) as readonly (readonly [string, Obligation])[];
  const of = (obligation: Obligation): string =>
    names
      .filter(([, value]) => value === obligation)
      .map(([name]) => name)
      .join(", ");
  const parts = [
    ...(["weak", "strong"] as const).flatMap((obligation) => {
      return of(obligation) === "" ? [] : [`${obligation} for ${of(obligation)}`];
    }),
    ...(durations === "random" ? ["durations random"] : []),
  ];
  return parts.length === 0 ? "none: a run may stop at any moment" : parts.join("; ");
}

/** How a claim over infinite runs is violated, in words. */
export function breachInWords({ steps = 0, trace }: Pick<Verdict, "steps" | "trace">): string {
  const from = trace?.repeatsFrom;
  if (from === undefined) return `violated: ${after(steps)}it can no longer become true`;
  if (from === steps) return `violated: ${after(steps)}nothing happens any more (a deadlock)`;
  const repeating = cutToOneTurn(trace!).steps.length - from;
  return `violated: a loop of ${counted(repeating, "step")}${from === 0 ? "" : ` after ${counted(from, "step")}`}`;
}

function after(steps: number): string {
  return steps === 0 ? "" : `after ${counted(steps, "step")} `;
}

/** An additional remark on the result of a claim over infinite runs, or an empty text. */
export function remarkOn({ vacuous }: LivenessResult): string {
  switch (vacuous) {
    case null:
      return "";
    case "always good":
      return "it is true in every explored state";
    case "good from the beginning":
      return "it is true from the beginning";
    case "never good":
      return "it is not true in any explored state";
    case "never called for":
      return "its condition is not true in any explored state";
  }
}

/** How soon a claim becomes true for good, in words. */
export function soonInWords({ since, worst, mean }: StaysAfter): string {
  const after = `after the ${since}`;
  if (worst === 0) return `permanently true before a tick passes ${after}`;
  if (worst !== null) {
    const average = mean === null ? "" : `, ${mean.toFixed(1)} on average`;
    return `permanently true at most ${counted(worst, "tick")} ${after}${average}`;
  }
  const average = mean === null ? "" : `${mean.toFixed(1)} ticks `;
  return `permanently true ${average}${after}${mean === null ? "" : " on average"}, without an upper limit`;
}
