// @module-tag random
/** Compares the rewritten script with the plain one on random functions, and tests the invariant of `sealed.ts` on them. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns, tooFew } from "../../../.config/runs.ts";
import { tolerance } from "../needs.ts";
import { Place } from "../places.ts";
import { type Form, noteUses, peek, seal, Uses } from "../sealed.ts";
import { arbitraryProgram, compilePlain, compileRewritten, type Run } from "./programs.ts";

const numRuns = 4 * countRuns(500);
const places = ["a", "b", "c"].map((name) => new Place(name, "data"));
const threeOf = <T>(one: fc.Arbitrary<T>): fc.Arbitrary<T[]> => fc.array(one, { minLength: 3, maxLength: 3 });
const arbitraryEpochs = fc.array(threeOf(fc.nat(9)), { minLength: 4, maxLength: 4 });

const arbitraryPeriod = fc.constantFrom(1, 1, 2, 6);

/** The numbers with these epochs. Each has a remainder of its own. */
function pack(epochs: readonly number[], period: number): readonly number[] {
  return epochs.map((epoch, i) => epoch * period + (i % period));
}

/** One call with sealed numbers: each value that it has noted, with its form if it is sealed. */
function runSealed(run: Run, epochs: readonly number[], period: number) {
  const uses = new Uses(tolerance);
  const sealAll = (): readonly object[] => pack(epochs, period).map((number, i) => seal(number, places[i]!, period));
  const noted = noteUses(uses, () => run(sealAll()).map((value) => ({ value, form: peek(value) })));
  return { uses, noted };
}

test("with plain values, the rewritten function has the same result and the same side effects", () => {
  const value = fc.oneof(
    fc.nat(4),
    fc.constantFrom<unknown>(-1, 0.5, Number.NaN, "", "2", "x", null, undefined, true, 2n),
  );
  const inputs = fc.array(threeOf(value), { minLength: 4, maxLength: 4 });
  const property = fc.property(arbitraryProgram(10), inputs, (program, all) => {
    expect(all.map(compileRewritten(program))).toEqual(all.map(compilePlain(program)));
  });
  fc.assert(property, { numRuns });
});

test("with sealed numbers, it has them too, unless it notes an obstacle", () => {
  const seen = { followed: 0, refused: 0 };
  const property = fc.property(arbitraryProgram(3), arbitraryEpochs, arbitraryPeriod, (program, all, period) => {
    const plain = compilePlain(program);
    const rewritten = compileRewritten(program);
    for (const epochs of all) {
      const { uses, noted } = runSealed(rewritten, epochs, period);
      seen[uses.obstacle === null ? "followed" : "refused"]++;
      if (uses.obstacle === null)
        expect(noted.map(({ value, form }) => form?.value ?? value)).toEqual(plain(pack(epochs, period)));
    }
  });
  fc.assert(property, { numRuns });
  expect(Math.min(seen.followed, seen.refused), tooFew()).toBeGreaterThan(numRuns / 4);
});

const tried = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 13, 57, 58, 1000];
const allTriples = tried.flatMap((a) => tried.flatMap((b) => tried.map((c) => [a, b, c])));

/** Whether other epochs keep the special ones, and the differences up to the reach. A special 0 counts as an epoch. */
function areAlike(epochs: readonly number[], others: readonly number[], { special, reach }: Uses): boolean {
  const clamp = (difference: number): number => Math.max(-reach - 1, Math.min(reach + 1, difference));
  return epochs.every(
    (epoch, i) =>
      Math.min(epoch, special + 1) === Math.min(others[i]!, special + 1) &&
      (special < 0 || clamp(epoch) === clamp(others[i]!)) &&
      clamp(epoch - epochs.at(i - 1)!) === clamp(others[i]! - others.at(i - 1)!),
  );
}

/** Whether other epochs pass the same tests. */
function passSameTests(_: readonly number[], others: readonly number[], { tests }: Uses): boolean {
  return tests.every(({ plus, minus, most, isTrue }) => subtract(others, plus, minus) <= most === isTrue);
}

function subtract(epochs: readonly number[], plus: number, minus: number): number {
  return (epochs[plus - 1] ?? 0) - (epochs[minus - 1] ?? 0);
}

/** Whether a plain value is the one that a noted value stands for with other epochs. An opaque one may be any of its type. */
function standsFor(value: unknown, form: Form | undefined, others: readonly number[], plain: unknown): boolean {
  if (form === undefined) return Object.is(plain, value) || plain === value;
  if (typeof form.value === "string") return typeof plain === "string" && plain !== "";
  if (form.problem !== undefined) return typeof plain === "number";
  return Math.abs((plain as number) - form.period * subtract(others, form.plus, form.minus) - form.offset) < 1e-9;
}

test.each([
  ["are alike", areAlike],
  ["pass the same tests", passSameTests],
])("without an obstacle, the plain function takes the same path for all epochs that %s", (_, isCovered) => {
  let compared = 0;
  const property = fc.property(arbitraryProgram(1), arbitraryEpochs, arbitraryPeriod, (program, all, period) => {
    const plain = compilePlain(program);
    const rewritten = compileRewritten(program);
    for (const epochs of all) {
      const { uses, noted } = runSealed(rewritten, epochs, period);
      if (uses.obstacle !== null) continue;
      const covered = allTriples.filter((others) => isCovered(epochs, others, uses));
      compared += covered.length - 1;
      const differing = covered.find((others) => {
        const found = plain(pack(others, period));
        return (
          found.length !== noted.length || noted.some(({ value, form }, i) => !standsFor(value, form, others, found[i]))
        );
      });
      expect(differing, `with ${epochs}, special is ${uses.special} and reach is ${uses.reach}`).toBeUndefined();
    }
  });
  fc.assert(property, { numRuns });
  expect(compared, tooFew()).toBeGreaterThan(100 * numRuns);
});
