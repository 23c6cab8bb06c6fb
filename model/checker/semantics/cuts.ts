/**
 * Partitions and failing links. A message that arrives over a cut link is lost, and other messages are not affected.
 * There is at most one cut at a time. It may heal at any moment, or never.
 */

import type { Link, Scenario } from "../../../spec/scenario.ts";
import type { Failing, Snapshot } from "./trace-types.ts";
import { globalTransitions } from "./transition-kinds.ts";

type Sides = readonly [readonly number[], readonly number[]];

/** The links between two sides do not work. */
export interface Cut {
  /** The positions on each side, ascending. A partition has all of them, with the first process on the first side. */
  readonly sides: Sides;
  /** Set for a failing link. */
  readonly failing?: Failing;
  /** For each position, the set of positions from which it gets no messages, as bits. */
  readonly unheard: readonly number[];
}

/** The cuts that can occur in a scenario. */
export function listCuts(scenario: Scenario): readonly Cut[] {
  if (scenario.partitions === 0) return [];
  const positions = Array.from({ length: scenario.nodes }, (_, i) => i);
  return hasFailingLinks(scenario) ? listLinkFailures(positions) : listPartitions(positions);
}

/** Whether a link can fail during a run. No fair run and no way back may then rely on healing. */
export function hasFailingLinks({ partitions, failingLinks }: Scenario): boolean {
  return failingLinks === true && partitions > 0;
}

/** Whether a transition of this kind may be part of the way back that a `recoverable` claim asks for. */
export function mayLeadBack(kind: number, scenario: Scenario): boolean {
  return kind !== globalTransitions.heal || !hasFailingLinks(scenario);
}

/** The links that do not work in a state, each in one direction. */
export function listCutLinks({ cut, failing }: Pick<Snapshot, "cut" | "failing">): readonly Link[] {
  const links = cut?.[0].flatMap((from) => cut[1].map((to): Link => [from, to])) ?? [];
  return failing === "one way" ? links : [...links, ...links.map(([from, to]): Link => [to, from])];
}

/** See `World.isolated`. A store itself is isolated if it exchanges messages with nobody. */
export function listIsolated(
  processes: readonly { readonly process: number; readonly status: string }[],
  failed: readonly Link[],
  { links, store }: { readonly links?: Scenario["links"]; readonly store?: number | undefined },
): readonly number[] {
  if (failed.length === 0) return [];
  const up = processes.filter(({ status }) => status === "up").map(({ process }) => process);
  const works = (from: number, to: number): boolean => {
    const isSame = (link: Link): boolean => link[0] === from && link[1] === to;
    return from !== to && !failed.some(isSame) && (links?.some(isSame) ?? true);
  };
  const isConnected = (one: number): boolean => {
    const partners = up.filter((other) => works(one, other) && works(other, one));
    if (store === undefined) return 2 * (partners.length + 1) > processes.length;
    return one === store ? partners.length > 0 : partners.includes(store);
  };
  return processes.map(({ process }) => process).filter((one) => !up.includes(one) || !isConnected(one));
}

/** Whether a failing link can isolate every process. No leader is demanded until such a link has healed. */
export function mayIsolateAll(scenario: Scenario, store: number | undefined): boolean {
  if (!hasFailingLinks(scenario)) return false;
  const { nodes, links, crashes } = scenario;
  const names = Array.from({ length: nodes }, (_, position) => position + 1);
  const nameAll = (side: readonly number[]): readonly number[] => side.map((position) => names[position]!);
  // With crashes, the answer may be yes although no run has that state.
  if (crashes > 0) return true;
  const processes = names.map((process) => ({ process, status: "up" }));
  return listCuts(scenario).some(({ sides, failing }) => {
    const failed = listCutLinks({ cut: [nameAll(sides[0]), nameAll(sides[1])], failing: failing! });
    return listIsolated(processes, failed, { links, store }).length === nodes;
  });
}

/** Every division of n processes into two sides that are not empty: 2^(n-1) - 1 of them. */
function listPartitions(positions: readonly number[]): readonly Cut[] {
  const cuts: Cut[] = [];
  // The first process is always on the first side, so that no division is listed twice.
  for (let far = 2; far < 2 ** positions.length; far += 2) {
    const isFar = (i: number): boolean => ((far >> i) & 1) === 1;
    cuts.push(createCut(positions, [positions.filter((i) => !isFar(i)), positions.filter(isFar)]));
  }
  return cuts;
}

/** A deaf process, a mute one, and each link in one or both directions: 15 cuts for three processes. */
function listLinkFailures(positions: readonly number[]): readonly Cut[] {
  const listOthers = (one: number): readonly number[] => positions.filter((other) => other !== one);
  const pairs = positions.flatMap((one) => listOthers(one).map((other): Sides => [[one], [other]]));
  // With two processes, these are the same as one direction of their link.
  const alone = positions.length > 2 ? positions : [];
  return [
    ...alone.map((deaf) => createCut(positions, [listOthers(deaf), [deaf]], "one way")),
    ...alone.map((mute) => createCut(positions, [[mute], listOthers(mute)], "one way")),
    ...pairs.filter(([[one], [other]]) => one! < other!).map((sides) => createCut(positions, sides, "both ways")),
    ...pairs.map((sides) => createCut(positions, sides, "one way")),
  ];
}

function createCut(positions: readonly number[], sides: Sides, failing?: Failing): Cut {
  const [first, second] = sides.map((side) => side.reduce((bits, position) => bits | (1 << position), 0));
  const unheard = positions.map((position) => {
    if (sides[1].includes(position)) return first!;
    return sides[0].includes(position) && failing !== "one way" ? second! : 0;
  });
  return { sides, unheard, ...(failing && { failing }) };
}
