import { expect, test } from "vitest";
import { Reigns } from "./processes/reigns.ts";

const complaintsAbout = (...sights: readonly (readonly [process: number, epoch: number, at: number])[]): unknown => {
  const reigns = new Reigns();
  for (const [process, epoch, at] of sights) reigns.see(process, { epoch, before: at, after: at + 1 });
  return reigns.complaints();
};

test("One leader after the other is correct, in whatever order the reports arrive", () => {
  expect(complaintsAbout([2, 5, 30], [1, 3, 10], [1, 3, 20], [2, 5, 40])).toEqual([]);
});

test("Two leaders of one epoch are detected", () => {
  expect(complaintsAbout([1, 3, 10], [2, 3, 20])).toEqual(["processes 1 and 2 both led epoch 3"]);
});

test("A leader that overlaps with the next one is detected, and so is a lower epoch", () => {
  expect(complaintsAbout([1, 3, 10], [2, 4, 20], [1, 3, 30])).toEqual([
    "epoch 3 was still led 9.0 ms after epoch 4 had begun",
  ]);
  expect(complaintsAbout([1, 4, 10], [2, 3, 20])).toEqual(["epoch 3 was still led 9.0 ms after epoch 4 had begun"]);
});
