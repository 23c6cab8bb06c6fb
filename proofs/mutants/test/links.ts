/**
 * Measures the links of the proofs: if the checker finds that a mutant of a reducer violates a proved claim, the
 * comparison from generated states must fail. `npm run mutants:proofs -- 5 raft synod` tries every fifth of
 * Stryker's mutants of two algorithms. The algorithms take turns, and the counts so far are printed as it goes.
 *
 * A whole run takes about an hour. Of 2,908 mutants, 1,022 throw or hang. The checker gets 30,000 states of three
 * processes and 30 aimed walks to refute a claim. docs/reference/checker/proofs.md has the result.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { build } from "esbuild";
import { finish } from "../../../model/checker/explore/explore.ts";
import { calmScenario, explore, type Scenario } from "../../../model/checker/index.ts";
import { refuteBeyondBounds } from "../../../model/checker/test/support/refute.ts";
import { packageRoot } from "../../../model/package-root.ts";
import { type Effort, efforts, generateRuns } from "../../../model/prover/comparison/generate.ts";
import { compareGenerated } from "../../../model/prover/comparison/local.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import { isProvedUnder, type Proof, proofs, proofsAbout } from "../../inductive/index.ts";
import { subjects } from "../subjects.ts";

type Position = { readonly line: number; readonly column: number };
type Mutant = { readonly location: Readonly<Record<"start" | "end", Position>>; readonly replacement: string };

/** The limits of each search, and of the walks on each network. */
const [maxStates, walks] = [30_000, 30];
const bounds: Readonly<Record<string, number>> = { term: 2, epoch: 2, ballot: 4, generation: 5, log: 2 };

/** It is in the packages of the folder above, which `npm run mutants:proofs` installs. */
const tool = join(packageRoot(), "proofs/mutants/package.json");
const { Instrumenter } = await import(createRequire(tool).resolve("@stryker-mutator/instrumenter"));

async function listMutants(file: string): Promise<readonly { file: string; text: string; label: string }[]> {
  const content = readFileSync(join(packageRoot(), file), "utf8");
  const silent = new Proxy({}, { get: () => () => false });
  const options = { plugins: null, excludedMutations: [], ignorers: [] };
  const { mutants } = await new Instrumenter(silent).instrument([{ name: file, content, mutate: true }], options);
  const offsetOf = ({ line, column }: Position): number =>
    content.split("\n", line).reduce((sum, one) => sum + one.length + 1, column);
  return (mutants as readonly Mutant[]).map(({ location: { start, end }, replacement }) => {
    const [from, to] = [offsetOf(start), offsetOf(end)];
    const isBlock = replacement === "{}" || replacement.startsWith("case ");
    return {
      file,
      text: content.slice(0, from) + (isBlock ? replacement : `(${replacement})`) + content.slice(to),
      label: `${file}:${start.line + 1}: ${content.slice(from, to).split("\n")[0]} → ${replacement.split("\n")[0]}`,
    };
  });
}

/** The protocol of an algorithm, with another text for one file. */
async function compileProtocol(algorithm: string, file: string, contents: string): Promise<Protocol> {
  const { outputFiles } = await build({
    entryPoints: [join(packageRoot(), "impl/algorithms", algorithm, "index.ts")],
    bundle: true,
    write: false,
    format: "cjs",
    logLevel: "silent",
    plugins: [
      {
        name: "mutant",
        setup: ({ onLoad }) =>
          onLoad({ filter: /\.ts$/ }, ({ path }) =>
            path === join(packageRoot(), file) ? { contents, loader: "ts" } : null,
          ),
      },
    ],
  });
  const { made } = await import(
    `data:text/javascript,${encodeURIComponent(`const module = {};${outputFiles[0]!.text};export const made = module.exports`)}`
  );
  return Object.values(made as Record<string, Protocol>).find((one) => one?.name === algorithm && "step" in one)!;
}

/**
 * Looks for a violation among three processes under the premises of the proof: by a search without faults, by one
 * with a crash and a request, and by aimed walks without bounds.
 */
