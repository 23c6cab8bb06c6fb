/** Claims about the token ring. */
import { always, type Claim, sometimes } from "../../claim.ts";
import { atMostOneLeads, epochsNeverGoBack, followersAgree, oneLeaderPerEpoch } from "../../claims/election.ts";
import {
  amnesia,
  type Crisis,
  calm,
  crashAndReturn,
  duplicatedMessage,
  everythingBut,
  leaderCrash,
  lostMessage,
  reorderedMessages,
} from "../../crisis.ts";
import type { History } from "../../history.ts";
import { titled } from "../../titles.ts";
import type { ProcessId } from "../../vocabulary.ts";
import { leads, type View, type World } from "../../world.ts";
import type { TokenRing, TokenRingParameters } from "./vocabulary.ts";

/** Which token was sent to which process: pairs of generation and receiver, sorted. */
export type ReceiversOfTokens = readonly (readonly [generation: number, to: ProcessId])[];

/** History variable: the receivers to which each token was sent by its maker. */
export const receiversOfTokens: History<TokenRing, ReceiversOfTokens> = {
  name: "receivers of tokens",
  words: "which token was given to which process, from the beginning",
  initial: [],
  next: (history, _before, { status, state }) => {
    if (status !== "up" || state.role !== "passing") return history;
    const { generation, to } = state;
    if (history.some(([known, receiver]) => known === generation && receiver === to)) return history;
    return [...history, [generation, to] as const].sort(([a, p], [b, q]) => a - b || p - q);
  },
  shift: (history, shift) =>
    history.map(([generation, to]) => [shift(generation), to] as const).filter(([generation]) => generation >= 0),
};

/** Claims that a token is never sent to two processes, neither at the same time nor one after the other. */
export const aTokenIsGivenToOne: Claim<TokenRing> = always<TokenRing, ReceiversOfTokens>(
  "a token is given to one",
  (world) => new Set(world.history.map(([generation]) => generation)).size === world.history.length,
  {
    ...titled("a token is given to one", "no token is given to two processes"),
    words: "No token is ever given to two processes.",
    formula: "□ ∀g, p, q: given(g, p) ∧ given(g, q) ⇒ p = q",
    under: everythingBut("amnesia", "lost write"),
    history: receiversOfTokens,
    witness: sometimes<TokenRing>(
      "a token is given",
      (world) => world.processes.some(({ state }) => state?.role === "passing"),
      { words: "A process has made a token and given it to another.", formula: "EF ∃p: passing(p)" },
    ),
    relativeEpochs: true,
    mayForget: true,
  },
);

/** Claims that the newest token is in one place only: if it is in flight to one process, no other process has it. */
export const oneNewestToken: Claim<TokenRing> = always<TokenRing>(
  "one newest token",
  (world) => {
    const newest = newestGeneration(world);
    return world.processes.filter((view) => hasToken(view, newest)).length <= 1;
  },
  {
    ...titled("one newest token", "at most one has the newest token"),
    words: "At most one process holds the token of the newest generation or is about to receive it.",
    formula: "□ ∀p, q: token(p, newest) ∧ token(q, newest) ⇒ p = q",
    under: everythingBut("amnesia", "lost write"),
    witness: sometimes<TokenRing>(
      "a token travels",
      (world) => world.processes.some((view) => tokensTo(view).length > 0),
      { words: "A token is on its way.", formula: "EF ∃p: tokens(p) ≠ ∅" },
    ),
    relativeEpochs: true,
  },
);

/** Shows that if the first leader crashes, the ring can have another one. */
export const leaderAfterCrash: Claim<TokenRing> = sometimes<TokenRing>(
  "a leader after a crash",
  (world) => world.processes[1]?.status === "down" && world.processes.some(leads),
  {
    words: "The process that was given the first token is down, and another leads.",
    formula: "EF (down(second) ∧ ∃p: leads(p))",
    under: [leaderCrash],
    relativeEpochs: true,
  },
);

