/**
 * The gate for keys and names that the checker does not know. Their author believes that they have an effect.
 *
 * @remarks
 * Users also have keys of their own. So a key is refused only if both its name and its value fit a known key on which a
 * verdict depends. Any other key is reported.
 */
import { type Claim, isLiveness } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import { editDistance, findMeant, simplify, type Tolerance } from "../../../spec/spelling.ts";
import { isPlainObject } from "../../../spec/values.ts";
import { InputError, shown } from "../util/errors.ts";
import { budgetNames } from "./scenario.ts";

/** The parts of a model beside its protocol and its claims. */
export const optionalParts = [
  "parameters",
  "bounds",
  "configurations",
  "initialStates",
  "requests",
  "processName",
  "store",
  "symmetry",
  "epochs",
  "plainState",
] as const;

/** The fields of a scenario. */
export const scenarioKeys: readonly string[] = [
  ...budgetNames,
  ...["nodes", "network", "links", "timing", "start", "cutMessages", "failingLinks", "crashing", "bounds"],
];

/** The parts of a model that only hosts read. */
const forHosts = ["isMessage", "hostEpochs"];
const ofModels: readonly string[] = ["protocol", "claims", ...optionalParts, ...forHosts];
const ofProtocols = [
  ...["name", "init", "step", "durable", "leadership", "timers"],
  ...["hostRequirements", "completeParameters", "namesInParameters"],
];
const ofPrograms = ["foreign", "close"];
const ofEpochs = ["state", "message", "durable", "period", "saturation", "areMadeByFirst"];
const ofSymmetries = ["state", "message", "durable", "request", "parameters"];
const ofHistories = ["name", "words", "initial", "next", "rename", "shift"];
const ofClaims = [
  ...["kind", "name", "words", "formula", "under", "holds", "parts", "calls", "fairness", "history", "witness"],
  ...["withoutRequests", "needs", "relativeEpochs", "mayForget", "saturation", "reason", "source"],
];

/** Without these, a verdict is just as true: they describe something, or choose how to search and what to show. */
const harmless = [
  ...["words", "formula", "reason", "source", "processName", "examples", "traces", "lassos", "profile"],
  ...["symmetry", "reduction", "generate", "rounds", "seed", "checkpoints", "resume", "disk", "crew"],
  ...["maxStates", "maxCells", "maxDepth", "memory", "signal"],
  ...forHosts,
  "namesInParameters",
];

/** The types of the keys that may be absent. */
const optionalTypes: Readonly<Record<string, readonly string[]>> = {
  function: ["configurations", "initialStates", "requests", "period", "rename", "shift", "durable", "request"],
  object: ["parameters", "bounds", "epochs", "plainState", "witness", "history", "needs", "parts", "calls", "under"],
  number: ["saturation", "walks", "steps", ...budgetNames],
};

/** A key that resembles a known one can be refused, so it must be nearer than for a hint. */
const forKeys: Tolerance = { mostEdits: (length) => (length < 4 ? 0 : length < 7 ? 1 : 2), leastBeginning: 4 };

/** The known name of which `typed` is probably a slip: another spelling, its beginning, or one or two wrong letters. */
export function findResembling(typed: string, known: readonly string[]): string | undefined {
  return findMeant(typed, known, forKeys);
}

/**
 * Compares the keys of an object with the known ones.
 *
 * @param owner - what the object is, to begin a sentence: `the scenario`
 * @returns a sentence for each unknown key
 * @throws InputError `key-unknown` for a key that resembles a known one
 */
export function readKeys(
  value: object,
  known: readonly string[],
  owner: string,
  isSlip: typeof isHarmfulSlip = isHarmfulSlip,
): readonly string[] {
  return listUnknown(value, known).map((key) => {
    const meant = findResembling(key, known);
    if (meant !== undefined && isSlip(value, key, meant)) throw refuseKey(key, owner, meant);
    const hint = meant === undefined ? "" : ` Did you mean ${shown(meant)}?`;
    return `The key ${shown(key)} of ${owner} is unknown.${hint}`;
  });
}

/** Whether a key stands for `meant`, and a verdict without it would be wrong. `notes: "…"` cannot stand for `nodes`. */
function isHarmfulSlip(owner: object, key: string, meant: string): boolean {
  if (harmless.includes(meant)) return false;
  const type = typeof Reflect.get(owner, key);
  const present: unknown = Reflect.get(owner, meant);
  if (present !== undefined && present !== null) return typeof present === type;
  const types = Object.keys(optionalTypes).filter((each) => optionalTypes[each]!.includes(meant));
  return types.length === 0 || types.includes(type);
}

/** The same in a model, where people keep settings and functions of their own, such as `config` or `protocols`. */
export function isSlipInModel(model: object, key: string, meant: string): boolean {
  const isMisspelt = findMeant(key, [meant], { ...forKeys, leastBeginning: Number.POSITIVE_INFINITY }) !== undefined;
  const isOwnWord = !isMisspelt || key.startsWith(meant) || key === "initialState";
  const isOwnValue = isSetting(Reflect.get(model, key)) && !["claims", "parameters"].includes(meant);
  return !isOwnWord && !isOwnValue && isHarmfulSlip(model, key, meant);
}

/** Whether a value is data, and neither a function nor a table of functions, as most parts of a model are. */
function isSetting(value: unknown): boolean {
  const parts = isRecord(value) ? Object.values(value) : [value];
  return parts.length > 0 && parts.every((part) => typeof part !== "function");
}

function refuseKey(key: string, owner: string, meant: string): InputError {
  const remedy = `Did you mean ${shown(meant)}? If not, leave the key out.`;
  return new InputError("key-unknown", `the key ${shown(key)} of ${owner} is unknown\n  ${remedy}`);
}

