/** `interregnum claims`: lists the claims of each algorithm with their premises. */

import { type Proof, proofOfClaim } from "../../../proofs/inductive/index.ts";
import type { Claim } from "../../../spec/claim.ts";
import { type Crisis, calm, everythingBut } from "../../../spec/crisis.ts";
import { findTitle } from "../../../spec/titles.ts";
import { writeClaimOption } from "../../output/text/claim-names.ts";
import { nameClaim } from "../../output/text/claims.ts";
import { hanging, padded } from "../../output/text/layout.ts";
import { listed, printable } from "../../output/text/words.ts";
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
  takesAlgorithm: true,
  description: [
    "Lists each claim in words and as a formula, with the faults under which it is promised, its source, and the option of check that selects it.",
    "A witness is a state that must be reachable. Without it, the claim would hold only because nothing happens.",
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

function claimAsJson(claim: Claim): object {
  const { name, kind, words, formula, under, history, witness, needs, reason, source } = claim;
  const title = findTitle(claim);
  return {
    name,
    ...(title === undefined ? {} : { title }),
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
      ...claimLines(claim, model.claims, isBuiltIn ? proofOfClaim(name, claim.name) : undefined, page),
    ]),
  ].join("\n");
}

/** What each kind of claim demands. */
const kinds: Readonly<Record<Claim["kind"], string>> = {
  always: "safety: checked in every reachable state",
  never: "safety: checked in every reachable state",
  everyStep: "safety: checked for every step of a process",
  monotone: "safety: no step of a process may lower a value",
  sometimes: "reachability: true in at least one reachable state",
  eventually: "liveness: true at some moment of every fair run",
  alwaysEventually: "liveness: true infinitely often in every fair run",
  eventuallyAlways: "liveness: true from some moment on in every fair run",
  leadsTo: "liveness: in every fair run, a response follows each trigger",
  recoverable: "liveness: from every reachable state, it can still become true",
};

/** @param all - the claims of the model, to find a short name that selects only this one */
function claimLines(claim: Claim, all: readonly Claim[], proof: Proof | undefined, page: Page): readonly string[] {
  const { width, paint } = page;
  const { name, kind, words, formula, under, history, witness, needs, reason, source } = claim;
  const facts: readonly (readonly [label: string, text: string | undefined])[] = [
    ["kind", kinds[kind]],
    ["promised", describePremises(under)],
    ["proved", proof && `for any number of processes: interregnum prove ${proof.link.specification.name}`],
    ["history", history && `the checker records ${history.words ?? history.name}`],
    ["witness", witness && `not tested unless “${nameClaim(witness)}” can happen. ${witness.words}`],
    ["needs", needs && `not tested without ${needs.words}`],
    ["reason", reason],
    ["source", source],
    ["select", writeClaimOption(name, all)],
  ];
  return [
    ...hanging("  ", paint("bold", printable(nameClaim(claim))), width),
    ...hanging("    ", printable(words), width),
    ...hanging("    ", printable(formula), width),
    ...facts.flatMap(([label, text]) =>
      text === undefined ? [] : hanging(`    ${paint("dim", padded(label, 11))}`, printable(text), width),
    ),
  ];
}

/** The crises under which a claim is promised, such as `without faults; under leader crash or partition`. */
function describePremises(under: readonly Crisis[]): string {
  if (under.length === 0) return "never: it is only evaluated";
  const everything = everythingBut()[0]!.name;
  const names = under.map(({ name }) => String(name));
  const broad = names.filter((name) => name.startsWith(everything));
  const single = names.filter((name) => name !== calm.name && !broad.includes(name));
  return [
    ...(names.includes(calm.name) ? ["without faults"] : []),
    ...broad.map((name) => name.replace(everything, "under all faults").replace(" but ", " except ")),
    ...(single.length === 0 ? [] : [`under ${listed(single, "or")}`]),
  ].join("; ");
}
