/** What a page of the manual calls a claim, and on which of its two pages the claim stands. */
import type { Row } from "../../../model/catalogue/index.ts";
import { type Explained, isPromise, type Subject } from "../../../model/output/pages/subject.ts";
import { standardClaimNames } from "../../../model/output/text/standard-names.ts";
import type { Claim } from "../../../spec/claim.ts";
import { findTitle, titled } from "../../../spec/titles.ts";

/**
 * Promises about options that a host uses only on request, or that need transfers to be off. The table of promises lists
 * them, and the second page explains them.
 */
const aboutOptions: Readonly<Record<string, readonly string[]>> = {
  "raft-production": [
    "no term without pre-votes",
    "who heard from a leader votes for nobody else",
    "a learner votes or leads, or a witness leads",
    "a lease read is never stale",
    "a transfer ends",
    "a transfer is given up cleanly",
    "a follower refuses its own leader's pre-vote",
  ],
};

/** By page and section: places of version 0.5.0 that a git host made from the headings of that time. */
export const formerPlaces: Readonly<Record<string, Subject["formerPlaces"]>> = {
  "itai-rodeh": {
    "itai-rodeh-no-rounds": [
      "at-most-one-leads-1",
      "the-elected-is-the-last-1",
      "somebody-stays-in-the-running-1",
      "followers-agree-1",
    ],
  },
  "raft-production": {
    "never-a-learner-votes-or-leads-or-a-witness-leads": ["never-a-learner-votes-or-leads-or-a-witness-leads-1"],
    "a-leader-comes-to-stay-whatever-is-drawn": ["a-leader-comes-to-stay-whatever-is-drawn-1"],
    "never-a-follower-refuses-its-own-leader-s-pre-vote": ["never-a-follower-refuses-its-own-leaders-pre-vote"],
    "never-a-voter-refuses-a-pre-vote-to-whom-it-elected": ["never-a-voter-refuses-a-pre-vote-to-whom-it-elected-1"],
    "raft-production-priorities": ["at-most-one-leads"],
  },
  "token-ring": {
    "token-ring-bare": ["at-most-one-leads-1", "followers-agree-1"],
    "token-ring-skip-regenerate": ["at-most-one-leads-2"],
  },
};

/** What these algorithms call the number that keeps rising. The leaders of the last two have no epoch. */
const epochWords: Readonly<Record<string, string>> = {
  raft: "term",
  "raft-production": "term",
  "raft-log": "term",
  synod: "ballot",
  "itai-rodeh": "round",
};

/** What an algorithm calls its epochs; `undefined` if it has none. */
export function nameEpoch({ algorithm, model }: Pick<Row, "algorithm" | "model">): string | undefined {
  return model.epochs === undefined ? undefined : (epochWords[algorithm] ?? "epoch");
}

/** A claim that all algorithms share speaks of epochs. For Raft it speaks of terms, and of neither if leaders have none. */
export function inOwnWords<C extends Claim>(claim: C, row: Pick<Row, "algorithm" | "model">): C {
  const epoch = nameEpoch(row);
  if (epoch === "epoch") return claim;
  if (epoch !== "term") return { ...claim, words: claim.words.replace("leaders of the same epoch", "leaders") };
  const translate = (text: string): string => text.replaceAll(/\b(a)n epoch/gi, "$1 term").replaceAll("epoch", "term");
  const title = translate(findTitle(claim) ?? claim.name);
  return { ...claim, words: translate(claim.words), ...(title !== claim.name && titled(claim.name, title)) };
}

/** A claim with its name in the literature, and with its page. */
export function place(explained: Explained, { id }: Pick<Row, "id">): Explained {
  const { name } = explained.claim;
  const isRecovery = name === "recovery";
  return {
    ...explained,
    isRecovery,
    standardName: isRecovery ? "Liveness" : standardClaimNames[name],
    isAside: !isPromise(explained) || aboutOptions[id]?.includes(name) === true,
  };
}
