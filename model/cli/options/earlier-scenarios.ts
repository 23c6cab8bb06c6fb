/** Reads the scenario of a checkpoint, or of a part of `walks`, whose crisis meant something else when it was written. */

import { isDeepStrictEqual } from "node:util";
import { readSubject } from "../../checker/explicit/checkpoint/index.ts";
import { bothWays, calmScenario, type Scenario } from "../../checker/index.ts";
import { changesFrom, type ScenarioGiven } from "./scenario.ts";

/** A field that a crisis has set differently in earlier releases. */
interface EarlierMeaning {
  /** As it is typed. */
  readonly crisis: string;
  readonly field: keyof Scenario;
  readonly value: Scenario[keyof Scenario];
  /** The versions whose parts of `walks` have it, and the arguments that set it. A checkpoint names its scenario itself. */
  readonly inParts?: { readonly versions: RegExp; readonly args: readonly string[] };
}

/** The links of three processes. Every further process was cut off. */
const linksOfThree = bothWays([
  [1, 2],
  [1, 3],
]);

const earlierMeanings: readonly EarlierMeaning[] = [
  { crisis: "leader-crash", field: "crashing", value: undefined },
  { crisis: "paused-process", field: "missedTicks", value: 3 },
  {
    crisis: "fast-clock",
    field: "extraTicks",
    value: 3,
    inParts: { versions: /^0\.[1-3]\./, args: ["--extra-ticks", "3"] },
  },
  {
    crisis: "late-messages",
    field: "lateTicks",
    value: 2,
    inParts: { versions: /^0\.[1-3]\./, args: ["--late-ticks", "2"] },
  },
  {
    crisis: "missing-link",
    field: "links",
    value: linksOfThree,
    inParts: { versions: /^0\.[1-4]\./, args: ["--links", "1-2,1-3"] },
  },
];

/** What the crisis has meant, unless another option sets that field. */
function findMeaning(given: ScenarioGiven): EarlierMeaning | undefined {
  const changes = changesFrom(given);
  return earlierMeanings.find(({ crisis, field }) => crisis === given.crisis && !(field in changes));
}

/**
 * The scenario of a checkpoint, if it is one that its crisis had in an earlier release; otherwise `undefined`.
 *
 * @param asked - today's scenario of the crisis
 * @param usual - the same with the ticks that follow from the timers alone, which a fault also had for a while
 * @throws InputError with a code `checkpoint-…` if the bytes are no checkpoint
 */
export function findEarlierScenario(
  checkpoint: Iterable<Uint8Array>,
  given: ScenarioGiven,
  { asked, usual }: { readonly asked: Scenario; readonly usual: Scenario },
): Scenario | undefined {
  const meaning = findMeaning(given);
  if (meaning === undefined) return undefined;
  const { field, value } = meaning;
  const stored = readSubject(checkpoint)[field];
  const isStored = (candidate: unknown): boolean => isDeepStrictEqual(candidate, stored);
  if (isStored(asked[field]) || ![value, usual[field]].some(isStored)) return undefined;
  const { [field]: _, ...rest } = usual;
  return (stored === undefined ? rest : { ...rest, [field]: stored }) as Scenario;
}

/** A part stores its command, and not its scenario. These further arguments give its crisis the meaning of its version. */
export function listEarlierArguments(given: ScenarioGiven, version: string): readonly string[] {
  const { field, inParts } = findMeaning(given) ?? {};
  const hasSameLinks = field === "links" && (given.nodes ?? calmScenario.nodes) <= 3;
  return inParts?.versions.test(version) === true && !hasSameLinks ? inParts.args : [];
}
