import { expect, test } from "vitest";
import { pinOf } from "../../../catalogue/entry.ts";
import { pinned } from "../../../catalogue/pins.ts";
import { plainly, type Terminal } from "../../process/terminal.ts";
import { entriesOfTheMatrix, gathered } from "./matrix-runs.ts";

/** A terminal with this number of processors. The work is interrupted as soon as `isEnough` returns true. */
function terminalWith(processors: number, told: string[], isEnough: () => boolean): Terminal {
  return {
    out: () => {},
    err: () => {},
    isTerminal: true,
    width: 100,
    paint: plainly,
    paintError: plainly,
    progress: (line) => void (line === null || told.push(line)),
    directory: ".",
    processors,
    interruptible: (work) => {
      return work({
        get aborted() {
          return isEnough();
        },
      });
    },
  };
}

test.each([1, 2])(
  "with %i at a time, the results match the recorded ones, in the order of the matrix",
  { tags: "long" },
  async (processors) => {
    const told: string[] = [];
    const isEnough = (): boolean => told.some((line) => Number.parseInt(line, 10) >= 12);
    const found = await gathered({ safety: true, recovery: true }, terminalWith(processors, told, isEnough));
    expect(found.length).toBeGreaterThanOrEqual(12);
    expect(found.map(({ entry }) => entry.id)).toEqual(entriesOfTheMatrix.slice(0, found.length).map(({ id }) => id));
    const whole = found.filter(({ answer: { safety, recovery } }) => {
      return safety?.exploration.stopped === null && recovery?.exploration.stopped === null;
    });
    expect(whole.length).toBeGreaterThanOrEqual(found.length - processors);
    for (const { entry, answer } of whole) expect(pinOf(answer.safety!.exploration)).toEqual(pinned[entry.id]);
  },
);

test("with two at a time, an interruption before the start gives no results", async () => {
  expect(
    await gathered(
      { safety: true, recovery: false },
      terminalWith(2, [], () => true),
    ),
  ).toEqual([]);
});
