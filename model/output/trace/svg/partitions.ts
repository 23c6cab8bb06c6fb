/** Draws partitions: a line at the start, a line at the healing, and a coloured background between them. */
import type { CausalTrace } from "../causes.ts";
import { element, text } from "./elements.ts";
import type { Plan } from "./layout.ts";

/** The coloured backgrounds, which are below everything else. */
export function severedOf({ trace }: CausalTrace, plan: Plan): readonly string[] {
  const tints: string[] = [];
  let since: number | null = trace.initial.cut === null ? null : plan.names.bottom;
  const tint = (from: number, to: number): void => {
    tints.push(
      element("rect", { class: "severed", x: plan.left, y: from, width: plan.right - plan.left, height: to - from }),
    );
  };
  for (const { middle, episode: step } of plan.rows) {
    if (step.action.type === "cut") since = middle;
    if (step.action.type === "heal" && since !== null) {
      tint(since, middle);
      since = null;
    }
  }
  if (since !== null) tint(since, plan.end);
  return tints;
}

/** The lines. At the start of a partition, each lane is marked with the side of its process. */
export function partitionsOf(plan: Plan): readonly string[] {
  return plan.rows.flatMap(({ middle, episode: { action } }) => {
    if (action.type === "heal") {
      return [element("path", { class: "cut heal", d: `M${plan.left} ${middle}H${plan.right}` })];
    }
    if (action.type !== "cut") return [];
    const steps = Math.round((plan.right - plan.left) / 8);
    const zigzag = Array.from({ length: steps }, (_, i) => `l8 ${i % 2 === 0 ? -5 : 5}`).join("");
    const sides = action.sides.flatMap((side, i) =>
      side.map((process) =>
        element(
          "text",
          { class: "small strong fault rim", x: plan.laneOf(process) + 12, y: middle + 17 },
          text(`side ${i === 0 ? "A" : "B"}`),
        ),
      ),
    );
    return [element("path", { class: "cut", d: `M${plan.left} ${middle}${zigzag}` }), ...sides];
  });
}
