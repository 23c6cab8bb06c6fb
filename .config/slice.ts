/**
 * With INTERREGNUM_SLICE=2/5, only the second of every five tests in a file runs. The full run divides its longest
 * files in this way, since Vitest's `--shard` divides only between files.
 */
import { beforeEach } from "vitest";

const given = process.env["INTERREGNUM_SLICE"];
if (given !== undefined) {
  const [, slice = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(given)?.map(Number) ?? [];
  if (slice < 1 || slice > count) throw new Error(`INTERREGNUM_SLICE is "${given}". Give a slice such as 2/5.`);
  let tests = 0;
  beforeEach(({ skip }) => {
    const sliceOfTest = (tests % count) + 1;
    tests += 1;
    skip(sliceOfTest !== slice, "it is in another slice");
  });
}