/** Shows that the ring can skip a process that crashed before it took the token. This is the effect of `skip`. */
export const crashedProcessIsSkipped: Claim<TokenRing> = sometimes<TokenRing>(
  "a crashed process is skipped",
  (world) => world.processes[1]?.status === "down" && world.processes[2] !== undefined && leads(world.processes[2]),
  {
    words: "The process that was given the first token is down, and its successor leads.",
    formula: "EF (down(second) ∧ leads(third))",
    under: [leaderCrash],
    relativeEpochs: true,
  },
);

/** Shows that the ring can have a leader although a token was lost. This is the effect of `skip` and `regenerate`. */
export const leaderAfterLoss: Claim<TokenRing> = sometimes<TokenRing>(
  "a leader after a loss",
  (world) => world.faults.losses > 0 && world.processes.some((view, place) => place !== 1 && leads(view)),
  {
    words: "A message was lost, and a process leads that was not given the first token.",
    formula: "EF (losses > 0 ∧ ∃p ≠ second: leads(p))",
    under: [lostMessage],
    relativeEpochs: true,
  },
);

/** The claims about the token ring with these mechanisms. Without generations there are none about epochs. */
export function tokenRingClaimsWith(parameters: TokenRingParameters): readonly Claim<TokenRing>[] {
  const timely = whereSilenceMeansDeath(parameters);
  const { skip, regenerate } = parameters;
  // The effect of a mechanism is claimed only if the mechanism is on. Otherwise it is still checked.
  const recovery = [
    leaderAfterCrash,
    skip ? crashedProcessIsSkipped : { ...crashedProcessIsSkipped, under: [] },
    skip || regenerate ? leaderAfterLoss : { ...leaderAfterLoss, under: [] },
  ];
  // Without epochs, a process that still follows a crashed leader disagrees with the next one. That takes four processes.
  const withoutCrashes = timely.filter(({ hazards }) => !hazards.includes("crash"));
  if (!parameters.generations) return [atMostOneLeads(timely), followersAgree(withoutCrashes), ...recovery];
  return [
    oneLeaderPerEpoch(everythingBut("amnesia", "lost write")),
    aTokenIsGivenToOne,
    oneNewestToken,
    {
      ...epochsNeverGoBack<TokenRing>(({ generation }) => generation, everythingBut("amnesia", "lost write")),
      relativeEpochs: true,
    },
    followersAgree(everythingBut("amnesia", "lost write")),
    atMostOneLeads(timely),
    ...recovery,
  ];
}

/** Every claim about the token ring with all its mechanisms. */
export const tokenRingClaims: readonly Claim<TokenRing>[] = tokenRingClaimsWith({
  generations: true,
  skip: true,
  regenerate: true,
});

/**
 * The crises in which no working leader is suspected. Each happens once at most, since a second
 * lost heartbeat would be too many.
 *
 * @remarks
 * A process that restarts may make a token of its own, or stay silent. This does no harm if only
 * the leader's successor replaces tokens. Otherwise it does no harm if generations make its token
 * outdated, and if the maker of a token that is not taken soon hears from a leader or sends the
 * token to the next process.
 */
function whereSilenceMeansDeath({ generations, skip, regenerate }: TokenRingParameters): readonly Crisis[] {
  const inAnyRing = [calm, leaderCrash, lostMessage, duplicatedMessage, reorderedMessages];
  const isReturnHarmless = !regenerate || (generations && skip);
  return isReturnHarmless ? [...inAnyRing, crashAndReturn, amnesia] : inAnyRing;
}

/** The newest generation that any process has seen, or that is in flight. */
function newestGeneration(world: World<TokenRing>): number {
  return Math.max(...world.processes.flatMap((view) => [view.state?.generation ?? 0, ...tokensTo(view)]));
}

/** Whether a process has taken the token of a generation, or has it in its inbox. */
function hasToken(view: View<TokenRing>, generation: number): boolean {
  const { leader, epoch } = view.leadership;
  return tokensTo(view).includes(generation) || (leader === view.process && epoch === generation);
}

/** The generations of the tokens in flight to a process. */
function tokensTo({ inbox }: View<TokenRing>): readonly number[] {
  return inbox.flatMap(({ message }) => (message.type === "token" ? [message.generation] : []));
}