/** The keys of an object that have a value, and are not among the known ones. */
export function listUnknown(value: object, known: readonly string[]): readonly string[] {
  const keys: string[] = [];
  for (const key in value) if (!known.includes(key) && value[key as keyof object] !== undefined) keys.push(key);
  return keys;
}

/**
 * A sentence for each part of a model that the checker does not read.
 *
 * @throws InputError `key-unknown` for a key that resembles a known one
 */
export function listUnused(model: Model): readonly string[] {
  const { protocol, claims, epochs = {}, symmetry = {} } = model;
  const isMisplaced = (name: string): boolean => name in protocol && model[name as keyof Model] === undefined;
  // A protocol may keep helpers and settings beside its functions. These are all required, so none can be misspelt.
  const others = isPlainObject(protocol) ? listUnknown(protocol, [...ofProtocols, ...ofPrograms, ...ofModels]) : [];
  const sentences = [
    ...readKeys(model, ofModels, "the model", isSlipInModel),
    ...ofModels
      .filter(isMisplaced)
      .map((name) => `The protocol has ${shown(name)}: move it to the model, beside the protocol.`),
    ...others.map((key) => `The key ${shown(key)} of the protocol is unknown.`),
    ...readKeys(epochs, ofEpochs, "epochs"),
    ...readKeys(symmetry, ofSymmetries, "symmetry"),
    ...claims.flatMap(listUnusedIn),
  ];
  return [...new Set(sentences)];
}

function listUnusedIn(claim: Claim): readonly string[] {
  const { name, history, witness, needs = {} } = claim;
  return [
    ...readKeys(claim, ofClaims, `the claim ${shown(name)}`),
    ...readKeys(needs, ["words", "isMet", "isCondition", "parameters"], `needs of the claim ${shown(name)}`),
    ...(history === undefined ? [] : readKeys(history, ofHistories, `the history variable ${shown(history.name)}`)),
    ...(!isLiveness(claim) && "fairness" in claim
      ? [`The claim ${shown(name)} has fairness, but it is not about infinite runs.`]
      : []),
    ...("parts" in claim && isRecord(claim.parts) && Object.keys(claim.parts).length === 0
      ? [`The claim ${shown(name)} has no predicate, so it says nothing.`]
      : []),
    ...(witness === undefined ? [] : listUnusedIn(witness)),
    ...(witness?.witness === undefined ? [] : [`The witness of ${shown(name)} has a witness of its own.`]),
  ];
}

/**
 * Compares options with the known ones, and their parameters with those of the model.
 *
 * @param caller - the function that has these options
 * @returns a sentence for each unknown key
 * @throws InputError `key-unknown` for a key that resembles a known one, or belongs into the scenario
 */
export function readOptions(
  options: object,
  known: readonly string[],
  caller: string,
  model: Pick<Model, "parameters">,
): readonly string[] {
  if (typeof options !== "object" || options === null || Array.isArray(options))
    throw new InputError(
      "options",
      `the options of ${caller} are ${shown(options)}\n  Give an object, or leave them out.`,
    );
  // One object may serve as both the scenario and the options.
  const isScenario = ["nodes", "network", "timing", "start"].every((key) => key in options);
  const misplaced = listUnknown(options, known).find((key) => scenarioKeys.includes(key));
  if (misplaced !== undefined && !isScenario)
    throw new InputError("key-unknown", `${shown(misplaced)} is no option of ${caller}\n  Move it into the scenario.`);
  const { claims, parameters } = options as { readonly claims?: unknown; readonly parameters?: unknown };
  if (claims !== undefined && !Array.isArray(claims))
    throw new InputError("options", `the option claims is ${shown(claims)}\n  Give a list of names.`);
  return [
    ...readParameters(parameters, model),
    ...readKeys(options, isScenario ? [...known, ...scenarioKeys] : known, `the options of ${caller}`),
    ...(isScenario
      ? [`The options of ${caller} have the fields of a scenario, which count only in the scenario.`]
      : []),
  ];
}

/**
 * Compares parameters with the default ones. A protocol may have optional parameters, such as `minTimeout` beside
 * `maxTimeout`. So only one wrong letter counts as a slip.
 *
 * @returns a sentence for each other parameter that resembles a default one
 * @throws InputError `key-unknown` for a slip
 */
export function readParameters(given: unknown, { parameters }: Pick<Model, "parameters">): readonly string[] {
  if (!isRecord(given) || !isRecord(parameters)) return [];
  const notGiven = Object.keys(parameters).filter((key) => !(key in given));
  return listUnknown(given, Object.keys(parameters)).flatMap((key) => {
    const meant = findResembling(key, notGiven);
    if (meant === undefined) return [];
    const isSlip = editDistance(simplify(key), simplify(meant)) <= 1 && !areSiblings(key, meant);
    if (isSlip) throw refuseKey(key, "the parameters", meant);
    return [`The parameter ${shown(key)} has no default. If the protocol does not read it, write ${shown(meant)}.`];
  });
}

/** Whether two names differ only in a number, a word of one letter or a plural, as `rQuorum` and `wQuorum` do. */
function areSiblings(one: string, other: string): boolean {
  const stemOf = (name: string): string =>
    simplify(name.match(/\p{Lu}?\p{Ll}{2,}|\p{Lu}\p{Ll}|\p{Lu}{2,}/gu)?.join("") ?? "").replace(/s$/, "");
  return simplify(one) !== simplify(other) && stemOf(one) === stemOf(other);
}

function isRecord(value: unknown): value is object {
  return typeof value === "object" && value !== null && isPlainObject(value);
}
