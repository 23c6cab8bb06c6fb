/** `interregnum museum`: real bugs, each with the lines that cause it, the claim that catches it, and a counterexample. */

import { addEvidence } from "../../checker/decide/index.ts";
import { InputError } from "../../checker/index.ts";
import {
  type Exhibit,
  exhibits,
  exploringExhibit,
  isKept,
  modelFrom,
  modelWithClaim,
  sourcesOf,
  verdictOf,
} from "../../museum/index.ts";
import { insteadOf, plainName } from "../../output/text/words.ts";
import { diagramOf } from "../../output/trace/svg/diagram.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { parsed } from "../options/options.ts";
import { memoryTaken } from "../process/memory.ts";
import { watched } from "../process/progress.ts";
import { type ExitStatus, enter } from "../process/stage.ts";
import type { Terminal } from "../process/terminal.ts";
import { exhibitAsJson, exhibitText, guideAsJson, guideText, type Visit } from "../report/exhibit.ts";
import { captionOf, traceOptions, traceRequestFrom, writeTrace } from "../report/trace-output.ts";

const options = {
  trace: {
    takes: "choice",
    choices: ["svg"],
    words: "Print only the counterexample, as a diagram",
  },
  "trace-out": { ...traceOptions["trace-out"], words: "Write the diagram to this file, and print the exhibit" },
  json: { takes: "flag", words: "Print JSON; for one exhibit, with its trace" },
  ...helpOption,
} as const;

/** The command `museum`. */
export const museum: Command = {
  name: "museum",
  summary: "Show bugs from real systems, and the claims that find them",
  usage: "museum [exhibit] [options]",
  description: [
    "Lists bugs from real systems and papers, each reproduced by changing a few lines of an algorithm.",
    "An exhibit has the story of the bug, the changed lines and a shortest counterexample. The corrected version is checked, too.",
    "Exit status: 0 the claim finds the bug and holds for the corrected version, 1 it does not, 2 bad input, 3 not finished.",
  ],
  options: [["Options", options]],
  examples: [
    ["interregnum museum", "List the exhibits."],
    ["interregnum museum forgetful-leader", "Show one exhibit."],
    ["interregnum museum forgetful-leader --trace svg > leader.svg", "Write its counterexample as a diagram."],
    ["interregnum museum stale-vote --json", "Print one exhibit as JSON."],
  ],
  run,
};

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given, positionals } = parsed("museum", options, 1, args);
  const { terminal } = context;
  const [name] = positionals;
  const request = traceRequestFrom(given, terminal.directory, "museum");
  if (name === undefined && request !== null) {
    throw new InputError(
      "exhibit-missing",
      "museum: --trace needs the name of an exhibit\nFor example: interregnum museum forgetful-leader --trace svg",
    );
  }
  if (name === undefined && !given.json) {
    terminal.out(guideText(exhibits, terminal));
    return 0;
  }
  const chosen = name === undefined ? exhibits : [exhibitNamed(name)];
  enter("exploring");
  const visits = await terminal.interruptible(async (signal) => {
    const all: Visit[] = [];
    for (const exhibit of chosen) {
      if (signal.aborted) break;
      // The JSON list explores only the version with the bug.
      all.push(await visit(exhibit, terminal, { signal, memory: memoryTaken }, name !== undefined));
    }
    return all;
  });
  enter("writing the result");
  const [first] = visits;
  const drawn = request === null || first === undefined ? null : drawingOf(first);
  if (drawn !== null && request?.out !== undefined) writeTrace(drawn, request.out);
  if (drawn !== null && request?.out === undefined) {
    terminal.out(drawn.trimEnd());
  } else if (name !== undefined && first !== undefined) {
    terminal.out(given.json ? JSON.stringify(exhibitAsJson(first), null, 2) : exhibitText(first, terminal));
  } else {
    terminal.out(JSON.stringify(guideAsJson(visits), null, 2));
  }
  return statusOf(visits, chosen.length);
}

/** The counterexample as a diagram; `null` if none was found. */
function drawingOf({ exhibit, buggy }: Visit): string | null {
  const verdict = verdictOf(buggy, exhibit);
  const { trace } = verdict;
  if (trace === undefined) return null;
  const model = modelWithClaim(exhibit);
  return diagramOf(trace, captionOf({ verdict: addEvidence(verdict, buggy), trace }, exhibit.name, model));
}

function exhibitNamed(name: string): Exhibit {
  const exhibit = exhibits.find((one) => one.name === plainName(name));
  if (exhibit !== undefined) return exhibit;
  const names = exhibits.map((one) => one.name);
  throw new InputError(
    "exhibit-unknown",
    `museum: there is no exhibit “${name}”\n${insteadOf(name, names, "exhibits")}`,
  );
}

type Limits = Parameters<typeof exploringExhibit>[2];

async function visit(exhibit: Exhibit, terminal: Terminal, limits: Limits, isWhole: boolean): Promise<Visit> {
  const sources = sourcesOf(exhibit);
  const explored = async (text: string) =>
    watched(exploringExhibit(await modelFrom(text, exhibit), exhibit, limits), terminal, { what: `${exhibit.name}: ` });
  const buggy = await explored(sources.buggy);
  return { exhibit, sources, buggy, mended: isWhole ? await explored(sources.mended) : null };
}

function statusOf(visits: readonly Visit[], all: number): ExitStatus {
  const verdicts = visits.flatMap(({ exhibit, buggy, mended }) => [
    { verdict: verdictOf(buggy, exhibit), isRight: verdictOf(buggy, exhibit).verdict === "violated" },
    ...(mended === null ? [] : [{ verdict: verdictOf(mended, exhibit), isRight: isKept(verdictOf(mended, exhibit)) }]),
  ]);
  if (visits.length < all || verdicts.some(({ verdict }) => verdict.verdict === "undecided")) return 3;
  return verdicts.every(({ isRight }) => isRight) ? 0 : 1;
}
