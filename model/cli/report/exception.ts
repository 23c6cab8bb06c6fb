/** The run that leads to an exception of a protocol. */
import type { StepError } from "../../checker/index.ts";
import { hanging } from "../../output/text/layout.ts";
import { counted } from "../../output/text/words.ts";
import { type Page, traceLines } from "../../output/trace/lines.ts";
import { scenarioInWords } from "../options/scenario.ts";
import { isShortest } from "../options/strategy.ts";

/** The lines below the error. */
export function exceptionLines({ exploration }: StepError, page: Page): readonly string[] {
  const [verdict] = exploration.verdicts;
  const { steps } = verdict!.trace!;
  const length = isShortest(exploration) ? "shortest" : "there may be a shorter one";
  const heading =
    steps.length === 0
      ? "It throws when the processes start."
      : `The last step of this run throws (${counted(steps.length, "step")}, ${length}):`;
  const scenario = scenarioInWords(exploration.scenario).flatMap((part) => hanging("  ", part, page.width));
  return [
    "",
    ...hanging("", heading, page.width),
    ...scenario,
    ...(steps.length === 0 ? [] : ["", ...traceLines(verdict!.trace!, page)]),
  ];
}
