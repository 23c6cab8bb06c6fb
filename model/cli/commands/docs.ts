/**
 * `interregnum docs`: writes the page of invariants of a protocol. It replaces only a page that it wrote itself.
 *
 * Recovery gets at most the default effort, even with a higher `--max-states`. Unlike the pages of the built-in algorithms,
 * this one tries no changes of the reducer.
 */

import { findTitle } from "../../../spec/titles.ts";
import { InputError } from "../../checker/index.ts";
import { listFailures, listResults, type Subject } from "../../output/pages/subject.ts";
import { wrapped } from "../../output/text/layout.ts";
import { counted, listed, printable } from "../../output/text/words.ts";
import { subjectOf } from "../load/subject.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { effortWords, everyCrisisOptions } from "../options/every-crisis.ts";
import { parsed } from "../options/options.ts";
import type { ExitStatus } from "../process/stage.ts";
import { proposeEffort } from "../report/more-effort.ts";
import { checkTarget, findTarget, findTargetOfPart, savePage } from "./docs-files.ts";

const options = {
  out: { takes: "word", value: "FOLDER", words: "Where to write the page and its pictures; ./invariants by default" },
  "max-states": { takes: "number", least: 1, words: effortWords },
  "max-call": {
    takes: "number",
    value: "SECONDS",
    least: 1,
    words: "End with status 2 if one call of your code takes longer; 10 by default",
  },
  ...helpOption,
} as const;

/** The command `docs`. */
export const docs: Command = {
  name: "docs",
  summary: "Write a protocol's claims and results as a Markdown page",
  usage: "docs (algorithm | ./file.ts) [options]",
  takesAlgorithm: true,
  description: [
    "Checks every claim under every fault, and writes a page with the results, the roles, and a counterexample for each claim that fails. For an election, it also shows whether it recovers, as matrix does. The status is 0 if the page was written, whatever it shows. After Ctrl-C it is 3, and the finished faults go to NAME-unfinished.md.",
  ],
  options: [
    ["Options", options],
    ["Changes to every crisis", everyCrisisOptions],
  ],
  examples: [["interregnum docs ./my-protocol.ts", "Writes invariants/my-protocol.md."]],
  run,
};

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given, positionals } = parsed("docs", { ...options, ...everyCrisisOptions }, 1, args);
  const { terminal } = context;
  const [argument] = positionals;
  if (argument === undefined) {
    throw new InputError(
      "docs-protocol",
      "docs: no protocol is named\nName its file: interregnum docs ./my-protocol.ts",
    );
  }
  const protocol = await subjectOf(argument, context, true);
  const whole = findTarget(argument, given.out ?? "invariants", terminal.directory);
  checkTarget(whole);
  // These bring Graphviz and a parser along, which `--help` must not wait for.
  const [{ exploreForPage }, { gatherSubject }, { writePage }] = await Promise.all([
    import("./docs-explore.ts"),
    import("./docs-subject.ts"),
    import("../../output/pages/page.ts"),
  ]);
  const found = await exploreForPage(argument, protocol, given, terminal);
  if (found === null) {
    terminal.err("Interrupted: no page was written.");
    return 3;
  }
  const isInterrupted = found.gaps.length > 0;
  // A part must not replace a whole page.
  const target = isInterrupted ? findTargetOfPart(whole) : whole;
  const subject = gatherSubject(protocol, found, { target, directory: terminal.directory });
  const files = writePage({ ...subject, ...(found.roles && { roles: found.roles.show(`${target.name}/roles.svg`) }) });
  const all = new Map([...files, ...(found.roles ? [[`${target.name}/roles.svg`, found.roles.svg] as const] : [])]);
  savePage(target, all);
  const pictures = [...all.keys()].filter((file) => file.endsWith(".svg"));
  const lines = [
    `Wrote ${target.shown}, with ${counted(subject.claims.length, "claim")} and ${counted(pictures.length, "picture")}.`,
    ...summarize(subject, proposeEffort(protocol.model, found.faults[0]!.entry.scenario.bounds, given["max-states"])),
    ...found.gaps,
    ...found.leftOut,
  ];
  terminal.out(lines.flatMap((line) => wrapped(printable(line), terminal.width)).join("\n"));
  return isInterrupted ? 3 : 0;
}

/** What a reader of the page would ask its author about. */
function summarize({ claims, examples, explored, election }: Subject, remedy: string): readonly string[] {
  const refutable = claims.map(({ claim }) => claim);
  const name = (some: readonly { readonly name: string }[]): string =>
    listed(some.map((one) => `“${findTitle(one) ?? one.name}”`));
  const violated = [...refutable, ...examples].filter((claim) =>
    listFailures(explored, claim.name).some(({ finding }) => finding.claimed),
  );
  const broken = (election?.implied ?? []).filter(({ brokenUnder }) => brokenUnder.length > 0);
  const listOpen = (mayLoop: boolean): typeof refutable =>
    refutable.filter((claim) =>
      listResults(explored, claim.name).some(({ finding: { verdict, outlook } }) =>
        outlook === "may loop" ? mayLoop : verdict === "undecided" && !mayLoop,
      ),
    );
  const [looping, open] = [listOpen(true), listOpen(false)];
  const bare = refutable.filter(({ reason }) => reason === undefined);
  return [
    ...(violated.length === 0 ? [] : [`Violated within the premises: ${name(violated)}.`]),
    ...(broken.length === 0
      ? []
      : [`Violated, although every election promises it: ${name(broken.map(({ claim }) => claim))}.`]),
    ...(looping.length === 0
      ? []
      : [`A livelock is suspected under some faults: ${name(looping)}. The page shows the run.`]),
    ...(open.length === 0 ? [] : [`Undecided under some faults: ${name(open)}. ${remedy}`]),
    ...(bare.length === 0 ? [] : [`To say why a claim holds, give it a “reason”. There is none for ${name(bare)}.`]),
  ];
}
