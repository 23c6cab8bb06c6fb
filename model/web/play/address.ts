/** The address of a run, with its steps as short codes. */

import { listEarlier, nameEarlier } from "../../catalogue/earlier/index.ts";
import { readStoredParameters } from "../../catalogue/earlier/switches.ts";
import { canonical } from "../../checker/index.ts";
import type { Place } from "../../checker/simulate/simulation.ts";
import { findClaims } from "../../output/text/claim-names.ts";
import { plainName } from "../../output/text/words.ts";
import { algorithms, type Game, gameOf, playedFaults, type Setting } from "./game.ts";
import { choicesAt } from "./moves.ts";
import { begin, beginAtStart, initialPlaces, type Run, type Tour } from "./run.ts";

/** The setting of Play at the start. */
export const firstSetting: Setting = { algorithm: "bully", faults: ["crash-and-return"], nodes: 3 };

/** The codes of a run: the number of the initial state, then its steps. */
export function codesOf({ game, places }: Pick<Run, "game" | "places">): readonly string[] {
  const [first, ...rest] = places;
  const start = initialPlaces(game).findIndex(({ state }) => state.join() === first!.state.join());
  return [String(start), ...rest.map((place) => codeAt(game, place))];
}

/** The codes of places that were computed before. */
const known = new WeakMap<Place, string>();

function codeAt({ simulation }: Game, place: Place): string {
  const before = known.get(place);
  if (before !== undefined) return before;
  const moves = choicesAt(simulation, place.from!.place).flatMap(({ outcomes }) => outcomes);
  const key = place.state.join();
  const action = canonical(place.from!.taken.action);
  const { code } = moves.find(({ to, action: own }) => to.state.join() === key && canonical(own) === action)!;
  known.set(place, code);
  return code;
}

/** The places that the codes lead to, up to the first step that is impossible. */
export function placesOf(game: Game, [start, ...codes]: readonly string[]): readonly Place[] {
  const all = initialPlaces(game);
  const places = [all[Number(start)] ?? all[0]!];
  for (const code of codes) {
    const moves = choicesAt(game.simulation, places.at(-1)!).flatMap(({ outcomes }) => outcomes);
    const move = moves.find((other) => other.code === code);
    if (move === undefined) break;
    places.push(move.to);
  }
  return places;
}

/**
 * The part of a run's address after the `#`, such as `bully/crash-and-return/3/0.d1-2.t!c3`.
 *
 * @param claim - the claim that the run violates. It follows the steps, as in `…!c3?at-most-one-leads`.
 */
export function addressOf(run: Run, claim?: string): string {
  const { algorithm, faults: names, nodes, changes } = run.game.setting;
  const codes = codesOf(run);
  const before = codes.slice(0, run.begun + 1).join(".");
  const after = codes.slice(run.begun + 1).join(".");
  const at = run.at === run.places.length - 1 ? "" : `@${run.at}`;
  const about = claim === undefined ? "" : `?${plainName(claim)}`;
  const rest = changes === undefined ? [] : [JSON.stringify(changes)];
  return [algorithm, names.join("+"), nodes, `${before}!${after}${at}${about}`, ...rest].join("/");
}

/** The run of an address. */
export interface Opened {
  readonly run: Run;
  /** The claim whose violation is shown; `null` if the address names none. Without steps, the page searches for one. */
  readonly claim: string | null;
  /** Explains which part of the address could not be used; `null` if all of it was. */
  readonly problem: string | null;
  /** Set if the run was prepared for the user. */
  readonly tour?: Tour;
}

/** Opens an address. Missing parts have the values of the start page. An invalid address opens the start page. */
export function open(address: string): Opened {
  try {
    return opened(address);
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    return { run: begin(firstSetting), claim: null, problem: `This address cannot be opened: ${why}` };
  }
}

function opened(address: string): Opened {
  const [algorithm = "", names = "", size = "", played = "", ...rest] = address.split("/");
  if (algorithm === "") return { run: begin(firstSetting), claim: null, problem: null };
  if (!Object.hasOwn(algorithms, algorithm)) {
    const problem = `There is no algorithm “${algorithm}”. This is Bully.`;
    return { run: begin(firstSetting), claim: null, problem };
  }
  const setting: Setting = {
    algorithm,
    faults:
      size === "" && names === "" ? firstSetting.faults : names.split("+").filter((name) => playedFaults.has(name)),
    nodes: /^[1-9]$/.test(size) ? Number(size) : firstSetting.nodes,
    ...(rest.length === 0 ? {} : { changes: readChanges(algorithm, rest.join("/")) }),
  };
  if (played === "") return { run: begin(setting), claim: null, problem: null };
  const [, steps = "", claim] = /^([^?]*)(?:\?(.*))?$/s.exec(played)!;
  const shown = steps === "" ? { run: beginAtStart(setting), claim: null, problem: null } : openSteps(setting, steps);
  return claim === undefined ? shown : withClaim(shown, claim);
}

function readChanges(algorithm: string, text: string): Record<string, unknown> {
  const changes = JSON.parse(text) as Record<string, unknown>;
  if (changes?.["parameters"] === undefined) return changes;
  return { ...changes, parameters: readStoredParameters(algorithms[algorithm]!.model.protocol, changes["parameters"]) };
}

function openSteps(setting: Setting, steps: string): Opened {
  const [, before = "", after = "", at] = /^([^!@]*)!?([^@]*)(?:@(\d+))?$/.exec(steps) ?? [];
  const codes = [...before.split("."), ...after.split(".")].filter((code) => code !== "");
  const { game, places } = follow(setting, codes);
  const last = places.length - 1;
  const begun = Math.min(last, before.split(".").length - 1);
  return {
    run: { game, places, begun, at: Math.min(last, at === undefined ? last : Number(at)) },
    claim: null,
    problem:
      places.length < codes.length
        ? `The address has ${codes.length - 1} steps. Step ${places.length} is not possible here, so the run ends before it.`
        : null,
  };
}

/** The run of the codes. If a step is no longer possible, it is that of an earlier version which takes them all. */
function follow(setting: Setting, codes: readonly string[]): Pick<Run, "game" | "places"> {
  const play = (algorithm: string): Pick<Run, "game" | "places"> => {
    const game = gameOf({ ...setting, algorithm });
    return { game, places: placesOf(game, codes) };
  };
  const isWhole = ({ places }: Pick<Run, "places">): boolean => places.length >= codes.length;
  const today = play(setting.algorithm);
  return isWhole(today) ? today : (listEarlier(setting.algorithm).map(nameEarlier).map(play).find(isWhole) ?? today);
}

function withClaim({ run, problem }: Opened, wanted: string): Opened {
  const found = findClaims(wanted, run.game.simulation.claims);
  if (found.length === 1) return { run, claim: found[0]!.name, problem };
  const why = found.length === 0 ? `There is no claim “${wanted}” here.` : `“${wanted}” fits several claims.`;
  return { run, claim: null, problem: problem ?? why };
}
