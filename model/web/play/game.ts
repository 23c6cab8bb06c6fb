/** The setting of a game: an algorithm, the number of processes, and the possible faults. */

import { type Claim, isLiveness, type LivenessClaim } from "../../../spec/claim.ts";
import { leadersOfEpochs } from "../../../spec/claims/election.ts";
import type { Crisis } from "../../../spec/crisis.ts";
import type { Model } from "../../../spec/model.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { allCrises, type FurtherCrisis, namedCrises, scenarioOf } from "../../catalogue/crises.ts";
import { earlierVersions, nameEarlier } from "../../catalogue/earlier/index.ts";
import { changed } from "../../catalogue/entry.ts";
import { leadersClaims, steppingDownClaims, withClaims } from "../../catalogue/leaders.ts";
import { recoveryClaims } from "../../catalogue/recoveries.ts";
import { type Algorithm, registry } from "../../catalogue/registry.ts";
import { canonical, type Scenario, type Snapshot } from "../../checker/index.ts";
import { Simulation } from "../../checker/simulate/simulation.ts";
import { plainName } from "../../output/text/words.ts";
import { decodeStart } from "./start.ts";

/** The settings that the user chooses. */
export interface Setting {
  /** The name of the algorithm in {@link algorithms}. */
  readonly algorithm: string;
  /** The names of crises as they are typed, such as `crash-and-return`. Each of their faults can happen once. */
  readonly faults: readonly string[];
  readonly nodes: number;
  /**
   * All other changes: fields of the scenario, the `parameters` of the algorithm, whether the worker may use its
   * `symmetry`, and the moment of Watch `from` which the game begins, with the `order` of its ring.
   */
  readonly changes?: Readonly<Record<string, unknown>>;
}

/** An algorithm on the page. */
export interface PlayedAlgorithm extends Algorithm {
  /** Whether it belongs to the museum. Then only the claim that catches its bug is evaluated. */
  readonly isExhibit?: true;
  /** Whether it is a version from before a correction. The menu does not offer these. */
  readonly isEarlier?: true;
  /** For a user's own protocol: its file, as a command takes it. */
  readonly file?: string;
}

/** A setting that can be played. */
export interface Game {
  readonly setting: Setting;
  readonly algorithm: PlayedAlgorithm;
  readonly scenario: Scenario;
  /** The model with the claims that are evaluated. */
  readonly model: Model;
  readonly simulation: Simulation;
}

/** All algorithms that can be played, by name. A user's own protocol is added to them. */
export const algorithms: Record<string, PlayedAlgorithm> = { ...registry };

// Traces and logs from before a correction are played with the version that wrote them.
for (const earlier of Object.values(earlierVersions).flat()) {
  const { protocol } = earlier;
  const { title, model, ...today } = registry[protocol.name]!;
  algorithms[nameEarlier(earlier)] = {
    ...today,
    title: `Earlier version: ${title}`,
    model: { ...model, protocol },
    isEarlier: true,
  };
}

/** The faults that can happen to an algorithm, by the names that are typed. */
export function listFaultsOf(algorithm: string): readonly string[] {
  const hasStore = algorithms[algorithm]!.model.store !== undefined;
  return [...playedFaults.keys()].filter((name) => hasStore || name !== "store-crash");
}

/** The fields of a scenario that a fault sets for each algorithm and size. */
const fittedFields = ["missedTicks", "extraTicks", "lateTicks", "crashing"] as const;

/** A setting whose faults fit the algorithm, as on the command line: a pause outlasts its timers, and so on. */
export function fitSetting(algorithm: string, names: readonly string[], nodes: number): Setting {
  const { model } = algorithms[algorithm]!;
  const changes = names.flatMap((name) => {
    const crisis = playedFaults.get(name)!;
    const usual = scenarioOf(crisis, { nodes });
    const fitted = scenarioOf(crisis, { model, nodes, isOwn: algorithm === "own" });
    return fittedFields.filter((field) => fitted[field] !== usual[field]).map((field) => [field, fitted[field]]);
  });
  return addChanges({ algorithm, faults: names, nodes }, Object.fromEntries(changes));
}

/** The same faults for another algorithm or size. They are fitted again, and what belongs to the old one is left out. */
export function refitSetting(old: Setting, algorithm: string, nodes: number): Setting {
  const possible = listFaultsOf(algorithm);
  // Without a store, the nearest fault to its crash is that of any process.
  const names = old.faults.map((name) => (possible.includes(name) ? name : "leader-crash"));
  const outdated: readonly string[] = [
    ...(names.length === 0 ? ["crashing"] : fittedFields),
    ...(algorithm === old.algorithm ? [] : ["parameters", "bounds", "symmetry", "from", "order"]),
  ];
  const kept = Object.entries(old.changes ?? {}).filter(([field]) => !outdated.includes(field));
  return addChanges(fitSetting(algorithm, names, nodes), Object.fromEntries(kept));
}

/** Whether two settings are equal. Empty `changes` are the same as missing ones. */
export function isSameSetting(one: Setting, other: Setting): boolean {
  return canonical({ changes: {}, ...one }) === canonical({ changes: {}, ...other });
}

/** A setting with further changes. */
export function addChanges(setting: Setting, more: Readonly<Record<string, unknown>>): Setting {
  const changes = { ...setting.changes, ...more };
  return Object.keys(changes).length === 0 ? setting : { ...setting, changes };
}

