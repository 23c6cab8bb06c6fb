/** What a decision says about the declarations of its model, in words. */
import type { Decision, Declaration, Verdict } from "../../checker/index.ts";
import { listed, printable } from "./words.ts";

/** Names of claims in quotation marks, as a list in words. */
export function quoteAll(names: readonly string[]): string {
  return listed(names.map((name) => `“${printable(name)}”`));
}

/** What to say of claims that lack a declaration. Each sentence gives the condition under which it is true. */
const advice: Readonly<Record<Declaration, (names: string, isOne: boolean) => string>> = {
  relativeEpochs: (names, isOne) =>
    `${names} ${isOne ? "reads" : "read"} epochs, so not all epochs were explored. If ${isOne ? "it" : "each"} depends only on differences between epochs, mark it with { relativeEpochs: true }.`,
  mayForget: (names) =>
    `With relative epochs, the history variable of ${names} forgets old epochs. If an entry can never again change the answer of a claim once all processes and messages have later epochs, mark the claim with { mayForget: true }. That is false if it compares or counts entries of different epochs, or looks back at a finished one. Otherwise check it with a bound on epochs.`,
  saturation: (names) =>
    `Gaps between epochs were not merged for ${names}. If a claim only compares epochs by their order, mark it with { saturation: 2 }.`,
  "epochs.saturation": () =>
    "Epochs can drift apart without end. If the protocol only compares them by their order, copies them and raises them by 1, declare that: add saturation: 2 to epochs. Or delete epochs: check, matrix and docs then follow the terms through your code.",
};

/** The declarations that are missing, that are only tested, or that have no effect. */
export function describeDeclarations(all: readonly Decision[]): readonly string[] {
  const verdicts = all.flatMap((decision) => decision.verdicts);
  return [
    ...Object.entries(advice).flatMap(([declaration, advise]) => {
      // A witness that was not seen says itself why.
      const lacking = verdicts.filter(({ undeclared, witnessOf }) => undeclared === declaration && !witnessOf);
      const names = [...new Set(lacking.map(({ claim }) => claim))];
      return names.length === 0 ? [] : [advise(quoteAll(names), names.length === 1)];
    }),
    ...describeObstacles(verdicts, all.length > 1),
    ...describeObstaclesOfRequests(verdicts),
    ...new Set(all.flatMap(({ contradiction }) => (contradiction ? describeContradiction(contradiction) : []))),
    ...new Set(all.flatMap(({ unfollowed }) => (unfollowed ? describeUnfollowed(unfollowed) : []))),
    ...(all.some(({ foreign }) => foreign)
      ? [
          "The verdicts need a dump that leaves nothing out. That is tested, not proved: other runs to the same dumps gave the same answers.",
        ]
      : []),
    ...new Set(all.flatMap(({ unused = [] }) => unused.map((sentence) => `Not used: ${printable(sentence)}`))),
  ];
}

function describeContradiction(use: string): string {
  return `The declaration “epochs” is not used, since ${printable(use)}.`;
}

function describeUnfollowed(obstacle: string): string {
  return `The declaration “epochs” was only tested with some terms: ${printable(obstacle)}.`;
}

/** Why claims were not decided for all terms, and up to which term they were. */
export function describeObstacles(verdicts: readonly Verdict[], hasRows: boolean): readonly string[] {
  const obstacles = [...new Set(verdicts.flatMap(({ obstacle }) => obstacle ?? []))];
  return obstacles.map((obstacle) => {
    const bounds = verdicts.filter((one) => one.obstacle === obstacle).map(({ bounds }) => findTermBound(bounds));
    const isAlike = bounds.every((most) => most !== undefined && most === bounds[0]);
    const ofOne = isAlike ? `terms were checked up to ${bounds[0]}` : "not all terms were checked";
    const result = hasRows ? "some rows are not decided for all terms" : ofOne;
    return `${printable(obstacle.replace(/^[a-z]/, (letter) => letter.toUpperCase()))}, so ${result}.`;
  });
}

/** The pieces of the user's code that the reasons of the tracker name, each with its backticks. */
export function listQuotedCode(all: readonly Decision[]): readonly string[] {
  const reasons = all.flatMap(({ verdicts, contradiction, unfollowed }) => [
    ...verdicts.flatMap(({ obstacle, withRequests }) => [obstacle, withRequests?.obstacle]),
    contradiction,
    unfollowed,
  ]);
  // An expression comes before its file and line, and can have backticks of its own.
  const code = /`.+?`(?= in .+?:\d+ )|(?<=^the variable )`.+?`/;
  return [...new Set(reasons.flatMap((reason = "") => code.exec(printable(reason)) ?? []))];
}

/** Why claims that hold for all terms were not decided for them with further requests. */
function describeObstaclesOfRequests(verdicts: readonly Verdict[]): readonly string[] {
  const sentences = verdicts.flatMap(({ withRequests }) => {
    if (withRequests?.obstacle === undefined) return [];
    const requests = withRequests.same === 0 ? "requests" : "more requests";
    return `With ${requests}, ${printable(withRequests.obstacle)}, so not all terms were checked.`;
  });
  return [...new Set(sentences)];
}

/** The bound on the field that grows, if only one does. */
function findTermBound(bounds: Verdict["bounds"] = {}): number | undefined {
  const { inflight: _, depth: __, ...ofFields } = bounds;
  const all = Object.values(ofFields);
  return all.length === 1 ? all[0] : undefined;
}
