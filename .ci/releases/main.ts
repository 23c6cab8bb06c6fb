/**
 * `npm run test:releases [NAME…]`: programs, reducers and processes of the last release meet today's package. The
 * files run in one process, so that the release is built once.
 */
import { describe } from "node:test";

const all = ["manual", "reducers", "memory", "runners", "jobs", "processes", "stores"];
const wanted = process.argv.slice(2);
const unknown = wanted.find((name) => !all.includes(name));
if (unknown !== undefined) throw new Error(`There is no comparison “${unknown}”. Choose among: ${all.join(", ")}.`);

// No test starts before its suite is loaded, so loading never stalls a test with a real clock.
describe("The release", async () => {
  for (const name of wanted.length === 0 ? all : wanted) await import(`./${name}.ts`);
});