function violatesClaim({ link }: Proof, algorithm: string, protocol: Protocol): boolean {
  const { symmetry: _, epochs: __, ...rest } = link.model;
  const model = { ...rest, protocol };
  const claims = link.specification.invariants.flatMap(({ proves }) => proves ?? []);
  const usual: Scenario = {
    ...calmScenario,
    nodes: 3,
    ...(link.network ?? { network: "duplicating", timing: "asynchronous" }),
    bounds: Object.fromEntries(Object.keys(model.bounds ?? {}).map((name) => [name, bounds[name]!])),
  };
  const losses = link.network !== undefined && isProvedUnder(algorithm, claims[0]!, ["loss"]) ? 1 : 0;
  const requests = model.requests === undefined ? 0 : 1;
  const isViolated = (scenario: Scenario): boolean =>
    explore(model, scenario, { claims, maxStates }).verdicts.some(
      ({ claim, verdict }) => claims.includes(claim) && verdict === "violated",
    );
  if ([usual, { ...usual, crashes: 1, restarts: 1, requests, losses }].some(isViolated)) return true;
  const faults = { crashes: 2, restarts: 2, requests: 2 * requests, losses: 6 * losses };
  return (
    finish(refuteBeyondBounds(model, { ...usual, ...faults }, { claims, walks, steps: 100, raisesBounds: false }))
      .length > 0
  );
}

function judge(algorithm: string, protocol: Protocol): "harmless" | "caught" | "missed" {
  const all = proofsAbout(algorithm);
  if (!all.some((proof) => violatesClaim(proof, algorithm, protocol))) return "harmless";
  const isCaught = (effort: Effort): boolean =>
    all.some((proof) => {
      const link = { ...proof.link, model: { ...proof.link.model, protocol } };
      return compareGenerated(link, generateRuns(link, effort)).difference !== undefined;
    });
  return isCaught(efforts.short) || isCaught(efforts.whole) ? "caught" : "missed";
}

const [every = "1", ...wanted] = process.argv.slice(2);
const algorithms = wanted.length > 0 ? wanted : Object.keys(subjects).filter((name) => name in proofs);
const all = await Promise.all(
  algorithms.map(async (algorithm) => {
    if (judge(algorithm, proofs[algorithm]!.link.model.protocol) !== "harmless")
      throw new Error(`${algorithm} itself violates a claim in these searches. Keep them within the premises.`);
    const lease = ["lease", "grantor", "candidate", "leader"].map((name) => `impl/algorithms/lease/${name}.ts`);
    const files = algorithm === "lease" ? lease : subjects[algorithm as keyof typeof subjects];
    const mutants = (await Promise.all(files.map(listMutants))).flat().filter((_, i) => i % Number(every) === 0);
    return { algorithm, mutants, counts: { harmless: 0, caught: 0, missed: 0, broken: 0 } };
  }),
);
// Each round is an even sample, so a measure that is stopped still says something.
const rounds = 16;
for (let round = 0; round < rounds; round++) {
  console.log(`Round ${round + 1} of ${rounds}`);
  for (const { algorithm, mutants, counts } of all) {
    for (const { file, text, label } of mutants.filter((_, i) => i % rounds === round)) {
      // A mutant that throws in the checker, or never returns, violates no claim there.
      const outcome: keyof typeof counts = await compileProtocol(algorithm, file, text)
        .then((protocol) => runInNewContext("run()", { run: () => judge(algorithm, protocol) }, { timeout: 240_000 }))
        .catch(() => "broken");
      counts[outcome]++;
      if (outcome === "missed") console.log(`missed: ${label}`);
    }
    const { harmless, caught, missed, broken } = counts;
    console.log(
      `${algorithm}: ${harmless + caught + missed + broken} of ${mutants.length} mutants were tried. ${caught + missed} violate a proved claim, and ${caught} of them leave the proof. ${broken} throw or hang.`,
    );
    if (missed > 0) process.exitCode = 1;
  }
}
