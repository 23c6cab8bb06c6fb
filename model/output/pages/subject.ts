/** What a page of invariants is made of. Texts are plain, unless their description says Markdown. */

import type { Claim } from "../../../spec/claim.ts";
import type { NotTested, Scenario, Trace, Verdict, VerdictName } from "../../checker/index.ts";
import type { Predicate } from "./predicates.ts";

/** The result of one exploration for one claim. */
export interface Finding {
  readonly claim: string;
  readonly verdict: VerdictName | "not tested";
  /** If it is undecided: what a cell of the matrix shows, such as “may loop”. */
  readonly outlook?: string;
  /** Why it was not tested. */
  readonly reason?: NotTested;
  /** Whether the claim is made under the scenario. */
  readonly claimed: boolean;
  /** Whether a good result is in brackets even if it is claimed, because more of the fault may make writes unsafe. */
  readonly isLuck?: boolean;
  /** The length of the shortest counterexample, or for a `sometimes` of the shortest example. */
  readonly steps: number | null;
  /** Present if it is not violated, and a proof covers the claim under the faults of the scenario. */
  readonly isProved?: true;
  /** Whether the protocol has requests, and no run behind this result has one. */
  readonly lacksRequests?: boolean;
  /** Whether it holds for all terms without requests, and with them only within bounds. */
  readonly isWholeWithoutRequests?: boolean;
  /** Whether its counterexample has a request, although the scenario has none. */
  readonly needsRequest?: boolean;
}

/** One exploration. */
export interface Explored {
  /** The name of its fault, or a title. */
  readonly name: string;
  /** Whether it is a fault of the crisis matrix, with the parameters of the page. */
  readonly isFault: boolean;
  /** Set if it runs a changed reducer, to show what a rule is good for. */
  readonly isChanged?: boolean;
  /** What happens in it, or what it shows. */
  readonly words: string;
  readonly scenario: Scenario;
  /** Whether only the differences between epochs were stored. */
  readonly relativeEpochs: boolean;
  /** Set if its verdicts are for all terms, which the checker has followed through the code. */
  readonly hasAllTerms?: boolean;
  /** Whether each link was the missing one in turn. */
  readonly coversAllLinks?: boolean;
  readonly states: number;
  /** Set if `states` counts those of single processes, as the search for one term does. */
  readonly isLocal?: boolean;
  /** How many successors a bound cut off. */
  readonly cut: number;
  /** Why it ended before all states were explored, if it did. */
  readonly stopped?: string;
  /** Set if no leader was seen to be replaced within the bounds that the user gave: the words for that. */
  readonly narrow?: string | undefined;
  readonly findings: readonly Finding[];
  /** The command that explores the same and decides one claim; `null` if there is none. */
  writeCommand(claim: string): string | null;
}

/** A counterexample that a page draws. */
export interface Counterexample {
  readonly explored: Explored;
  readonly trace: Trace;
  /** Set if it was not found breadth first. */
  readonly mayBeLonger?: boolean;
  /** What happens in it, with code in backticks. By default the page tells this from the trace. */
  readonly story?: string | undefined;
  /** A sentence on what it needs beyond its scenario. */
  readonly needs?: string | undefined;
  /** Its address in the explorer, for a site that contains the explorer. */
  readonly address?: string | undefined;
  /** The run as a trace file, for a page that has no explorer beside it. */
  readonly saved?: SavedRun | undefined;
  /** The lines that say what survives a crash, if a process restarts from its disk in this run. */
  readonly durable?: Quoted | undefined;
}

/** A trace file that is written beside the pictures. */
export interface SavedRun {
  readonly text: string;
  /** The command that plays the file, given its path from the folder of the page. */
  writeCommand(file: string): string;
}

/** A small change of the reducer, and a run in which the changed reducer violates a claim within its premises. */
export interface Break {
  /** What the changed reducer does, and what happens in the run. Code stands in backticks. */
  readonly suppose: string;
  readonly story: string;
  readonly diff: string;
  readonly conditions: string;
  /** The parameters in which the run differs from the page, as `name=value`. */
  readonly settings: readonly string[];
  readonly trace: Trace;
  /** Where the explorer plays it. */
  readonly address?: string;
  readonly exercise?: Exercise | undefined;
}

/** How a reader makes a change in a copy of the algorithm, and finds the violation. */
export interface Exercise {
  /** Lines for a shell. */
  readonly commands: readonly string[];
  /** The changed copy, on which a test runs the last command. */
  readonly solution: string;
}

/** Some lines of a reducer. */
export interface Quoted {
  /** Markdown: where they stand. */
  readonly place: string;
  readonly code: string;
}

/** What the manual adds to a claim of a built-in algorithm. */
export interface Teaching {
  /** A sentence with its name in the literature. */
  readonly paper?: string | undefined;
  /** Lines of the reducer, each with some words of the sentence of the reason that they make true. */
  readonly lines: readonly { readonly words: string; readonly quotes: readonly Quoted[] }[];
  readonly broken?: Break | undefined;
}

