/** What the crisis matrix says about an algorithm, for the opening of its page. */
import type { Row } from "../../../model/catalogue/index.ts";
import { pinned, pinnedRecoveries, pinnedRequests } from "../../../model/catalogue/pins.ts";
import { mapOf } from "../../../model/matrix/map.ts";
import { electsInMinority, type MinorityAnswer } from "../../../model/matrix/minority.ts";
import type { Election } from "../../../model/output/pages/subject.ts";
import { atMostOneLeads } from "../../../spec/claims/election.ts";
import { partition } from "../../../spec/crisis.ts";
import { nameEpoch } from "./placement.ts";

const map = mapOf(pinned, pinnedRecoveries, pinnedRequests);

const minorityRemarks: Readonly<Record<MinorityAnswer, readonly string[]>> = {
  yes: ["**Each side can elect a leader**, so the minority may fence out the majority."],
  no: ["The minority cannot elect a leader on its own."],
  "no ≤": ["The minority cannot elect a leader on its own (checked within bounds)."],
  undecided: [],
};

/** The recorded answers of a row. *Fenced* does not tell whether a minority elects, so a small search adds that. */
export function readElection(row: Row): Election {
  const answers = Object.values(map[row.id]!).map(({ crisis, marks: [leaders, recovery] }) => {
    const asksMinority = crisis === partition.name && leaders.word === "fenced";
    return {
      fault: crisis,
      leaders,
      recovery,
      remarks: asksMinority ? minorityRemarks[electsInMinority(row)] : [],
    };
  });
  return {
    answers,
    recoveryLink: "../concepts/matrix.md",
    epoch: nameEpoch(row),
    lacksMutualExclusion: !row.model.claims.some(({ name }) => name === atMostOneLeads().name),
  };
}