/** The faults that can be played, by the names that are typed. The number of processes is a setting of its own. */
export const playedFaults: ReadonlyMap<string, FurtherCrisis> = new Map(
  namedCrises.filter(({ fields }) => fields?.nodes === undefined).map((crisis) => [plainName(crisis.name), crisis]),
);

/** The faults of the map, by the names that are typed. */
export const faults: ReadonlyMap<string, Crisis> = new Map(allCrises.map((crisis) => [plainName(crisis.name), crisis]));

/**
 * Prepares a setting.
 *
 * @param claims - the claims to evaluate instead of the default ones
 * @throws InputError if the algorithm cannot be played with this setting
 */
export function gameOf(setting: Setting, claims?: readonly Claim[]): Game {
  const algorithm = algorithms[setting.algorithm]!;
  const scenario = { ...scenarioWith(setting), bounds: {} };
  const { parameters, from, order } = setting.changes ?? {};
  const usual = algorithm.isExhibit === true ? algorithm.model : playable(algorithm.model);
  const checked = (claims ?? usual.claims).filter((claim) => from === undefined || !needsThePast(claim));
  const model = changed(withOrder(algorithm.model, order as ProcessId[] | undefined), { claims: checked });
  const options = {
    ...(parameters === undefined ? {} : { parameters }),
    ...(from === undefined ? {} : { start: decodeStart(String(from)) }),
  };
  return { setting, algorithm, scenario, model, simulation: new Simulation(model, scenario, options) };
}

/** The model of a ring with its processes in this order, if one is given. */
export function withOrder(model: Model, processes: readonly ProcessId[] | undefined): Model {
  if (processes === undefined) return model;
  return changed(model, { configurations: (_size, parameters) => [{ processes, parameters }] });
}

/**
 * Whether a claim cannot be checked from a moment of Watch, which keeps no history variables. Without earlier votes,
 * for example, a leader would seem not to be elected. Forgetting earlier leaders cannot cause such a false alarm.
 */
export function needsThePast({ history }: Claim): boolean {
  return history !== undefined && history.name !== leadersOfEpochs.name;
}

/** The scenario of a setting, without bounds. */
export function scenarioWith({ faults: names, nodes, changes = {} }: Setting): Scenario {
  const together = names.flatMap((name) => playedFaults.get(name) ?? []);
  const hazards = [...new Set(together.flatMap((crisis) => crisis.hazards))];
  const { parameters: _parameters, symmetry: _symmetry, from: _from, order: _order, ...fields } = changes;
  const ofCrises: Partial<Scenario> = Object.assign({}, ...together.map((crisis) => crisis.fields));
  return scenarioOf({ name: "", words: "", times: "once", hazards, fields: ofCrises }, { nodes, changes: fields });
}

/**
 * Adds algorithms that can be played: a user's own protocol, or reducers with a bug.
 *
 * @remarks
 * A worker needs them as well. So each script with algorithms is a function, and its text becomes a part of the
 * worker's script.
 */
export function addAlgorithms(): void {
  for (const addition of additions()) Object.assign(algorithms, addition(algorithms));
}

/** Makes algorithms, possibly from the known ones. */
export type Addition = (known: Readonly<Record<string, PlayedAlgorithm>>) => Record<string, PlayedAlgorithm>;

/** The functions that make algorithms, from the scripts that were loaded. */
export function additions(): readonly Addition[] {
  const { interregnumOwn, interregnumAdditions = [] } = self as unknown as {
    readonly interregnumOwn?: Addition;
    readonly interregnumAdditions?: readonly Addition[];
  };
  return interregnumOwn === undefined ? interregnumAdditions : [interregnumOwn, ...interregnumAdditions];
}

/** The claims of a model about states and steps, and the common claims about the number of leaders. */
export function listFiniteClaims(model: Model): readonly Claim[] {
  return withClaims(model, leadersClaims()).filter((claim) => !isLiveness(claim) && claim.kind !== "sometimes");
}

/** A model with those claims. A witness belongs to the runs from the start, and a game may be past it. */
function playable(model: Model): Model {
  return changed(model, { claims: listFiniteClaims(model).map(({ witness: _, ...claim }) => claim) });
}

/** The claims about infinite runs: those of the crisis matrix, and those of the algorithm. */
export function endlessClaims({ algorithm, nodes }: Pick<Setting, "algorithm" | "nodes">): readonly LivenessClaim[] {
  const own = algorithms[algorithm]!.model.claims.filter((claim: Claim) => isLiveness(claim));
  return withClaims({ claims: [...recoveryClaims(), ...steppingDownClaims(nodes)] }, own) as readonly LivenessClaim[];
}

/** Whether a claim about infinite runs can be decided from any state. `eventually` also depends on the steps before. */
export function isAboutWhatFollows({ kind }: Pick<Claim, "kind">): boolean {
  return kind === "eventuallyAlways" || kind === "alwaysEventually" || kind === "recoverable";
}

/** The claims that an address can name. */
export function listClaims({ setting, simulation }: Game): readonly Claim[] {
  return withClaims(simulation, endlessClaims(setting));
}

/** The bounds of an exploration from a state: the algorithm's own bounds, added to the current epochs. */
export function boundsFrom({ model, bounds }: Algorithm, { processes }: Snapshot): Scenario["bounds"] {
  return Object.fromEntries(
    Object.entries(bounds).flatMap(([name, most]) => {
      const measure = model.bounds?.[name];
      if (measure === undefined) return [];
      const now = processes.flatMap(({ state }) => (state === undefined ? [] : [measure(state)]));
      return [[name, Math.max(0, ...now) + most]];
    }),
  );
}
