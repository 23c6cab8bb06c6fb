/** `interregnum matrix ./my-protocol.ts`: one protocol under every crisis. */

import type { Claim } from "../../../../spec/claim.ts";
import type { Entry } from "../../../catalogue/index.ts";
import { usualStatesOfACell } from "../../../checker/decide/index.ts";
import { entriesFor } from "../../../matrix/any-protocol.ts";
import { isElection } from "../../../matrix/election.ts";
import type { Question } from "../../../matrix/findings.ts";
import { listImpliedOf } from "../../load/implied.ts";
import { type Subject, subjectOf } from "../../load/subject.ts";
import type { Context } from "../../options/command.ts";
import { type everyCrisisOptions, findGiven, readAs, readProtocol } from "../../options/every-crisis.ts";
import type { Given } from "../../options/options.ts";
import { watched } from "../../process/progress.ts";
import { entriesOfTheMatrix, type Loadable } from "./matrix-runs.ts";
import { canLoadAgain } from "./matrix-source.ts";

/** The options that say how the protocol is explored. */
interface ProtocolGiven extends Given<typeof everyCrisisOptions> {
  readonly "max-states": number | undefined;
  readonly "max-call": number | undefined;
  readonly safe: boolean;
  readonly json: boolean;
  readonly trace?: boolean | undefined;
  readonly expect?: string | undefined;
}

const usualMostCall = 10;

/** One protocol, and its cells. */
interface OneProtocol {
  readonly subject: Subject;
  readonly entries: readonly Entry[];
  readonly loadable?: Loadable | undefined;
  readonly question: Question;
  /** What it promises as an election, beside its claims. */
  readonly implied?: readonly Claim[];
  /** The time limit for one call of a user's function, in seconds. */
  readonly mostSeconds?: number;
}

/**
 * The named protocol under every crisis: its rows of the whole matrix, or a new row for it.
 *
 * @param hasReport - whether the caller's report says which parts of the model have no effect
 * @throws InputError if there is no such protocol, or if an option does not suit it
 */
export async function protocolFrom(
  argument: string,
  given: ProtocolGiven,
  context: Context,
  hasReport = false,
): Promise<OneProtocol> {
  const subject = await subjectOf(argument, context, hasReport);
  const question = { safety: true, recovery: !given.safe, mostStates: given["max-states"] ?? usualStatesOfACell };
  const isUsual = findGiven(given) === undefined && given.expect === undefined;
  const known = entriesOfTheMatrix.filter(({ algorithm }) => algorithm === argument);
  if (isUsual && known.length > 0) {
    return {
      subject,
      entries: known,
      question: { ...question, mostStates: given["max-states"], isBrief: !given.json && given.trace !== true },
    };
  }
  const protocol = readAs("matrix", () => readProtocol(argument, subject, given));
  const mostSeconds = given["max-call"] ?? usualMostCall;
  // These call the protocol's functions for the first time. If one never returns, the error must name it.
  const entries = await context.terminal.interruptible(
    async (signal) => readAs("matrix", () => entriesFor(protocol, true, signal)),
    mostSeconds,
  );
  const setting = { ...protocol, requests: protocol.changes?.requests };
  const elects = await context.terminal.interruptible(
    (signal) => watched(isElection(setting, { signal }), context.terminal),
    mostSeconds,
  );
  const source = { argument, directory: context.terminal.directory, given };
  const loadable = canLoadAgain(subject) ? { source, entries } : undefined;
  return {
    subject,
    entries,
    loadable,
    question: { ...question, recovery: question.recovery && elects },
    implied: elects ? listImpliedOf(subject) : [],
    ...(subject.isBuiltIn ? {} : { mostSeconds }),
  };
}
