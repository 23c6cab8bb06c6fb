/** Compares a zone with the list of its points. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { countRuns } from "../../../.config/runs.ts";
import { fixTerm, type Term, Zone } from "./zone.ts";

/** The values of all variables. The first one is always 0. */
type Point = readonly number[];

/** `plus - minus <= most` is true, or false. */
interface Bound {
  readonly plus: Term;
  readonly minus: Term;
  readonly most: number;
  readonly isTrue: boolean;
}

/** No bound asks for a difference above 4. So if three variables have a solution, they have one up to 12. */
const values = Array.from({ length: 13 }, (_, value) => value);
const allPoints: readonly Point[] = values.flatMap((a) => values.flatMap((b) => values.map((c) => [0, a, b, c])));

function arbitraryBounds(variables: number): fc.Arbitrary<readonly Bound[]> {
  const term = fc.record({ variable: fc.nat(variables), offset: fc.nat(1) });
  const bound = fc.record({ plus: term, minus: term, most: fc.integer({ min: -2, max: 2 }), isTrue: fc.boolean() });
  return fc.array(bound, { maxLength: 6 });
}

function isKept(point: Point, { plus, minus, most, isTrue }: Bound): boolean {
  const read = ({ variable, offset }: Term): number => point[variable]! + offset;
  return read(plus) - read(minus) <= most === isTrue;
}

test("a zone is empty only if it has no point, and its sample is its least point", () => {
  const property = fc.property(arbitraryBounds(1), arbitraryBounds(3), (early, late) => {
    let zone = Zone.origin;
    let points = allPoints;
    for (const [added, bounds] of [
      [1, early],
      [2, late],
    ] as const) {
      zone = zone.extend(added);
      for (const bound of bounds) {
        const part = zone[bound.isTrue ? "narrow" : "exceed"](bound.plus, bound.minus, bound.most);
        const left = points.filter((point) => isKept(point, bound));
        expect(part === null).toBe(left.length === 0);
        if (part === null) continue;
        zone = part;
        points = left;
        const least = points[0]!.slice(0, zone.size);
        expect(least.map((_, variable) => zone.sample({ variable, offset: 1 }) - 1)).toEqual(least);
      }
    }
  });
  fc.assert(property, { numRuns: countRuns(500) });
});

test("two bounds give a third one", () => {
  const a: Term = { variable: 1, offset: 0 };
  const b: Term = { variable: 2, offset: 0 };
  const c: Term = { variable: 3, offset: 0 };
  const zone = Zone.origin.extend(3).narrow(a, b, -1)!.narrow(b, c, 0)!;
  expect(zone.narrow(c, a, 0)).toBeNull();
  expect(zone.narrow(a, c, -1)).toBe(zone);
  expect(zone.exceed(a, fixTerm(40), 0)!.sample(c)).toBe(42);
});
