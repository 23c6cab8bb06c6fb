/** What a page of the manual calls a claim, and on which of its two pages the claim stands. */
import type { Row } from "../../../model/catalogue/index.ts";
import { type Explained, isPromise } from "../../../model/output/pages/subject.ts";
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
