/** `interregnum walks`: random walks with many seeds. */

import { hasRequests } from "../../checker/decide/index.ts";
import {
  checkScenario,
  type Exploration,
  exploring,
  InputError,
  judge,
  type Scenario,
  type Verdict,
  withWitnesses,
} from "../../checker/index.ts";
import { type NamedClaim, writeClaimOption } from "../../output/text/claim-names.ts";
import { nameAmong } from "../../output/text/claims.ts";
import { hanging, wrapped } from "../../output/text/layout.ts";
import { quoted } from "../../output/text/shell.ts";
import { counted, grouped, printable } from "../../output/text/words.ts";
import type { Page } from "../../output/trace/lines.ts";
import { type Subject, subjectOf } from "../load/subject.ts";
import { claimsFrom } from "../options/claims.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { listEarlierArguments } from "../options/earlier-scenarios.ts";
import { withClaimNames } from "../options/official-names.ts";
import { type Given, inNameOf, parsed } from "../options/options.ts";
import { parametersFrom } from "../options/parameters.ts";
import { boundOptions, budgetOptions, scenarioFrom, scenarioInWords, scenarioOptions } from "../options/scenario.ts";
import { memoryTaken } from "../process/memory.ts";
import { watched } from "../process/progress.ts";
import { type ExitStatus, enter } from "../process/stage.ts";
import type { Found } from "../sweep/part.ts";
import { type Sweep, sweepOptions, swept } from "../sweep/sweep.ts";

const walkOptions = {
  seeds: { takes: "number", least: 1, words: "The number of seeds; 100 by default" },
  seed: { takes: "number", words: "The first seed; 1 by default" },
  walks: { takes: "number", least: 1, words: "The number of walks for each seed; 100 by default" },
  steps: { takes: "number", least: 1, words: "The most steps of a walk; 1,000 by default" },
} as const;

const modelOptions = {
  claim: { takes: "words", value: "NAME", words: "Evaluate only this claim and its witness. Repeatable" },
  claimed: { takes: "flag", words: "Decide only the claims whose premises cover this scenario" },
  set: {
    takes: "pairs",
    value: "name=value",
    words: "Set a parameter to a word or a JSON value. Repeatable",
  },
  ...boundOptions,
} as const;

const outputOptions = {
  json: { takes: "flag", words: "Print the results of each seed as JSON" },
  ...sweepOptions,
  ...helpOption,
} as const;

const options = { ...walkOptions, ...scenarioOptions, ...budgetOptions, ...modelOptions, ...outputOptions } as const;

type GivenToWalks = Given<typeof options>;

/** The command `walks`. */
export const walks: Command = {
  name: "walks",
  summary: "Look for violations with random walks, in very large models",
  usage: "walks <algorithm | ./file.ts> [options]",
  takesAlgorithm: true,
  description: [
    "Takes random walks with many seeds. For each violated claim it prints the command that shows the shortest of them.",
    "Exit status: 0 no violation was found (which proves nothing), 1 a claim is violated, 2 bad input, 3 not finished.",
  ],
  options: [
    ["Walks", walkOptions],
    ["Scenario", scenarioOptions],
    ["Faults (none by default)", budgetOptions],
    ["Model", modelOptions],
    ["Output and machines", outputOptions],
  ],
  examples: [
    [
      "interregnum walks raft --nodes 7 --losses 3 --seeds 20 --walks 20 --steps 200",
      "Take 400 walks with seven processes.",
    ],
    ["interregnum walks ./my-protocol.ts --seeds 10000 --queue redis://10.0.0.5", "Use all machines with a worker."],
  ],
  run,
};

/** The results of the walks with one seed. */
interface OfSeed {
  readonly seed: number;
  readonly walks: number;
  readonly steps: number;
  readonly verdicts: readonly Pick<Verdict, "claim" | "kind" | "verdict" | "claimed" | "steps">[];
}

async function run(typed: readonly string[], context: Context): Promise<ExitStatus> {
  const { merged } = context;
  const earlier = merged && listEarlierArguments(parsed("walks", options, 1, typed).given, merged.interregnum);
  const args = [...typed, ...(earlier ?? [])];
  const { given, positionals } = parsed("walks", options, 1, args);
  const { terminal } = context;
  const [argument] = positionals;
  if (argument === undefined) {
    throw new InputError(
      "argument-missing",
      "walks: the algorithm is missing\nName an algorithm or a file: interregnum walks ./my-protocol.ts",
    );
  }
  const subject = await subjectOf(argument, context);
  const { seed: first = 1, seeds = 100, walks: most = 100, steps = 1_000 } = given;
  const { scenario, parameters, claims } = inNameOf("walks", () => askedFrom(given, subject));
  let firstClaims: string | undefined;
  const sweep: Sweep<OfSeed> = {
    runs: seeds,
    gather: (numbers, there) =>
      there.interruptible(
        async (signal) => {
          enter("exploring");
          const all: Found<OfSeed>[] = [];
          for (const [i, number] of numbers.entries()) {
            const seed = first + number;
            const limits = { signal, memory: memoryTaken };
            const asked = { strategy: "walk", walks: most, steps, seed, claims, parameters, ...limits } as const;
            const what = `${i + 1}/${numbers.length} seed ${seed}: `;
            const found = await watched(exploring(subject.model, scenario, asked), there, { what });
            if (found.stopped === "interrupted") break;
            all.push([number, { seed, ...briefly(found) }]);
          }
          return all;
        },
        subject.isBuiltIn ? undefined : 10,
      ),
    findMisfit: ([number, { seed, verdicts }]) => {
      if (seed !== first + number) return `has the seed ${seed}`;
      const own = JSON.stringify(verdicts.map(({ claim, kind, claimed }) => [claim, kind, claimed]));
      firstClaims ??= own;
      return own === firstClaims ? undefined : "has other claims than run 0";
    },
    report: (found) => {
      const all = found.map(([, one]) => one);
      const page = { ...terminal, width: terminal.width };
      const leavesRequestsOut = scenario.requests === 0 && hasRequests(subject.model, { scenario, parameters });
      const leftOut = leavesRequestsOut ? ["no requests, which --requests 1 adds"] : [];
      const about = hanging("  ", [...scenarioInWords(scenario), ...leftOut].join("; "), page.width);
      terminal.out(
        given.json
          ? JSON.stringify({ algorithm: subject.name, scenario, parameters, seeds: all }, null, 2)
          : [
              page.paint("bold", printable(subject.title)),
              ...about,
              ...linesOf(all, subject.model.claims, commandFor(args, subject.model.claims), page),
            ].join("\n"),
      );
      if (all.length < seeds) return 3;
      const verdicts = all.flatMap((one) => one.verdicts);
      return judge({ verdicts, stopped: "walks" }, { countsUnclaimed: true }).outcome === "failed" ? 1 : 0;
    },
  };
  const stored =
    context.merged === undefined ? withClaimNames(options, args, withWitnesses(subject.model.claims)) : typed;
  return swept(sweep, given, ["walks", ...stored], context);
}

