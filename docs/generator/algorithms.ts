/** What the pages on algorithms show of explorations: pictures, and a table of claims. Their tests write both. */
import { catalogue } from "../../model/catalogue/index.ts";
import { type ForSomeAlgorithms, registry } from "../../model/catalogue/registry.ts";
import { writePlayComment } from "../../model/output/pages/evidence.ts";
import { writeTable } from "../../model/output/pages/markdown.ts";
import { roleDiagram } from "../../model/output/pages/pictures/role-diagram.ts";
import type { Role } from "../../model/output/pages/pictures/roles.ts";
import type { Finding } from "../../model/output/pages/subject.ts";
import { reasonInWords } from "../../model/output/text/not-tested.ts";
import { counted, grouped, plainName } from "../../model/output/text/words.ts";
import { proofOfClaim } from "../../proofs/inductive/index.ts";
import { findingsOf } from "./invariants/findings.ts";
import type { PlayedRun } from "./pictures/elections.ts";
import type { Roles } from "./pictures/roles.ts";
import { drawSequence } from "./pictures/sequence.ts";

/** The parts of a page that are written by its test, each between two comments. */
export type Part = "roles" | "election" | "failure" | "breaking-points" | "claims";

/** A part of a page: its text, and its picture if it has one. */
export interface Shown {
  readonly markdown: string;
  readonly picture?: string;
}

/** Names of roles that say more than those in the states. */
const roleNames: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  viewstamped: { normal: "backup", "normal, leads": "primary" },
  zookeeper: { leading: "leading, no majority yet", "leading, leads": "leading" },
} satisfies ForSomeAlgorithms<unknown>;

/** The diagram of roles. */
export function rolesPart(algorithm: string, title: string, { changes, states }: Roles): Shown {
  const all = changes.flatMap(({ from, to }) => (from === null ? [to] : [from, to]));
  const nameOf = ({ name, leads }: Role): string => {
    const isBoth = all.some((other) => other.name === name && other.leads !== leads);
    const plain = name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
    const full = isBoth && leads ? `${plain}, leads` : plain;
    return roleNames[algorithm]?.[full] ?? full;
  };
  const hasEpochs = changes.some(({ causes }) => causes.some(({ isNewEpoch }) => isNewEpoch));
  const signs = ["● start, also after a crash", "blue: leads", ...(hasEpochs ? ["↑ the epoch rises"] : [])];
  const alt = `The roles of ${title}, and the events that lead from one to another`;
  return {
    picture: roleDiagram(changes, nameOf, alt),
    markdown: `![${alt}](../pictures/${algorithm}-roles.svg)

*Every change of role in ${grouped(states)} states: three processes, with a crash and a return, or with a partition. ${signs.join("; ")}.*`,
  };
}

/** A picture of a run. The site adds a link to the run in the explorer. */
function played(algorithm: string, part: Part, alt: string, { address }: PlayedRun): string {
  return `![${alt}](../pictures/${algorithm}-${part}.svg)\n\n${writePlayComment(address)}`;
}

/** An election in which nothing goes wrong. */
export function electionPart(algorithm: string, run: PlayedRun): Shown {
  const { trace } = run;
  const last = trace.steps.at(-1)!.after;
  const leader = last.processes.find(({ process, leadership }) => leadership.leader === process)!.process;
  const words = `process ${leader} leads, and the others follow it`;
  const alt = `Sequence diagram: after ${counted(trace.steps.length, "step")} ${words}`;
  return {
    picture: drawSequence(run.trace, alt),
    markdown: `${played(algorithm, "election", alt, run)}

*Nothing goes wrong. After ${counted(trace.steps.length, "step")} ${words}. To play an election yourself: \`npx interregnum explore ${algorithm}\`.* [What the signs mean](../start/which-algorithm.md#signs-in-the-diagrams)`,
  };
}

/** The counterexample that the command below it prints. */
export function failurePart(algorithm: string, claim: string, run: PlayedRun): Shown {
  const { trace } = run;
  const steps = counted(trace.steps.length, "step");
  const how = trace.repeatsFrom === trace.steps.length ? `after ${steps} nothing happens any more` : steps;
  const alt = `Sequence diagram: “${claim}” is violated`;
  return {
    picture: drawSequence(run.trace, alt),
    markdown: `${played(algorithm, "failure", alt, run)}

*A shortest counterexample of “${claim}”: ${how}. This command prints it:*`,
  };
}

/** The claims of an algorithm, and the faults under which they fail. */
export function claimsPart(algorithm: string): Shown {
  const { claims } = registry[algorithm]!.model;
  const page = `../invariants/${algorithm}.md`;
  const findings = catalogue
    .filter(({ row }) => row === algorithm)
    .flatMap((entry) => findingsOf(entry).map((finding) => ({ ...finding, fault: entry.crisis! })));
  const rows = claims
    .filter(({ kind }) => kind !== "sometimes")
    .map(({ name, kind, words }) => {
      const fails = failuresInWords(findings.filter(({ claim }) => claim === name));
      const proof = proofOfClaim(algorithm, name) === undefined ? "" : `[yes](${page}#proof)`;
      const anchor = plainName(kind === "never" ? `never ${name}` : name);
      return [`[${words}](${page}#${anchor})`, fails, proof];
    });
  const isProved = rows.some(([, , proof]) => proof !== "");
  const head = ["claim", "violated under", "proved"];
  const shown = (cells: readonly string[]): readonly string[] => cells.slice(0, isProved ? 3 : 2);
  const claimed = writeTable(shown(head), rows.map(shown));
  const notes = [
    "Every fault of the [crisis matrix](../start/matrix.md) was explored alone, with three processes, once or for [a few ticks](../start/matrix.md#the-matrix).",
    ...(claimed.includes("≤") ? ["≤: within bounds."] : []),
    ...(isProved ? ["*Proved*: [for any number of processes](../check/proofs.md)."] : []),
    `[Why each claim holds, and its premises](${page})`,
  ];
  return { markdown: `${claimed}\n\n${notes.join(" ")}` };
}

/** The faults under which a claim fails, or that it fails under none, or that it was not tested at all. */
function failuresInWords(findings: readonly (Finding & { readonly fault: string })[]): string {
  const under = (name: Finding["verdict"]): readonly string[] =>
    findings.filter(({ verdict }) => verdict === name).map(({ fault }) => fault);
  const open = under("undecided").length === 0 ? "" : `; undecided: ${under("undecided").join(", ")}`;
  const luck = findings
    .filter(({ verdict, claimed }) => verdict.startsWith("holds") && !claimed)
    .map(({ fault }) => fault);
  const outside = luck.length === 0 ? "" : `; not promised under ${luck.join(", ")}`;
  if (under("violated").length > 0) return under("violated").join(", ") + open + outside;
  const untested = under("not tested").length;
  if (untested === findings.length) return `not tested: ${reasonInWords(findings[0]!.reason!)}`;
  const bounded = findings.some(({ verdict, isProved }) => verdict === "holds within bounds" && !isProved) ? " ≤" : "";
  return `none${bounded}${untested === 0 ? "" : `; not tested under ${untested} of ${findings.length}`}${open}${outside}`;
}
