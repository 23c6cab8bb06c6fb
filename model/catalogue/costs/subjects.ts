/** The elections whose costs are computed: how they start, what is counted, and formulas from the literature. */

import { itaiRodehModelWith } from "../../../impl/algorithms/itai-rodeh/model.ts";
import { bullyMessagesMax } from "../../../spec/algorithms/bully/message-bounds.ts";
import {
  announcementMessages,
  changRobertsMessagesAtLeast,
  changRobertsMessagesAtMost,
  changRobertsMessagesOnAverage,
  dolevKlaweRodehMessagesAtMost,
  hirschbergSinclairMessagesAtMost,
  leLannMessagesAtMost,
} from "../../../spec/algorithms/ring/message-bounds.ts";
import type { Model } from "../../../spec/model.ts";
import type { Configuration } from "../../../spec/vocabulary.ts";
import type { Choose, CountedFrom } from "../../checker/index.ts";
import { type Algorithm, type AlgorithmName, anyModel, type ForSomeAlgorithms, registry } from "../registry.ts";
import { arrangements, arrangementsUpToRotation, drawnRing } from "./arrangements.ts";
import { bullyAtRest } from "./at-rest.ts";
import { fewLots, itaiRodehByLot, manyLots } from "./lots.ts";

/** A formula from the literature, for any number of processes. */
export interface Formula {
  readonly words: string;
  readonly of: (size: number) => number;
  readonly source: string;
}

/** One kind of election, whose costs are computed for several numbers of processes. */
export interface CostSubject {
  /** The name of the algorithm in the registry. */
  readonly algorithm: string;
  /** Which election of the algorithm it is, in words. */
  readonly election: string;
  readonly model: Model;
  readonly from: CountedFrom;
  /** What is counted as a message, in words. */
  readonly counting: string;
  /** Bounds without which there would be infinitely many states. */
  readonly bounds: Algorithm["bounds"];
  /** Whether states that differ by a shift of all epochs are merged. Then epochs need no bound. */
  readonly relativeEpochs: boolean;
  /** All configurations to explore; by default, those of the model. */
  readonly configurations?: (size: number) => readonly Configuration[];
  readonly most?: Formula;
  readonly least?: Formula;
  /** The mean over all these configurations, if each one is equally likely. */
  readonly mean?: Formula;
  /** Draws a configuration for a random run. Absent if there are no random runs. */
  readonly draw?: (size: number, choose: Choose) => Configuration;
  /** The model for random runs; by default, `model`. */
  readonly drawn?: (size: number) => Model;
  /** A formula from the literature to compare the mean of random runs with. */
  readonly besideMean?: Formula;
}

const everyMessage = "every message that is sent";

/**
 * Algorithms that declare their epochs, but are explored without relative epochs. They reach few epochs
 * before there is a leader, and this allows a reduction, which cannot be combined with relative epochs.
 */
const withinBounds: readonly string[] = ["invitation", "lease", "stoller", "synod"] satisfies AlgorithmName[];

/** Bounds that are needed even with relative epochs: epochs drift apart, or there are too many states. */
const boundsInAllEpochs: Readonly<Record<string, Algorithm["bounds"]>> = {
  "raft-log": { spread: 2 },
  "raft-production": { inflight: 4, spread: 1 },
} satisfies ForSomeAlgorithms<unknown>;

/** Bounds that no election of up to six processes reaches, so that nothing is cut off. */
const wideBounds: Readonly<Record<string, CostSubject["bounds"]>> = {
  paxos: { epoch: 4, ballot: 30 },
  invitation: { counter: 6 },
} satisfies ForSomeAlgorithms<unknown>;

const changRobertsSource = "Chang and Roberts, 1979, and n for the announcement";

const changRobertsMean: Formula = {
  words: "n·H(n) + n",
  of: (size) => changRobertsMessagesOnAverage(size) + size,
  source: changRobertsSource,
};

/** Chang and Roberts count only ids. The announcement takes one more message for each link of the ring. */
const changRobertsOfEveryArrangement: CostSubject = {
  ...beginningOf("chang-roberts"),
  counting: "ids and announcements, in every arrangement of the ids on the ring",
  configurations: (size) => arrangementsUpToRotation(size).map((processes) => ({ processes, parameters })),
  most: { words: "n(n+1)/2 + n", of: (size) => changRobertsMessagesAtMost(size) + size, source: changRobertsSource },
  least: { words: "2n-1 + n", of: (size) => changRobertsMessagesAtLeast(size) + size, source: changRobertsSource },
  mean: changRobertsMean,
  draw: drawing("chang-roberts"),
  besideMean: changRobertsMean,
};
const parameters = registry["chang-roberts"]!.model.parameters ?? null;

