/** The run that leads to an exception of a protocol. */
import { addEvidence } from "../../checker/decide/index.ts";
import type { StepError } from "../../checker/index.ts";
import { hanging } from "../../output/text/layout.ts";
import { counted } from "../../output/text/words.ts";
import { type Page, traceLines } from "../../output/trace/lines.ts";
import { scenarioInWords } from "../options/scenario.ts";
import { isShortest } from "../options/strategy.ts";

/** The lines below the error. */
export function exceptionLines({ exploration, code }: StepError, page: Page): readonly string[] {
  const [verdict] = exploration.verdicts;
  const { steps } = verdict!.trace!;
  const isHang = code === "program-silent";
  // The run to a hang has only steps that the program had answered before.
  const length = isShortest(addEvidence(verdict!, exploration)) && !isHang ? "shortest" : "there may be a shorter one";
  const fails = isHang ? "hangs" : "throws";
  const heading =
    steps.length === 0
      ? `It ${fails} when the processes start.`
      : `The last step of this run ${fails} (${counted(steps.length, "step")}, ${length}):`;
  const scenario = scenarioInWords(exploration.scenario).flatMap((part) => hanging("  ", part, page.width));
  return [
    "",
    ...hanging("", heading, page.width),
    ...scenario,
    ...(steps.length === 0 ? [] : ["", ...traceLines(verdict!.trace!, page)]),
  ];
}
