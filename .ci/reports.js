// Reads the JSON reports of Vitest for `.ci/run`. A report that is missing is left out: its step has failed.
//   node .ci/reports.js slowest REPORT...   prints the slowest files and tests
//   node .ci/reports.js failed REPORT...    prints each test and file that has failed, with the beginning of its error
//   node .ci/reports.js finished REPORT     prints an option `--exclude` for each file that has no further test to run
import { existsSync, readFileSync } from "node:fs";
import { relative } from "node:path";

const [, , command, ...reports] = process.argv;
const files = reports
  .filter((report) => existsSync(report))
  .flatMap((report) => JSON.parse(readFileSync(report, "utf8")).testResults)
  .map(({ name, message, assertionResults }) => ({ file: relative(".", name), message, tests: assertionResults }));

function printSlowest(what, timed) {
  const sums = new Map();
  for (const [name, ms] of timed) sums.set(name, (sums.get(name) ?? 0) + ms);
  console.log(`The slowest ${what}:`);
  for (const [name, ms] of [...sums].sort(([, a], [, b]) => b - a).slice(0, 20))
    console.log(`${(ms / 1000).toFixed(1).padStart(8)} s  ${name.split("\n")[0].slice(0, 160)}`);
}

function printFailure(name, error) {
  console.log(`FAILED  ${name.split("\n")[0].slice(0, 240)}`);
  for (const line of error.split("\n").slice(0, 3)) console.log(`        ${line.slice(0, 240)}`);
}

/** A file that names a tag is never finished: it may define more tests once more servers are installed. */
function isFinished({ file, tests }) {
  const hasPassed = tests.length > 0 && tests.every(({ status }) => status === "passed");
  return hasPassed && !/\btags\b|@module-tag/.test(readFileSync(file, "utf8"));
}

if (command === "slowest") {
  const all = files.flatMap(({ file, tests }) => tests.map((test) => ({ ...test, file, ms: test.duration ?? 0 })));
  printSlowest(
    "files",
    all.map(({ file, ms }) => [file, ms]),
  );
  printSlowest(
    "tests",
    all.map(({ file, fullName, ms }) => [`${file}: ${fullName}`, ms]),
  );
} else if (command === "failed") {
  for (const { file, message, tests } of files) {
    if (message) printFailure(file, message);
    for (const { fullName, status, failureMessages } of tests)
      if (status === "failed") printFailure(`${file}: ${fullName}`, failureMessages.join("\n"));
  }
} else if (command === "finished") {
  for (const { file } of files.filter(isFinished)) console.log(`--exclude=${file}`);
} else throw new Error(`Give "slowest", "failed" or "finished", not ${command}.`);
