import { expect, test } from "vitest";
import { crises } from "../../spec/crisis.ts";
import { plainName } from "../output/text/words.ts";
import { mapOf } from "./map.ts";
import { pinned, pinnedRecoveries } from "./pins.ts";
import { registry } from "./registry.ts";
import { printedCellOf } from "./test/printed-matrix.ts";

const map = mapOf(pinned, pinnedRecoveries);

test.each(Object.keys(registry))("The map has the answers of the matrix in the documentation: %s", (algorithm) => {
  for (const { name } of crises) {
    const printed = printedCellOf(`${algorithm}, ${name}`)?.[0]?.replace(/^two .*/, "two");
    // The matrix does not decide whether old leaders step down if that takes long. The pinned results do.
    if (printed === "fenced ?") continue;
    const { leaders, isWithinBounds } = map[algorithm]![plainName(name)]!;
    expect(`${leaders}${isWithinBounds ? " ≤" : ""}`, name).toBe(printed);
  }
});