/** The options for the walks of all seeds. */
function askedFrom(
  given: GivenToWalks,
  subject: Subject,
): { readonly scenario: Scenario; readonly parameters: unknown; readonly claims: readonly string[] } {
  const { model, isBuiltIn, name } = subject;
  const scenario = scenarioFrom(given, subject);
  checkScenario(model, scenario);
  const processes = Array.from({ length: scenario.nodes }, (_, i) => i + 1);
  return {
    scenario,
    parameters: parametersFrom(given.set, model, isBuiltIn ? processes : undefined),
    claims: claimsFrom(given, name, model, scenario),
  };
}

function briefly({ walks: taken, transitions, verdicts }: Exploration): Omit<OfSeed, "seed"> {
  return {
    walks: taken!.taken,
    steps: transitions,
    verdicts: verdicts.map(({ claim, kind, verdict, claimed, steps }) => {
      return { claim, kind, verdict, claimed, ...(steps === undefined ? {} : { steps }) };
    }),
  };
}

/** Makes the command that shows how a seed violates a claim. */
function commandFor(args: readonly string[], claims: readonly NamedClaim[]): (seed: number, claim: string) => string {
  const own = ["--seeds", "--seed", "--claim", "--shard", "--queue"];
  const rest = args.filter((word, i) => {
    const isValue = own.includes(args[i - 1] ?? "");
    return !isValue && word !== "--json" && !own.some((name) => word === name || word.startsWith(`${name}=`));
  });
  const walks = rest.some((word) => /^--walks(=|$)/.test(word)) ? "" : " --walks 100";
  return (seed, claim) =>
    `npx interregnum check ${rest.map(quoted).join(" ")} --strategy walk${walks} --seed ${seed} ${writeClaimOption(claim, claims)}`;
}

function linesOf(
  all: readonly OfSeed[],
  known: readonly NamedClaim[],
  commandOf: ReturnType<typeof commandFor>,
  { width, paint }: Page,
): readonly string[] {
  const sum = (of: (one: OfSeed) => number): number => all.reduce((total, one) => total + of(one), 0);
  const seeds = all.length === 0 ? "no seed" : `${counted(all.length, "seed")} from ${all[0]!.seed}`;
  const total = `${seeds}: ${counted(
    sum((one) => one.walks),
    "random walk",
  )}, ${grouped(sum((one) => one.steps))} steps`;
  const claims = (all[0]?.verdicts ?? []).map((verdict, i) => {
    const found = all.filter(({ verdicts }) => ["violated", "holds"].includes(verdicts[i]!.verdict));
    const shortest = found.toSorted((a, b) => a.verdicts[i]!.steps! - b.verdicts[i]!.steps!)[0];
    return { verdict, found: found.length, steps: shortest?.verdicts[i]?.steps, seed: shortest?.seed };
  });
  const isViolated = ({ verdict, seed }: (typeof claims)[number]): boolean =>
    verdict.kind !== "sometimes" && seed !== undefined;
  return [
    ...hanging("  ", total, width),
    "",
    ...wrapped("Random walks explore only a part of the states, so they cannot show that a claim holds.", width),
    "",
    // Violations end the report, each with the command that shows it.
    ...claims
      .toSorted((a, b) => Number(isViolated(a)) - Number(isViolated(b)))
      .flatMap(({ verdict: { claim, kind, claimed }, found, steps, seed }) => {
        const name = printable(nameAmong(claim, known));
        const aside = claimed || kind === "sometimes" ? "" : ", outside its premises";
        if (seed === undefined) {
          const none = kind === "sometimes" ? "it has not happened" : `no violation${aside}`;
          return hanging("  ", `${name}: undecided; ${none}`, width);
        }
        const where = `${counted(found, "seed")}, in ${counted(steps!, "step")} with seed ${seed}`;
        if (kind === "sometimes")
          return hanging(`${paint("green", "✓")} `, `${name}: holds; it happens with ${where}`, width);
        const line = `${name}: violated with ${where}${aside}`;
        return [...hanging(`${paint("red", "✗")} `, line, width), `    ${commandOf(seed, claim)}`];
      }),
  ];
}
