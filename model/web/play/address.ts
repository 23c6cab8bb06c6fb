/**
 * The address of a run. It contains all that the screen shows:
 *
 * ```text
 * ALGORITHM/FAULTS/SIZE/START.STEPS!STEPS~LOOP@CURRENT?CLAIM/CHANGES
 * lelann/leader-crash/3/0!c3.x1-3.d2-1.x1-3.d3-2.d2-1.x1-3~7@1?one-leads-for-good/{"losses":1}
 * ```
 *
 * The steps before `!` are folded away. `LOOP` and `CURRENT` count the steps before the loop and the current state.
 * Parts can be left out from the right. An address without steps and changes is typed by a user, so its faults are
 * fitted to the algorithm, as with `--crisis`. In any other address, `CHANGES` has that fit.
 */

import { type Claim, isLiveness } from "../../../spec/claim.ts";
import { findMeant } from "../../../spec/spelling.ts";
import { listEarlier, nameEarlier } from "../../catalogue/earlier/index.ts";
import { readStoredParameters } from "../../catalogue/earlier/switches.ts";
import { canonical } from "../../checker/index.ts";
import type { Place } from "../../checker/simulate/simulation.ts";
import { findClaims } from "../../output/text/claim-names.ts";
import { counted, plainName } from "../../output/text/words.ts";
import {
  algorithms,
  fitSetting,
  type Game,
  gameOf,
  listClaims,
  listFaultsOf,
  playedFaults,
  type Setting,
} from "./game.ts";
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
export function addressOf(run: Run, claim: string | null = null): string {
  const { algorithm, faults: names, nodes, changes } = run.game.setting;
  const codes = codesOf(run);
  const before = codes.slice(0, run.begun + 1).join(".");
  const after = codes.slice(run.begun + 1).join(".");
  const at = run.at === run.places.length - 1 ? "" : `@${run.at}`;
  const loop = run.loopFrom === undefined ? "" : `~${run.loopFrom}`;
  const about = claim === null ? "" : `?${nameInAddress(claim, run.game)}`;
  const rest = changes === undefined ? [] : [JSON.stringify(changes)];
  return [algorithm, names.join("+"), nodes, `${before}!${after}${loop}${at}${about}`, ...rest].join("/");
}

/** Stands for a slash in the name of a claim, which would end that part of the address. */
const slash = "\u2215";

/** The short name of a claim, unless that fits another claim, too. */
function nameInAddress(claim: string, game: Game): string {
  const short = plainName(claim);
  const fitting = findClaims(short, listClaims(game));
  return fitting.length === 1 && fitting[0]!.name === claim ? short : claim.replaceAll("/", slash);
}

/** The run of an address. */
export interface Opened {
  readonly run: Run;
  /** The claim whose violation is shown; `null` if the address names none. */
  readonly claim: string | null;
  /** Set if the address has a claim and no steps. Then the page searches for a counterexample. */
  readonly isSought?: true;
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
    return {
      run: begin(firstSetting),
      claim: null,
      problem: `This address cannot be opened, so this is Bully. ${why}`,
    };
  }
}

function opened(address: string): Opened {
  const [algorithm = "", names = "", size = "", played = "", ...rest] = address.split("/");
  if (address === "") return { run: begin(firstSetting), claim: null, problem: null };
  const [, steps = "", claim] = /^([^?]*)(?:\?(.*))?$/s.exec(played)!;
  expectAmong("algorithm", algorithm, Object.keys(algorithms));
  if (!/^[1-9]?$/.test(size)) throw new Error(`Play shows 1 to 9 processes, not “${size}”.`);
  const nodes = size === "" ? firstSetting.nodes : Number(size);
  const faults = size === "" && names === "" ? firstSetting.faults : names.split("+").filter((name) => name !== "");
  const changes = rest.join("/");
  const isTyped = steps === "" && changes === "";
  for (const name of faults) expectAmong("fault", name, isTyped ? listFaultsOf(algorithm) : [...playedFaults.keys()]);
  const setting: Setting = isTyped
    ? fitSetting(algorithm, faults, nodes)
    : { algorithm, faults, nodes, ...(changes !== "" && { changes: readChanges(algorithm, changes) }) };
  if (played === "") return { run: begin(setting), claim: null, problem: null };
  if (steps === "") {
    const start = withClaim({ run: beginAtStart(setting), claim: null, problem: null }, claim!);
    return { ...start, isSought: true };
  }
  const shown = openSteps(setting, steps);
  return claim === undefined ? shown : withClaim(shown, claim);
}

