/** `interregnum prove`: proves invariants for any number of processes, and compares the reducers with the proofs. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { type Proof, proofs, proofsAbout } from "../../../proofs/inductive/index.ts";
import type { Specification } from "../../../spec/proof/specification.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { catalogue } from "../../catalogue/index.ts";
import { checkPremises, sampleClaims } from "../../catalogue/proved.ts";
import { InputError } from "../../checker/index.ts";
import { said } from "../../checker/util/errors.ts";
import { wrapped } from "../../output/text/layout.ts";
import { counted, insteadOf, plainName } from "../../output/text/words.ts";
import { compareAll } from "../../prover/comparison/check.ts";
import { findGaps } from "../../prover/comparison/gaps.ts";
import { efforts, type GeneratedRun, generateRuns } from "../../prover/comparison/generate.ts";
import { compareGenerated } from "../../prover/comparison/local.ts";
import { clusterOf, successfulRun } from "../../prover/finite/cluster.ts";
import { type Counterexample, smallestCounterexample } from "../../prover/finite/smallest.ts";
import { type Decided, deciding } from "../../prover/prove.ts";
import { type Condition, conditionsFor, scriptOf } from "../../prover/solver/conditions.ts";
import { installedSolver, solverNames } from "../../prover/solver/installed.ts";
import { type Solver, usualSeconds } from "../../prover/solver/solver.ts";
import { partsOf } from "../../prover/weakened.ts";
import { isPath } from "../load/load.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { parsed } from "../options/options.ts";
import { loadProof } from "../options/own-proof.ts";
import { type BranchCounter, openBranchCounter } from "../process/branches.ts";
import { type ExitStatus, enter } from "../process/stage.ts";
import type { Terminal } from "../process/terminal.ts";
import { hasFailed, type Linked } from "../report/link.ts";
import { judgeProof, type Proved, proofAsJson, proofLine, proofText, wholeProofText } from "../report/proof.ts";

const options = {
  without: {
    takes: "word",
    value: "PART",
    words: "Leave out an invariant, or a part of an action such as “vote: condition 2”, to see what breaks",
  },
  smt: {
    takes: "word",
    value: "DIR",
    words: "Only write the conditions, as SMT-LIB files",
  },
  solver: {
    takes: "choice",
    choices: solverNames,
    words: "The solver; by default the first of these that is installed",
  },
  json: { takes: "flag", words: "Print the result as JSON" },
  ...helpOption,
} as const;

/** The time limit for one call of a user's reducer. */
const secondsOfACall = 10;

const footer =
  "A proof covers any number of processes, under its premises. The reducer is tested against it. For details: interregnum prove NAME";

/** The command `prove`. */
export const prove: Command = {
  name: "prove",
  summary: "Prove invariants for any number of processes",
  usage: "prove [proof | file] [options]",
  takesAlgorithm: true,
  description: [
    "A solver shows that each invariant is true at the start, and that each action preserves it, for any number of processes. The reducer is then compared with its proof on clusters of 1 to 9 processes, and the checker tests the premises and the proved claims.",
    "With a name, it also prints the proof, compares more thoroughly, and names the branches of the reducer that were not taken.",
    `A file must export a protocol, as for check, and \`proof\`: see interregnum/proof. A condition that the solver has not decided after ${usualSeconds} seconds ends the proof.`,
    "If a condition fails, you see the smallest state that breaks it. If that state is unreachable, add an invariant that excludes it.",
    "Exit status: 0 everything is proved, 1 a condition, a premise or the comparison fails, 2 bad input, 3 not finished.",
  ],
  options: [["Options", options]],
  examples: [
    ["interregnum prove", "Check every proof."],
    ["interregnum prove raft", "Check one proof, with all details."],
    ["interregnum prove ./my-protocol.ts", "Check your own proof, and compare your reducer with it."],
    ['interregnum prove raft --without "vote: condition 2"', "See what breaks if a process votes twice."],
    ["interregnum prove raft --smt conditions", "Write the conditions for another solver, which must answer unsat."],
  ],
  run,
};

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given, positionals } = parsed("prove", options, 1, args);
  const [name] = positionals;
  const isWhole = name !== undefined && given.without === undefined && given.smt === undefined;
  const counter = isWhole ? await openBranchCounter() : null;
  try {
    return await proveAll(name, given, counter, context);
  } finally {
    counter?.close();
  }
}

/** @param counter - `null` unless a proof is checked with all details */
async function proveAll(
  name: string | undefined,
  given: ReturnType<typeof parsed<typeof options>>["given"],
  counter: BranchCounter | null,
  context: Context,
): Promise<ExitStatus> {
  const { terminal } = context;
  const isOwn = name !== undefined && isPath(name);
  const chosen = isOwn
    ? [await loadProof(name, terminal.directory)]
    : name === undefined
      ? Object.values(proofs)
      : proofsNamed(name, given.without !== undefined, context);
  if (given.without !== undefined && name === undefined) {
    throw new InputError(
      "proof-missing",
      "prove: --without needs the name of a proof\nFor example: interregnum prove raft --without …",
    );
  }
  const parts = chosen.map(({ link }) => partOf(link.specification, given.without));
  if (given.smt !== undefined) {
    const files = written(parts, resolve(terminal.directory, given.smt), given.smt);
    const count = counted(files.length, "file");
    terminal.out(
      given.json
        ? JSON.stringify({ files }, null, 2)
        : `${given.smt} contains ${count}, one for each condition. The solver must answer unsat to each.`,
    );
    return 0;
  }
  enter("exploring");
  const solver = await installedSolver(given.solver);
  try {
    return await terminal.interruptible(
      async (signal) => {
        const all: Proved[] = [];
        for (const [i, proof] of chosen.entries()) {
          const decided = await proving(parts[i]!, proof, solver, terminal, signal);
          if (decided === null) return 3;
          const linked = given.without === undefined ? compareReducer(proof, counter) : null;
          const checked =
            linked === null || hasFailed(linked) ? [] : [...checkPremises(proof, catalogue), ...sampleClaims(proof)];
          const proved = { ...decided, linked, premises: proof.premises, checked };
          all.push(proved);
          if (given.json) continue;
          if (name === undefined) terminal.out(proofLine(proved, terminal));
          else terminal.out((i === 0 ? "" : "\n") + (counter === null ? proofText : wholeProofText)(proved, terminal));
        }
        if (name === undefined && !given.json) terminal.out(["", ...wrapped(footer, terminal.width)].join("\n"));
        if (given.json) terminal.out(JSON.stringify({ solver: solver.name, proofs: all.map(proofAsJson) }, null, 2));
        return statusOf(all);
      },
      isOwn ? secondsOfACall : undefined,
    );
  } finally {
    await solver.close();
  }
}

