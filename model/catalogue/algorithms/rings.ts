/** Entries for elections in a ring outside the matrix: why their premises are needed. */

import { dolevKlaweRodehModel } from "../../../impl/algorithms/dolev-klawe-rodeh/model.ts";
import { itaiRodehModelWith } from "../../../impl/algorithms/itai-rodeh/model.ts";
import type { ItaiRodehParameters } from "../../../spec/algorithms/itai-rodeh/vocabulary.ts";
import { calmScenario, type Scenario } from "../../checker/index.ts";
import type { Entry, NonClaim } from "../entry.ts";
import { anyModel } from "../registry.ts";

const overtaken: Partial<Scenario> = { network: "unordered", timing: "asynchronous" };

/** The entries that belong to no row. */
export const ringEntries: readonly Entry[] = [
  {
    id: "dolev-klawe-rodeh of four, reordered messages",
    algorithm: "dolev-klawe-rodeh",
    title: "Dolev, Klawe and Rodeh's election of 4 where messages overtake each other",
    row: null,
    crisis: null,
    scenario: { ...calmScenario, nodes: 4, network: "unordered" },
    model: anyModel(dolevKlaweRodehModel),
    why: "the premise that no message overtakes another: three processes are too few to need it",
  },
  {
    ...ofItaiRodeh({ identities: 3, rounds: false, uncounted: 0 }, overtaken),
    id: "itai-rodeh without rounds, overtaken",
    title: "Itai and Rodeh's election without numbers for rounds, where messages overtake each other",
    why: "an identity of an earlier round is taken for one of this round",
  },
  {
    ...ofItaiRodeh({ identities: 3, rounds: true, uncounted: 0 }, { ...overtaken, bounds: { round: 2 } }),
    id: "itai-rodeh, overtaken",
    title: "Itai and Rodeh's election where messages overtake each other",
    why: "what numbers for rounds buy: the same crisis leaves somebody in the running",
  },
  {
    ...ofItaiRodeh({ identities: 2, rounds: false, uncounted: 2 }, { nodes: 4 }),
    id: "itai-rodeh, four that think they are two",
    title: "Itai and Rodeh's election in a ring of 4 that is taken for one of 2",
    why: "without the size of the ring nobody can elect in it by such means (Itai and Rodeh, 1990)",
  },
  {
    ...ofItaiRodeh({ identities: 2, rounds: false, uncounted: 0 }, { nodes: 4 }),
    id: "itai-rodeh of four, without rounds",
    title: "Itai and Rodeh's election of 4 without numbers for rounds",
    why: "rings of up to four are what Fokkink and Pang looked at in PRISM, 2006",
  },
];

/** Known failures of elections in a ring. */
export const ringNonClaims: readonly NonClaim[] = [
  {
    entry: "lelann, reordered messages",
    claim: "at most one leads",
    story:
      "An id returns to its process before a higher one has passed. This process elects itself beside the highest one.",
  },
  {
    entry: "lelann, lost message",
    claim: "the highest is elected",
    story: "The highest id is lost, and a process that decides without it elects another one.",
  },
  {
    entry: "lelann, crash and return",
    claim: "at most one leads",
    story:
      "A process that restarts has lost the higher ids that it has seen. Its own id from before the crash returns, and elects it.",
  },
  {
    entry: "dolev-klawe-rodeh of four, reordered messages",
    claim: "the highest is elected",
    story: "A value of the next phase overtakes one of this phase, and a process compares values of different phases.",
  },
  {
    entry: "dolev-klawe-rodeh, crash and return",
    claim: "at most one leads",
    story:
      "A process that restarts sends its own id again. No other process is active any more, so the id returns and elects a second leader.",
  },
  {
    entry: "itai-rodeh without rounds, overtaken",
    claim: "somebody stays in the running",
    story:
      "A high identity from the round before makes every process passive in this one, and no process is ever elected.",
  },
  {
    entry: "itai-rodeh (no rounds), duplicated message",
    claim: "somebody stays in the running",
    story: "A second copy of an identity arrives in the next round, and makes every process passive.",
  },
  {
    entry: "itai-rodeh, four that think they are two",
    claim: "at most one leads",
    story: "Processes that assume a ring of two take the identity of another process for their own.",
  },
];

function ofItaiRodeh(
  parameters: ItaiRodehParameters,
  scenario: Partial<Scenario>,
): Pick<Entry, "algorithm" | "row" | "crisis" | "scenario" | "parameters" | "model"> {
  return {
    algorithm: "itai-rodeh",
    row: null,
    crisis: null,
    scenario: { ...calmScenario, ...scenario },
    parameters,
    model: anyModel(itaiRodehModelWith(parameters)),
  };
}