/** A claim, with all that its section says beyond the findings. */
export interface Explained {
  /** `steps` are the parts of its reason that are checked as claims of their own. */
  readonly claim: Claim & { readonly steps?: readonly string[] };
  readonly predicate: Predicate;
  /** Its name in the literature, such as “Election Safety”. */
  readonly standardName?: string | undefined;
  /** Set if it is the claim that the election recovers. */
  readonly isRecovery?: boolean;
  /** Set if its section stands on the second page. */
  readonly isAside?: boolean;
  readonly teaching?: Teaching | undefined;
  /** The lines of a user's files that the reason names. */
  readonly lines?: Teaching["lines"];
  /** The built-in algorithm whose reason this is, if the page is about a copy of it. */
  readonly reasonFrom?: string | undefined;
  /** Set if the predicate on a user's page is one of ours. */
  readonly isImported?: boolean;
  readonly counterexample?: Counterexample | undefined;
  /** The faults under which it is undecided, but a long run does not meet it, or a way back exists within bounds. */
  readonly outlooks?: readonly {
    readonly fault: string;
    readonly run?: Verdict["longWalk"];
    readonly bounds?: string;
  }[];
  /** Markdown: its premises, if they come from the crisis matrix and not from the claim. */
  readonly premises?: string;
  /** Markdown: sentences on evidence that is not among the findings. */
  readonly evidence?: string;
  /** Markdown: a sentence on its proof. */
  readonly proof?: string | undefined;
  /** Markdown: a sentence on its property test. */
  readonly propertyTest?: string | undefined;
  /** Markdown: the known bugs that it catches. */
  readonly bugs?: readonly string[];
}

/** An answer of the crisis matrix. */
export interface Answer {
  /** Such as `fenced` or `recovers`. */
  readonly word: string;
  readonly isPromised: boolean;
  readonly isWithinBounds: boolean;
  /** Whether the protocol has requests, and no run behind this answer has one. */
  readonly lacksRequests?: boolean;
}

/** How many can lead under a fault, and whether one leads again. */
export interface FaultAnswers {
  readonly fault: string;
  readonly leaders: Answer;
  /** Markdown: further sentences on the leaders. */
  readonly remarks?: readonly string[];
  readonly recovery: Answer;
}

/** What the crisis matrix says about a protocol that has leaders. */
export interface Election {
  readonly answers: readonly FaultAnswers[];
  /** Set if no claim says that at most one leads, not even under another name. */
  readonly lacksMutualExclusion?: boolean;
  /** What a user's election promises without a claim. */
  readonly implied?: readonly ImpliedPromise[];
  /** The address of the answers on recovery. */
  readonly recoveryLink: string;
  /** What the protocol calls its epochs, such as `term`; `undefined` if it has none. */
  readonly epoch: string | undefined;
}

/** A promise that every election makes, unless its model says otherwise. */
export interface ImpliedPromise {
  readonly claim: Claim;
  /** The names of the faults within its premises under which it is violated. */
  readonly brokenUnder: readonly string[];
}

/** A protocol with its claims and results. */
export interface Subject {
  /** The name of the page's file without `.md`, and of the folder with its pictures. It needs no escaping in a link. */
  readonly file: string;
  readonly title: string;
  /** Markdown: a comment that says what wrote the page. */
  readonly origin: string;
  /** Markdown: the few lines between the title and the promises. */
  readonly opening: readonly string[];
  /** Markdown: the paragraphs that say why the promises hold together. */
  readonly argument?: readonly string[];
  readonly election?: Election | undefined;
  /** What its processes are, if not all of them are candidates, such as “one of which is the store”. */
  readonly cast?: string | undefined;
  /** Whether its model declares requests. */
  readonly hasRequests?: boolean;
  /** The address of the manual's glossary, if the page can link to it. */
  readonly glossary?: string;
  /** Markdown: the paragraphs on what the searches left out. */
  readonly leftOut?: readonly string[];
  /** Whether its variants, its scenarios and some of its claims stand on a second page. */
  readonly hasSecondPage?: boolean;
  /** Markdown: the role diagram with its caption, if there is one. */
  readonly roles?: string | undefined;
  /** Markdown: the paragraphs on whether an election recovers from each fault. */
  readonly recovery?: readonly string[] | undefined;
  /** The claims that a trace can refute. */
  readonly claims: readonly Explained[];
  /** The `sometimes` claims, including all witnesses. */
  readonly examples: readonly Claim[];
  readonly explored: readonly Explored[];
  /** The names in formulas, such as `led(p, e)`, with their meanings. The page lists those that it uses. */
  readonly terms?: Readonly<Record<string, string>>;
  /** Markdown: further sections. */
  readonly appendix?: readonly string[];
  readonly variants?: readonly Variant[];
  /** Draws a counterexample. */
  readonly draw: (trace: Trace, title: string) => string;
}

/** Makes a link to the section of a claim. Its text is the title of the claim by default. */
export type LinkTo = (claim: string, text?: string) => string;

/** The same protocol with other parameters. It is a section of the page. */
export interface Variant extends Pick<Subject, "title" | "claims" | "explored"> {
  /** The place of the section, for links. */
  readonly place: string;
  /** Markdown: the paragraphs below its heading. */
  writeOpening(linkTo: LinkTo): readonly string[];
}

/** A finding with its exploration. */
export interface Result {
  readonly explored: Explored;
  readonly finding: Finding;
}

/** Whether a claim is made under any faults. The others are probes, which are checked to show where they hold. */
export function isPromise({ claim }: Explained): boolean {
  return claim.under.length > 0;
}

/** The results for a claim in all explorations that decided it. */
export function listResults(all: readonly Explored[], name: string): readonly Result[] {
  return all.flatMap((explored) => {
    const finding = explored.findings.find(({ claim }) => claim === name);
    return finding === undefined ? [] : [{ explored, finding }];
  });
}

/** Where a claim is violated, the shortest counterexample first. */
export function listFailures(all: readonly Explored[], name: string): readonly Result[] {
  const length = ({ finding }: Result): number => finding.steps ?? Number.MAX_SAFE_INTEGER;
  return listResults(all, name)
    .filter(({ finding }) => finding.verdict === "violated")
    .sort((a, b) => length(a) - length(b));
}
