/** The exit status that follows from `judge`, and the words that begin a result. */
import { type Decision, type Judgement, judge } from "../../checker/index.ts";
import type { ExitStatus } from "../process/stage.ts";
import type { Paint } from "../process/terminal.ts";
import type { Advice } from "./summary.ts";

/** The exit status of each outcome. Status 2 is for bad input, and for a protocol that throws. */
export const exitStatuses: Readonly<Record<Judgement["outcome"], ExitStatus>> = { passed: 0, failed: 1, open: 3 };

/** The options of `check` that change its status. */
type Asked = Pick<Advice, "isSmoke" | "mustBeTested" | "narrowedBy">;

/** The judgement of `check`, which also counts a claim outside its premises. */
export function judgeCheck(
  result: Decision,
  { isSmoke = false, mustBeTested = [], narrowedBy }: Asked = {},
): Judgement {
  return judge(result, { countsUnclaimed: true, mustBeTested, needsFaults: narrowedBy !== undefined, isSmoke });
}

/** The exit status of `check`. */
export function statusOf(result: Decision, asked: Asked = {}): ExitStatus {
  return exitStatuses[judgeCheck(result, asked).outcome];
}

const labels = {
  0: ["Passed", "green"],
  1: ["Failed", "red"],
  2: ["Error", "red"],
  3: ["Undecided", "yellow"],
} as const;

/** The words that begin a result, such as `Failed (exit status 1):`. */
export function labelResult(status: ExitStatus, paint: Paint): string {
  const [word, colour] = labels[status];
  return `${paint("bold", paint(colour, word))} (exit status ${status}):`;
}
