/** The section of a claim on the page of its algorithm. */
import { claimInWords } from "../../model/output/text/claims.ts";
import { reasonInWords } from "../../model/output/text/not-tested.ts";
import { listed } from "../../model/output/text/words.ts";
import { livenessKinds } from "../../spec/claim.ts";
import { type Crisis, crises } from "../../spec/crisis.ts";
import { anchorOf, failuresOf, headingIn, nameOf, type Result, resultsOf } from "./chapters.ts";
import { folded, long, table } from "./markdown.ts";
import { proofOf } from "./proofs.ts";
import { type Chapter, findingOf, type Said } from "./record.ts";
import { capital, commandFor, counted, linkToPlay, symbolOf } from "./words.ts";

/** What a claim says, when it is made, and where it holds and fails. */
export function claimSection(chapter: Chapter, claim: Said): string {
  const results = resultsOf(chapter, claim);
  const is = (verdict: string, claimed: boolean): readonly Result[] =>
    results.filter(({ finding }) => finding.verdict === verdict && finding.claimed === claimed);
  const unclaimed = [...is("holds", false), ...is("holds within bounds", false)];
  const lines = [
    premise(chapter, claim),
    ...(proofOf(chapter, claim.name) === undefined
      ? []
      : [
          `Proved for any number of processes, with the premises of [the proof](#proof). Its link to the code is tested, not proved.`,
        ]),
    ...line(`${symbolOf("holds")} Holds`, is("holds", true), chapter),
    ...line(`${symbolOf("holds within bounds")} Holds within bounds`, is("holds within bounds", true), chapter),
    ...line("Also true, but not claimed,", unclaimed, chapter),
    ...line(`${symbolOf("undecided")} Undecided`, [...is("undecided", true), ...is("undecided", false)], chapter),
    ...line(`**${symbolOf("violated")} Violated, although it is claimed,**`, is("violated", true), chapter),
    ...untested(chapter, claim),
    ...(claim.remembers === null ? [] : [`Looks back at ${claim.remembers}.`]),
    ...(claim.source === null ? [] : [`Source: ${claim.source}.`]),
  ];
  return [
    `### ${headingIn(chapter, capital(claimInWords(claim.name, claim.kind)))}`,
    `**${claim.words}**`,
    `<code class="formula">${claim.formula}</code>`,
    lines.map((text) => `- ${text}`).join("\n"),
    ...counterexamples(chapter, claim),
  ].join("\n\n");
}

/** The premise. What a fault of the matrix means stands in the table to which its name leads. */
function premise(chapter: Chapter, { under }: Said): string {
  if (under.length === 0) return "Claimed nowhere. It is listed to show how it fails.";
  const isThere = ({ name }: Crisis): boolean =>
    crises.some((crisis) => crisis.name === name) && chapter.runs.some(({ crisis }) => crisis === name);
  const names = under.map((crisis) => {
    if (isThere(crisis)) return linkTo(chapter, crisis.name);
    return crisis.name === crisis.words ? crisis.name : `${crisis.name} (${crisis.words})`;
  });
  return `**Claimed under** ${listed(names)}.`;
}

function linkTo(chapter: Chapter, run: string): string {
  return `[${run}](#${anchorOf(chapter, `under ${run}`)})`;
}

function line(what: string, results: readonly Result[], chapter: Chapter): readonly string[] {
  if (results.length === 0) return [];
  return [`${what} under ${listed(results.map(({ run }) => linkTo(chapter, nameOf(run))))}.`];
}

/** Where a claim was not tested and why, the runs with other parameters that test it, and its witness. */
function untested(chapter: Chapter, claim: Said): readonly string[] {
  const results = resultsOf(chapter, claim);
  const whyOf = ({ finding: { reason } }: Result): string | null =>
    reason === undefined ? null : reasonInWords(reason);
  const reasons = [...new Set(results.map(whyOf))].filter((why) => why !== null);
  const elsewhere = chapter.others.flatMap((run) => findingOf(run, claim.name)?.verdict ?? []);
  const held = elsewhere.filter((verdict) => verdict.startsWith("holds")).length;
  const failed = elsewhere.filter((verdict) => verdict === "violated").length;
  const { witness } = claim;
  return [
    ...reasons.flatMap((why) => {
      const where = results.filter((result) => whyOf(result) === why);
      const start = `${symbolOf("not tested")} Not tested, since ${why}`;
      return where.length === results.length ? [`${start}.`] : line(`${start},`, where, chapter);
    }),
    ...(reasons.length === 0 || held + failed === 0
      ? []
      : [`With [other parameters](#other-parameters) it holds in ${counted(held, "run")}, and fails in ${failed}.`]),
    ...(witness === null ? [] : [`Witness: [${witness}](#${anchorOf(chapter, witness)}).`]),
  ];
}

/** Where it fails, with the way to see how: the shortest counterexample first. */
function counterexamples(chapter: Chapter, { name, kind }: Said): readonly string[] {
  const failures = failuresOf(chapter, { name });
  if (failures.length === 0) return [];
  // The explorer decides these from the state that is looked at, and cannot be asked for one by an address.
  const isEndless = (livenessKinds as readonly string[]).includes(kind);
  const rows = failures.map(({ run, finding: { steps } }) => {
    const play = isEndless ? null : linkToPlay(run, name, "play it");
    return [
      nameOf(run).length < 24 ? linkTo(chapter, nameOf(run)) : long(linkTo(chapter, nameOf(run))),
      steps === null ? "" : counted(steps, "step"),
      play ?? "",
    ];
  });
  const [first, ...others] = failures.flatMap(({ run, finding: { steps } }) => {
    const command = commandFor(run, name);
    return command === null ? [] : [steps === null ? command : `${command} # ${counted(steps, "step")}`];
  });
  const block = (lines: readonly string[]): string => `\`\`\`sh\n${lines.join("\n")}\n\`\`\``;
  return [
    table([kind === "never" ? "happens under" : "fails under", "shortest counterexample", ""], rows),
    ...(first === undefined ? [] : [block([first])]),
    ...(others.length === 0 ? [] : [folded(`${counted(others.length, "more command")}`, block(others))]),
  ];
}