function expectAmong(what: string, typed: string, names: readonly string[]): void {
  if (!names.includes(typed)) throw new Error(describeUnknown(what, typed, names));
}

/** The message for a name that does not exist. */
export function describeUnknown(what: string, typed: string, names: readonly string[]): string {
  const meant = findMeant(typed, names);
  return `There is no ${what} “${typed}” here.${meant === undefined ? "" : ` Did you mean “${meant}”?`}`;
}

function readChanges(algorithm: string, text: string): Record<string, unknown> {
  if (!/^\{.*\}$/s.test(text)) throw new Error(`Its end “${text}” is no object of JSON.`);
  const changes = JSON.parse(text) as Record<string, unknown>;
  if (changes["parameters"] === undefined) return changes;
  return { ...changes, parameters: readStoredParameters(algorithms[algorithm]!.model.protocol, changes["parameters"]) };
}

function openSteps(setting: Setting, steps: string): Opened {
  const parts = /^(\d+(?:\.[^!~@]*)?)(?:!([^!~@]*))?(?:~(\d+))?(?:@(\d+))?$/.exec(steps);
  if (parts === null) throw new Error(`“${steps}” is no list of steps.`);
  const [, before = "", after = "", loop, current] = parts;
  const codes = [...before.split("."), ...after.split(".")].filter((code) => code !== "");
  const { game, places } = follow(setting, codes);
  if (Number(codes[0]) >= initialPlaces(game).length) throw new Error(`There is no initial state ${codes[0]}.`);
  const count = codes.length - 1;
  const beyond = [loop, current].find((step) => Number(step) > count);
  if (beyond !== undefined) throw new Error(`It names step ${beyond}, and has only ${counted(count, "step")}.`);
  const last = places.length - 1;
  const begun = Math.min(last, before.split(".").length - 1);
  const run = { game, places, begun, at: Math.min(last, Number(current ?? last)) };
  if (last < count) {
    const problem = `The address has ${count} steps. Step ${places.length} is not possible here, so the run ends before it.`;
    return { run, claim: null, problem };
  }
  if (loop === undefined) return { run, claim: null, problem: null };
  const loopFrom = Number(loop);
  if (canRepeat(run, codes, loopFrom)) return { run: { ...run, loopFrom }, claim: null, problem: null };
  const problem = `The address has a loop after step ${loopFrom}. This run cannot go on like that, so it is shown without one.`;
  return { run, claim: null, problem };
}

/**
 * Whether the steps of a loop can be taken once more, or an empty loop is at rest. A saved protocol keeps its address,
 * and may no longer loop. The states at both ends cannot be compared, since terms may have risen.
 */
function canRepeat({ game, places }: Run, codes: readonly string[], loopFrom: number): boolean {
  const loop = codes.slice(loopFrom + 1);
  if (loop.length > 0) return placesOf(game, [...codes, ...loop]).length === codes.length + loop.length;
  const last = places.at(-1)!;
  return choicesAt(game.simulation, last)
    .filter(({ action }) => ["start", "deliver", "timeout", "tick"].includes(action.type))
    .every(({ outcomes }) => outcomes.every(({ to }) => to.state.join() === last.state.join()));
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
  const claims = listClaims(run.game);
  const found = findClaims(wanted.replaceAll(slash, "/"), claims);
  if (found.length === 1) {
    const [claim] = found as [Claim];
    const lacksLoop = isLiveness(claim) && run.loopFrom === undefined && problem !== null;
    return { run, claim: lacksLoop ? null : claim.name, problem };
  }
  const names = claims.map(({ name }) => plainName(name));
  const why = found.length === 0 ? describeUnknown("claim", wanted, names) : `“${wanted}” fits several claims.`;
  // The steps are still worth showing. Without any, the screen would answer a question that was not asked.
  if (run.places.length === 1) throw new Error(problem ?? why);
  return { run, claim: null, problem: problem ?? why };
}
