/** The settings that runners compare, and the report about each difference. */
import { fillParameters } from "../../../spec/parameters.ts";
import { isPlainObject, toJson, writeSorted } from "../../../spec/values.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { findTraits } from "../../algorithms/requirements.ts";
import { checksum } from "../checksum.ts";
import { HostError } from "../error.ts";
import { reliesOnTime } from "../needs.ts";
import { describeOtherOrder, isSameOrder, needsOneOrder } from "../one-order.ts";
import type { Letter } from "./letters.ts";
import type { Settings } from "./options.ts";

type List = readonly ProcessId[];

/** What a letter shows of the settings of its sender. */
export interface Shown extends Pick<Letter, "members" | "parameters" | "tickMs"> {
  readonly order?: List;
}

/** The key for parameters that are no object. */
const whole = "all";

export class Terms {
  readonly shown: Shown;
  /** Whether the protocol is like our rings without failover, which read only who comes next. */
  readonly isRing: boolean;
  readonly #settings: Settings;

  constructor(settings: Settings) {
    const { protocol, cluster, requirements, tickMs } = settings;
    const { localParameters = [], changesVoters } = findTraits(requirements);
    const parameters = fillParameters(protocol, cluster.parameters);
    const hasOwnVoters = changesVoters?.(Object(parameters)) === true;
    const list = needsOneOrder(requirements) ? { order: cluster.processes } : { members: sort(cluster.processes) };
    this.#settings = settings;
    this.isRing = requirements.needs.includes("every message") && requirements.lacks.includes("failover");
    this.shown = {
      ...(!hasOwnVoters && list),
      parameters: sumParameters(parameters, hasOwnVoters ? [...localParameters, "voters"] : localParameters),
      ...(reliesOnTime(requirements) && { tickMs }),
    };
  }

  /** The list that counts; undefined if lists may differ. */
  get list(): List | undefined {
    return this.shown.order ?? this.shown.members;
  }

  /** Compares the part of a list that the protocol reads. */
  isOwnList(theirs: List): boolean {
    const { list } = this;
    if (list === undefined) return true;
    if (this.#settings.requirements.needs.includes("first process")) return list[0] === theirs[0];
    if (this.shown.order === undefined) return isSameOrder(list, sort(theirs));
    const first = this.isRing ? Math.max(0, theirs.indexOf(list[0]!)) : 0;
    return isSameOrder(list, [...theirs.slice(first), ...theirs.slice(0, first)]);
  }

  /** Why the two must not talk to each other; `null` if they may. What a process does not show is not compared. */
  findDifference(other: ProcessId, theirs: Shown): HostError | null {
    return (
      this.#compareLists(other, theirs) ?? this.#compareParameters(other, theirs) ?? this.#compareTicks(other, theirs)
    );
  }

  #compareLists(other: ProcessId, { order, members }: Shown): HostError | null {
    const theirs = order ?? members;
    if (theirs === undefined || this.isOwnList(theirs)) return null;
    const { self, processes } = this.#settings.cluster;
    const remedy = "They do not talk to each other. Stop all processes, and then start them with the same list.";
    return describeOtherOrder(String(self), processes.map(String), String(other), theirs.map(String), remedy);
  }

  #compareParameters(other: ProcessId, { parameters: theirs }: Shown): HostError | null {
    if (theirs === undefined) return null;
    const ours = this.shown.parameters!;
    const differing = Object.keys(ours).find((name) => ours[name] !== theirs[name]);
    if (differing === undefined && Object.keys(theirs).length === Object.keys(ours).length) return null;
    const which =
      differing === undefined || differing === whole ? "other parameters" : `another parameter ${differing}`;
    const what = `process ${this.#settings.cluster.self} has ${which} than process ${other}`;
    const remedy = "They do not talk to each other. Stop all processes, and then start them with the same parameters.";
    return new HostError("parameters", `${what}\n${remedy}`);
  }

  #compareTicks(other: ProcessId, { tickMs: theirs }: Shown): HostError | null {
    const { cluster, protocol, tickMs } = this.#settings;
    if (theirs === undefined || theirs === tickMs) return null;
    const what = `process ${cluster.self} has a tick of ${tickMs} ms, and process ${other} of ${theirs} ms`;
    const remedy = `They do not talk to each other, since ${protocol.name} could then have two leaders. Start all processes with the same tickMs.`;
    return new HostError("tick", `${what}\n${remedy}`);
  }
}

function sort(list: List): List {
  return [...list].sort((a, b) => (a < b ? -1 : 1));
}

function sumParameters(parameters: unknown, local: readonly string[]): Readonly<Record<string, string>> {
  const parts = Object.entries(isPlainObject(parameters) ? parameters : { [whole]: parameters ?? undefined });
  const shared = parts.filter(([name, value]) => value !== undefined && !local.includes(name));
  return Object.fromEntries(shared.map(([name, value]) => [name, checksum(String(writeSorted(toJson(value))))]));
}
