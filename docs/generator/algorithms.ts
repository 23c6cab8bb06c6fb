/** The pictures of the pages on algorithms, with their captions. A test writes them. */
import { recoveryClaims } from "../../model/catalogue/recoveries.ts";
import { type ForSomeAlgorithms, registry } from "../../model/catalogue/registry.ts";
import { roleDiagram } from "../../model/output/pages/pictures/role-diagram.ts";
import type { Change, Role } from "../../model/output/pages/pictures/roles.ts";
import { writePlayComment } from "../../model/output/pages/runs.ts";
import { nameAmong } from "../../model/output/text/claims.ts";
import { counted } from "../../model/output/text/words.ts";
import type { PlayedRun } from "./pictures/elections.ts";
import { drawSequence } from "./pictures/sequence.ts";

/** The parts of a page that are written by its test, each between two comments. */
export type Part = "roles" | "election" | "failure" | "breaking-points";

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
export function rolesPart(algorithm: string, title: string, changes: readonly Change[]): Shown {
  const all = changes.flatMap(({ from, to }) => (from === null ? [to] : [from, to]));
  const nameOf = ({ name, leads }: Role): string => {
    const isBoth = all.some((other) => other.name === name && other.leads !== leads);
    const plain = name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
    const full = isBoth && leads ? `${plain}, leads` : plain;
    return roleNames[algorithm]?.[full] ?? full;
  };
  const hasEpochs = changes.some(({ causes }) => causes.some(({ isNewEpoch }) => isNewEpoch));
  const signs = ["● start", "blue: leads", ...(hasEpochs ? ["↑ the epoch rises"] : [])];
  const alt = `The roles of ${title}`;
  return {
    picture: roleDiagram(changes, nameOf, alt),
    markdown: `![${alt}](../pictures/${algorithm}-roles.svg)

*${signs.join("; ")}.* [All signs](../concepts/which-algorithm.md#signs-in-the-diagrams)`,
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
  const alt = `Sequence diagram: process ${leader} is elected`;
  return {
    picture: drawSequence(run.trace, alt),
    markdown: `${played(algorithm, "election", alt, run)}

*Nothing goes wrong. Play it with \`npx interregnum explore ${algorithm}\`.*`,
  };
}

/** The counterexample that the command below it prints. */
export function failurePart(algorithm: string, claim: string, run: PlayedRun): Shown {
  const { trace } = run;
  const steps = counted(trace.steps.length, "step");
  const how = trace.repeatsFrom === trace.steps.length ? `after ${steps} nothing happens any more` : steps;
  const alt = "Sequence diagram of the counterexample";
  const claims = [...registry[algorithm]!.model.claims, ...recoveryClaims()];
  return {
    picture: drawSequence(run.trace, alt),
    markdown: `${played(algorithm, "failure", alt, run)}

*A shortest counterexample of “${nameAmong(claim, claims)}”: ${how}.*`,
  };
}
