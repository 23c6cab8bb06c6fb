/** No claim is true by construction: a faulty reducer violates it, and its witness is false before anything happens. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { optionsOf } from "../../../model/catalogue/explore-entry.ts";
import { catalogue, type Entry } from "../../../model/catalogue/index.ts";
import { pinned } from "../../../model/catalogue/pins.ts";
import { registry } from "../../../model/catalogue/registry.ts";
import { isClaimedIn, whyNotTested } from "../../../model/checker/explore/tested.ts";
import {
  circumstances,
  configurationsOf,
  explore,
  type Verdict,
  type VerdictName,
} from "../../../model/checker/index.ts";
import { exhibits } from "../../../model/museum/index.ts";
import { patched } from "../../../model/museum/patch.ts";
import { moduleOf } from "../../../model/museum/sources.ts";
import { packageRoot } from "../../../model/package-root.ts";
import { type Claim, isClaimed } from "../../../spec/claim.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";
import { subjects } from "../subjects.ts";
import { type Edit, edits } from "./edits.ts";

const algorithms = Object.keys(registry);
const entriesOf = (algorithm: string): readonly Entry[] => catalogue.filter((entry) => entry.algorithm === algorithm);
const entryOf = (id: string): Entry => catalogue.find((entry) => entry.id === id)!;

/** The claims that an algorithm makes under some crisis, with any parameters. */
function claimsOf(algorithm: string): readonly Claim[] {
  const all = [registry[algorithm]!.model, ...entriesOf(algorithm).map(({ model }) => model)].flatMap((m) => m.claims);
  const made = all.filter(({ kind, under }) => kind !== "sometimes" && under.length > 0);
  return [...new Map(made.map((claim) => [claim.name, claim])).values()];
}

/** Those of the named claims that the entry makes, and that this protocol violates. */
function findViolations(entry: Entry, protocol: Protocol, names: readonly string[], maxStates: number): Verdict[] {
  const claims = entry.model.claims
    .filter((claim) => names.includes(claim.name) && isClaimed(claim, circumstances(entry.scenario)))
    .map(({ witness: _, ...claim }) => claim);
  if (claims.length === 0) return [];
  const isAboutRuns = claims.some(({ kind }) => kind === "leadsTo");
  const options = { ...(isAboutRuns ? optionsOf(entry) : { parameters: entry.parameters }), maxStates, traces: false };
  const { verdicts } = explore({ ...entry.model, protocol, claims }, entry.scenario, options);
  return verdicts.filter(({ verdict }) => verdict === "violated");
}

const alone = (cluster: Cluster): Cluster => ({ ...cluster, processes: [cluster.self] });

/** Mutants of any protocol, by the crisis in which they are explored. */
const generalMutants: readonly (readonly [crisis: string, mutate: (protocol: Protocol) => Protocol])[] = [
  // Each process takes itself for the whole cluster.
  [
    "calm",
    (own) => ({
      ...own,
      init: (cluster, durable) => own.init(alone(cluster), durable),
      step: (cluster, state, event) => own.step(alone(cluster), state, event),
      leadership: (cluster, state) => own.leadership(alone(cluster), state),
    }),
  ],
  // It ignores its disk.
  ["crash and return", (own) => ({ ...own, init: (cluster) => own.init(cluster) })],
  // It ignores all messages.
  [
    "calm",
    (own) => ({ ...own, step: (c, state, event) => (event.type === "receive" ? [state] : own.step(c, state, event)) }),
  ],
];

describe("a mutant or an exhibit violates each claim", { tags: "long" }, () => {
  test.each(algorithms)("of %s", (algorithm) => {
    const known = [
      ...exhibits.filter(({ place }) => place.algorithm === algorithm).map(({ claim }) => claim),
      ...edits.filter(({ entry }) => entryOf(entry).algorithm === algorithm).flatMap(({ violates }) => violates),
    ];
    let open = claimsOf(algorithm).flatMap(({ name }) => (known.includes(name) ? [] : [name]));
    for (const [crisis, mutate] of generalMutants) {
      const entry = entryOf(`${algorithm}, ${crisis}`);
      const violated = findViolations(entry, mutate(entry.model.protocol), open, 6_000).map(({ claim }) => claim);
      open = open.filter((name) => !violated.includes(name));
    }
    expect(open, "add an edit for each of these claims to edits.ts").toEqual([]);
  });

  test.each(edits)("$file, edited, violates $violates", async (edit) => {
    const given = entryOf(edit.entry);
    const parameters = edit.parameters && { parameters: { ...(given.parameters as object), ...edit.parameters } };
    const entry = { ...given, ...parameters, scenario: { ...given.scenario, ...edit.scenario } };
    const found = findViolations(entry, await compileEdit(edit, entry), edit.violates, 200_000);
    expect(found.map(({ claim }) => claim).toSorted()).toEqual(edit.violates.toSorted());
    // The catalogue shows that the reducer itself keeps the claims, but only in its own entries.
    if (edit.scenario === undefined) return;
    const bounds = { ...entry.scenario.bounds, depth: Math.max(...found.map(({ steps }) => steps!)) };
    const asDeep = { ...entry, scenario: { ...entry.scenario, bounds } };
    expect(findViolations(asDeep, entry.model.protocol, edit.violates, 1_000_000)).toEqual([]);
  });
});

async function compileEdit({ file, change }: Edit, { algorithm }: Entry): Promise<Protocol> {
  const path = `impl/algorithms/${file}.ts`;
  const text = patched(readFileSync(join(packageRoot(), path), "utf8"), [change], path);
  const [main] = subjects[algorithm as keyof typeof subjects];
  const exports = await moduleOf<Readonly<Record<string, Protocol>>>(text, path, main);
  return exports[registry[algorithm]!.exported.protocol]!;
}

describe.each(algorithms)("the claims of %s", (algorithm) => {
  test("have witnesses that are false until a process starts, with any parameters", () => {
    for (const { id, model, scenario, parameters } of entriesOf(algorithm)) {
      // Some entries begin after an election.
      if (model.initialStates !== undefined) continue;
      const claims = [...new Map(model.claims.flatMap(({ witness: w }) => (w ? [[w.name, w] as const] : []))).values()];
      const unstarted = { ...scenario, start: "staggered", bounds: { depth: 0 } } as const;
      const { verdicts } = explore({ ...model, claims }, unstarted, { parameters });
      expect(verdicts.filter(({ verdict }) => verdict === "holds").map(({ claim }) => `${id}: ${claim}`)).toEqual([]);
    }
  });

  test("are tested in the catalogue: each holds somewhere with its option on and its witness reached", () => {
    const isTested = (name: string, { id, model, scenario, parameters }: Entry): boolean => {
      const claim = model.claims.find((one) => one.name === name);
      const verdictOf = (of: string): VerdictName => pinned[id]!.verdicts[of]!.split(",")[0] as VerdictName;
      if (claim === undefined || !verdictOf(name).startsWith("holds")) return false;
      const configurations = configurationsOf(model, scenario.nodes, parameters ?? model.parameters ?? null);
      const explored = { scenario, configurations };
      return isClaimedIn(claim, explored) && whyNotTested(claim, explored, verdictOf) === undefined;
    };
    const untested = claimsOf(algorithm).filter(({ name }) => !entriesOf(algorithm).some((one) => isTested(name, one)));
    expect(untested.map(({ name }) => name)).toEqual([]);
    // A claim that something good happens in the end needs no witness.
    const bare = claimsOf(algorithm).filter(
      ({ kind, witness }) => witness === undefined && kind !== "eventuallyAlways",
    );
    expect(bare.map(({ name }) => name)).toEqual([]);
  });
});
