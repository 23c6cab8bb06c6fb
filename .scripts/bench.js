// `npm run bench -- [NAME] [OPTION...]` runs a benchmark; without a name, that of the checker. Its file names its options.
import { spawn } from "node:child_process";
import { endWith } from "./end-with.js";

const source = (file) => ["--import", "tsx", file];
const withPackages = (folder, file) => [".scripts/with.js", folder, "node", ...source(`${folder}/${file}`)];

/** The arguments of Node for each benchmark. */
const benchmarks = {
  checker: ["dist/model/bench/checker/main.js"],
  shortcuts: source("model/checker/test/mutants/gains.ts"),
  hunt: source("model/bench/hunt/main.ts"),
  scheduler: ["dist/model/bench/scheduler/main.js"],
  packages: withPackages("model/testing/test/packages", "bench.ts"),
  hosts: ["dist/model/bench/hosts/bench.js"],
  stores: withPackages("impl/hosts/test/stores", "bench.ts"),
  failover: withPackages("impl/hosts/test/stores", "bench-failover.ts"),
  spread: withPackages("impl/hosts/test/stores", "bench-spread.ts"),
  planner: source(".ci/releases/planner.ts"),
  release: source(".ci/releases/speed.ts"),
};

const options = process.argv.slice(2);
const name = options.length === 0 || options[0].startsWith("-") ? "checker" : options.shift();
if (!Object.hasOwn(benchmarks, name)) {
  console.error(`There is no benchmark “${name}”. Choose among: ${Object.keys(benchmarks).join(", ")}.`);
  process.exit(2);
}
// With this variable, Node 20 reads certificates before any program starts. That adds 0.2 s to each measured command.
delete process.env.NODE_EXTRA_CA_CERTS;
await import("./prepare.js");
if (process.exitCode) process.exit();
endWith(spawn(process.execPath, [...benchmarks[name], ...options], { stdio: "inherit" }));