/** Decides every condition; `null` after a Ctrl-C. */
async function proving(
  specification: Specification,
  { success }: Proof,
  solver: Solver,
  { progress }: Terminal,
  signal: { readonly aborted: boolean },
): Promise<Omit<Proved, "linked" | "premises" | "checked"> | null> {
  const decided: Decided[] = [];
  const counterexamples = new Map<Decided, Counterexample | null>();
  const all = conditionsFor(specification).length;
  try {
    for await (const one of deciding(specification, solver)) {
      if (signal.aborted) return null;
      decided.push(one);
      progress?.(`${specification.name}: ${decided.length} of ${counted(all, "condition")}`);
      if (one.outcome !== "violated") continue;
      counterexamples.set(one, await smallestCounterexample(specification, one.condition, solver));
    }
  } finally {
    progress?.(null);
  }
  const universe = clusterOf(specification, 3, success);
  return {
    specification,
    decided,
    counterexamples,
    success: { universe, run: successfulRun(universe) },
  };
}

/** Compares a reducer with its proof: briefly without a counter of branches, and else in full. */
function compareReducer({ link, explored }: Proof, counter: BranchCounter | null): Linked {
  const withGaps = (linked: Omit<Linked, "gaps">): Linked => {
    const results = linked.explored.map(({ result }) => result);
    return { ...linked, gaps: findGaps(link.specification, linked.generated, results) };
  };
  // The short comparison comes first in any case, so that a plain mistake is shown at once and in a short run.
  const short = compareGenerated(link, generateRuns(link, efforts.short));
  if (counter === null || short.difference !== undefined) return withGaps({ generated: short, explored: [] });
  // The runs are generated before they are compared, so that only the reducer is counted and not the link.
  let runs: readonly GeneratedRun<Vocabulary>[] = [];
  const untaken = counter.listUntaken(() => {
    runs = [...generateRuns(link, efforts.whole)];
  });
  const generated = compareGenerated(link, runs);
  if (generated.difference !== undefined) return withGaps({ generated, explored: [] });
  return withGaps({
    generated,
    untaken,
    explored: explored.map((conditions) => ({ conditions, result: compareAll(link, conditions) })),
  });
}

/** The proof with this name and, unless `isOne`, all other proofs about the algorithm with this name. */
function proofsNamed(name: string, isOne: boolean, { algorithms }: Context): readonly Proof[] {
  const found = Object.hasOwn(proofs, plainName(name)) ? proofs[plainName(name)] : undefined;
  if (found !== undefined)
    return [found, ...(isOne ? [] : proofsAbout(plainName(name)).filter((proof) => proof !== found))];
  const what = Object.hasOwn(algorithms, name) ? `there is no proof of ${name} yet` : `there is no algorithm “${name}”`;
  throw new InputError("proof-unknown", `prove: ${what}\n${insteadOf(name, Object.keys(proofs), "proofs")}`);
}

/** The specification without one part, or the whole specification. */
function partOf(specification: Specification, without: string | undefined): Specification {
  if (without === undefined) return specification;
  const parts = partsOf(specification);
  const part = parts.find(({ name }) => plainName(name) === plainName(without));
  if (part !== undefined) return part.rest;
  throw new InputError(
    "part-unknown",
    `prove: ${specification.name} has no part “${without}”\n${insteadOf(
      without,
      parts.map(({ name }) => name),
      "parts",
    )}`,
  );
}

/** Writes a file for each condition, and returns the paths. */
function written(specifications: readonly Specification[], directory: string, typed: string): readonly string[] {
  const files = specifications.flatMap((specification) =>
    conditionsFor(specification).map((condition) => ({
      path: join(directory, specification.name, fileNameOf(condition)),
      condition,
    })),
  );
  try {
    for (const { path, condition } of files) {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, scriptOf(condition));
    }
  } catch (error) {
    throw new InputError(
      "file-unwritable",
      `prove: ${typed} cannot be written: ${said(error)}\nName a directory that you may write to.`,
    );
  }
  return files.map(({ path }) => path);
}

function fileNameOf({ action, invariant }: Condition): string {
  return `${plainName(action?.name ?? "begin")}.${plainName(invariant.name)}.smt2`;
}

function statusOf(all: readonly Proved[]): ExitStatus {
  const outcomes = all.map(judgeProof);
  return outcomes.includes("violated") ? 1 : outcomes.includes("undecided") ? 3 : 0;
}
