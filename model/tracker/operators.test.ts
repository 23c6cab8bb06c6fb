import { expect, test } from "vitest";
import { tolerance } from "./needs.ts";
import { roots } from "./places.ts";
import { formOf, noteUses, problems, seal, Uses } from "./sealed.ts";
import { compileRewritten } from "./test/programs.ts";

/** What an expression and the reading of its result need, with the epochs 4 and 6 as `a` and `b`. */
function findUses(expression: string): Uses {
  const run = compileRewritten(`(function (note, a, b) { return ${expression}; })`);
  const uses = new Uses(tolerance);
  noteUses(uses, () => run([seal(4, roots.state), seal(6, roots.message)]).map(formOf));
  return uses;
}

test.each<readonly [string, special: number, reach: number]>([
  ["a < b", -1, 0],
  ["a + 1 < b + 1", -1, 0],
  ["a + 2 < b", -1, 2],
  ["a < b - 2", -1, 2],
  ["b - a > 2", -1, 2],
  ["b - a > -3.5", -1, 3],
  ["b + 1 - (a + 3) > 1", -1, 3],
  ["1 - (b + 2 - a) > 3", -1, 4],
  ["a + 1 === 3", 2, 0],
  ["a - 1 === 3", 4, 0],
  ["a < 3", 2, 0],
  ["a <= 3", 3, 0],
  ["3 < a", 3, 0],
  ["3 > a", 2, 0],
  ["a >= 2.5", 2, 0],
  ["a == true", 1, 0],
  ["a > null", 0, 0],
  ["a ? 1 : 2", 0, 0],
  ["a >= 0 && a > -1 && a < Infinity && a < Number.MAX_SAFE_INTEGER", -1, 0],
  ["a === null || a == undefined || a === 'a' || a === true", -1, 0],
  ["Math.max(0, a)", -1, 0],
  ["5 - a > 2", 0, 3],
  ["a * 3 + 2 < b * 3", -1, 0],
  ["a * 3 + 7 < b * 3", -1, 2],
  ["(a + 2) * 3 < b * 3", -1, 2],
  ["a * 3 + 1 === 7", 2, 0],
  ["a * 3 + 1 === 60", -1, 0],
  ["(a * 3 + 1) % 3 === 1", -1, 0],
  ["Math.floor((a * 3 + 4) / 3) < b", -1, 1],
  ["Number(a) < +b", -1, 0],
  ["typeof ('term ' + a) === 'string'", -1, 0],
])("%s makes the epochs up to %i special, and has the reach %i", (expression, special, reach) => {
  expect(findUses(expression)).toMatchObject({ special, reach, obstacle: null });
});

test.each<readonly [string, keyof typeof problems]>([
  ["a + b", "size"],
  ["a + 2 ** 52", "size"],
  ["a + 0.5", "size"],
  ["a * -1", "size"],
  ["a * 2 < b", "size"],
  ["a % 3", "size"],
  ["a / 2", "size"],
  ["(a * 2 + 1) / 2 < 3", "size"],
  ["Object(a)", "size"],
  ["new WeakSet().add(a)", "size"],
  ["new WeakMap().set(a, 1)", "size"],
  ["a - b < a", "distance"],
  ["a - b - a", "distance"],
  ["(a - b) % 2", "distance"],
  ["-a", "conversion"],
  ["(a + '').length", "conversion"],
  ["a < '5'", "conversion"],
  ["a.toFixed(0) === '4'", "conversion"],
  ["Object.keys(a)", "conversion"],
  ["Object.prototype.toString.call(a)", "conversion"],
])("%s is an obstacle of %s", (expression, problem) => {
  expect(findUses(expression).obstacle?.problem).toBe(problems[problem]);
});

test.each(["a < b", "a - b"])("%s links the places of both epochs", (expression) => {
  expect(findUses(expression).links).toEqual([[roots.state, roots.message]]);
});
