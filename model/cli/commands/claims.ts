/** `interregnum claims`: lists the claims of each algorithm with their premises. */

import { type Proof, proofOfClaim } from "../../../proofs/inductive/index.ts";
import type { Claim } from "../../../spec/claim.ts";
import { claimInWords } from "../../output/text/claims.ts";
import { atBothEnds, hanging, padded } from "../../output/text/layout.ts";
import { printable } from "../../output/text/words.ts";
import type { Page } from "../../output/trace/lines.ts";
import { type Subject, subjectOf } from "../load/subject.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { parsed } from "../options/options.ts";
import type { ExitStatus } from "../process/stage.ts";

const options = {
  json: { takes: "flag", words: "Print the claims as JSON" },
  ...helpOption,
} as const;

/** The command `claims`. */
export const claims: Command = {
  name: "claims",
  summary: "List the claims of an algorithm, and their premises",
  usage: "claims [algorithm | ./file.ts] [options]",
  description: [
    "Lists each claim in words and as a formula, with its premises, its source and its witness.",
    "Without an argument, it lists the claims of all built-in algorithms.",
  ],
  options: [["Options", options]],
  examples: [
    ["interregnum claims raft", "The claims of Raft's election."],
    ["interregnum claims ./my-protocol.ts --json", "The claims of your own protocol, as JSON."],
  ],
  run,
};

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { given, positionals } = parsed("claims", options, 1, args);
  const { terminal, algorithms } = context;
  const names = positionals.length > 0 ? positionals : Object.keys(algorithms);
  const subjects = await Promise.all(names.map((name) => subjectOf(name, context)));
  terminal.out(
    given.json
      ? JSON.stringify(subjects.map(asJson), null, 2)
      : subjects.map((subject) => claimsText(subject, terminal)).join("\n\n"),
  );
  return 0;
}

/** A subject's claims without their functions. */
function asJson({ name, title, model, isBuiltIn }: Subject): unknown {
  const claims = model.claims.map((claim) => {
    const proof = isBuiltIn ? proofOfClaim(name, claim.name) : undefined;
    return { ...claimAsJson(claim), ...(proof === undefined ? {} : { proof: proof.link.specification.name }) };
  });
  return { algorithm: name, title, claims };
}

function claimAsJson({ name, kind, words, formula, under, history, witness, needs, reason, source }: Claim): object {
  return {
    name,
    kind,
    words,
    formula,
    under,
    ...(history === undefined ? {} : { history: { name: history.name, words: history.words } }),
    ...(witness === undefined ? {} : { witness: claimAsJson(witness) }),
    ...(needs === undefined ? {} : { needs: needs.words }),
    ...(reason === undefined ? {} : { reason }),
    ...(source === undefined ? {} : { source }),
  };
}

function claimsText({ name, title, line, model, isBuiltIn }: Subject, page: Page): string {
  const head = hanging(
    `${page.paint("bold", printable(name))}  `,
    printable([title, line].filter((text) => text !== "").join(". ")),
    page.width,
  );
  if (model.claims.length === 0) return [...head, "", "  It has no claims."].join("\n");
  return [
    ...head,
    ...model.claims.flatMap((claim) => [
      "",
      ...claimLines(claim, isBuiltIn ? proofOfClaim(name, claim.name) : undefined, page),
    ]),
  ].join("\n");
}

function claimLines(claim: Claim, proof: Proof | undefined, { width, paint }: Page): readonly string[] {
  const { name, kind, words, formula, under, history, witness, needs, reason, source } = claim;
  const facts: readonly (readonly [label: string, text: string | undefined])[] = [
    [
      "claimed",
      under.length === 0 ? "under no crisis: it is only evaluated" : under.map((crisis) => crisis.name).join("; "),
    ],
    ["proved", proof && `for any number of processes: interregnum prove ${proof.link.specification.name}`],
    ["remembers", history?.words],
    ["witness", witness === undefined ? undefined : `${witness.name}: ${witness.words}`],
    ["needs", needs?.words],
    ["reason", reason],
    ["source", source],
  ];
  return [
    ...atBothEnds(`  ${paint("bold", printable(claimInWords(name, kind)))}`, paint("dim", kind), width),
    ...hanging("    ", printable(words), width),
    ...hanging("    ", printable(formula), width),
    ...facts.flatMap(([label, text]) =>
      text === undefined ? [] : hanging(`    ${paint("dim", padded(label, 11))}`, printable(text), width),
    ),
  ];
}