/** The other ring algorithms with ids. The formulas in their papers are upper bounds that need not be reached. */
const ringsOfIds: Readonly<Record<string, CostSubject>> = {
  lelann: ringOfIds("lelann", {
    words: "n²",
    of: leLannMessagesAtMost,
    source: "Le Lann, 1977",
  }),
  "hirschberg-sinclair": ringOfIds("hirschberg-sinclair", {
    words: "8n(1+⌈log₂n⌉) + n",
    of: (size) => hirschbergSinclairMessagesAtMost(size) + announcementMessages(size),
    source: "Hirschberg and Sinclair, 1980, and n for the announcement: a bound that need not be met",
  }),
  "dolev-klawe-rodeh": ringOfIds("dolev-klawe-rodeh", {
    words: "2n⌊log₂n⌋ + n + n",
    of: (size) => dolevKlaweRodehMessagesAtMost(size) + announcementMessages(size),
    source: "Dolev, Klawe and Rodeh, 1982, and n for the announcement: a bound that need not be met",
  }),
} satisfies ForSomeAlgorithms<unknown>;

const bullySubjects: readonly CostSubject[] = [
  beginningOf("bully"),
  {
    ...crashOf("bully", "crash at rest"),
    model: bullyAtRest,
    counting: "Election, Answer and Coordinator",
    most: {
      words: "n²-n-1",
      of: bullyMessagesMax,
      source: "the count of the textbooks, after Garcia-Molina, 1982",
    },
  },
  { ...crashOf("bully", "crash"), counting: "Election, Answer and Coordinator" },
];

/** Random runs use as many identities as processes, as in the paper. The explored states have two identities. */
const itaiRodehSubjects: readonly CostSubject[] = [beginningOf("itai-rodeh")].map((subject) => ({
  ...subject,
  // No message overtakes another here, so rounds need no numbers, and there are finitely many states without a bound.
  model: anyModel(itaiRodehModelWith(fewLots)),
  bounds: {},
  relativeEpochs: false,
  draw: drawing("itai-rodeh", manyLots),
  drawn: itaiRodehByLot,
  besideMean: {
    words: "n·log₂n",
    of: (size) => size * Math.log2(size),
    source: "Itai and Rodeh, 1990: the order of the mean, with n identities to be drawn",
  },
}));

/** The elections of algorithms that need more than {@link usual}. */
const special: Readonly<Record<string, readonly CostSubject[]>> = {
  "chang-roberts": [changRobertsOfEveryArrangement],
  ...Object.fromEntries(Object.entries(ringsOfIds).map(([name, subject]) => [name, [subject]])),
  "itai-rodeh": itaiRodehSubjects,
  bully: bullySubjects,
} satisfies ForSomeAlgorithms<unknown>;

/** The elections of an algorithm whose costs are computed. */
export function costSubjectsOf(algorithm: string): readonly CostSubject[] {
  return special[algorithm] ?? usual(algorithm);
}

/** Elections from the start and after a crash. In a ring, the processes are placed in every order. */
function usual(algorithm: string): readonly CostSubject[] {
  const subjects = [beginningOf(algorithm), crashOf(algorithm, "crash at rest"), crashOf(algorithm, "crash")];
  const { family, model } = registry[algorithm]!;
  if (family !== "ring") return subjects;
  return subjects.map((subject) => ({
    ...subject,
    counting: `${everyMessage}, in every arrangement of the processes on the ring`,
    configurations: (size) =>
      arrangements(size).map((processes) => ({ processes, parameters: model.parameters ?? null })),
  }));
}

/** An election in which all processes start together, with the ids in every order on the ring. */
function ringOfIds(algorithm: string, most: Formula): CostSubject {
  const { model } = registry[algorithm]!;
  return {
    ...beginningOf(algorithm),
    counting: `${everyMessage}, in every arrangement of the ids on the ring`,
    configurations: (size) =>
      arrangementsUpToRotation(size).map((processes) => ({ processes, parameters: model.parameters ?? null })),
    draw: drawing(algorithm),
    most,
    besideMean: most,
  };
}

/** Draws an order of the processes on the ring. All orders are equally likely. */
function drawing(
  algorithm: string,
  parametersOf: (size: number) => unknown = () => registry[algorithm]!.model.parameters ?? null,
): NonNullable<CostSubject["draw"]> {
  return (size, choose) => ({ processes: drawnRing(size, choose), parameters: parametersOf(size) });
}

function beginningOf(algorithm: string): CostSubject {
  const { model, bounds: ownBounds } = registry[algorithm]!;
  const bounds = wideBounds[algorithm] ?? ownBounds;
  const election = "all begin together";
  const relativeEpochs = model.epochs !== undefined && !withinBounds.includes(algorithm);
  const common = { algorithm, election, model, from: "beginning", counting: everyMessage } as const;
  return { ...common, relativeEpochs, bounds: relativeEpochs ? (boundsInAllEpochs[algorithm] ?? {}) : bounds };
}

function crashOf(algorithm: string, from: Exclude<CountedFrom, "beginning">): CostSubject {
  const election =
    from === "crash"
      ? "the leader crashes at any moment after all have followed it"
      : "the leader crashes when all follow it and nothing is in flight";
  return { ...beginningOf(algorithm), election, from };
}
