/**
 * `npm run test:releases [NAME…]`: programs, reducers and processes of the released commits meet today's package. The
 * files run in one process, so that the releases are built once.
 */
import { describe } from "node:test";

const all = ["programs", "manuals", "reducers", "memory", "runners", "jobs", "operations", "processes", "stores"];
const wanted = process.argv.slice(2);
const unknown = wanted.find((name) => !all.includes(name));
if (unknown !== undefined) throw new Error(`There is no comparison “${unknown}”. Choose among: ${all.join(", ")}.`);

// No test starts before its suite is loaded, so loading never stalls a test with a real clock.
describe("The releases", async () => {
  for (const name of wanted.length === 0 ? all : wanted) await import(`./${name}.ts`);
});
