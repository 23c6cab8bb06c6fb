import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, onTestFinished, test } from "vitest";
import { always, type Claim } from "../../../spec/claim.ts";
import { logClaims } from "../../../spec/claims/log/log-claims.ts";
import type { Model } from "../../../spec/model.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import { registry } from "../../catalogue/registry.ts";
import { calmScenario, explore } from "../../checker/index.ts";
import { copyAlgorithm } from "../copy/copy.ts";
import { noted } from "../process/calls.ts";
import { recorded } from "../test/fixtures/one-scenario.ts";
import { guardImportedClaims, listLostSwitches } from "./imported-claims.ts";
import { copyObjects, type Fields } from "./shapes.ts";

type Change = (object: Record<string, unknown>) => void;

/** A copy of an algorithm that behaves as the original, and keeps each object of its data in another form. */
function reshape(algorithm: string, write: Change, read: Change): Model {
  const { protocol, claims, parameters, configurations, requests, store } = registry[algorithm]!.model;
  const pack = <T>(value: T): T => copyObjects(value, "", write) as T;
  const unpack = <T>(value: T): T => copyObjects(value, "", read) as T;
  const changed: Protocol = {
    ...protocol,
    name: "mine",
    init: (cluster, disk) => pack(protocol.init(cluster, unpack(disk))),
    durable: (state) => pack(protocol.durable(unpack(state))),
    leadership: (cluster, state) => protocol.leadership(cluster, unpack(state)),
    step(cluster, state, event) {
      const [next, ...effects] = protocol.step(cluster, unpack(state), unpack(event));
      return [
        pack(next),
        ...effects.map((one) => (one.type === "send" ? { ...one, message: pack(one.message) } : one)),
      ];
    },
  };
  return { protocol: changed, claims, parameters, configurations, requests, store } as Model;
}

function rename(algorithm: string, field: string): Model {
  const move =
    (from: string, to: string): Change =>
    (object) => {
      if (from in object) object[to] = object[from];
      delete object[from];
    };
  return reshape(algorithm, move(field, "renamed"), move("renamed", field));
}

function replaceText(algorithm: string, field: string, text: string): Model {
  const replace =
    (from: string, to: string): Change =>
    (object) =>
      void (object[field] === from && (object[field] = to));
  return reshape(algorithm, replace(text, "other"), replace("other", text));
}

function search(model: Model, claims: readonly Claim[] = model.claims): unknown {
  const whole = { ...model, claims };
  const scenario = { ...calmScenario, crashes: 1, restarts: 1 };
  const { verdicts } = explore(noted(whole, guardImportedClaims(whole)), scenario, { maxStates: 4000, traces: false });
  return verdicts.map(({ claim, verdict }) => [claim, verdict]);
}

function expectRefusal(model: Model, field: string): void {
  const message = expect.stringMatching(new RegExp(`reads \\S+\\.${field}, and mine has no such field`));
  expect(() => search(model)).toThrow(expect.objectContaining({ code: "claim-field", message }));
}

/** Fields that the claims read. Those of the bully and of Le Lann read only `leadership`. */
const read: Readonly<Record<string, readonly string[]>> = {
  "token-ring": ["generation", "to", "type"],
  lelann: [],
  "chang-roberts": ["role"],
  "hirschberg-sinclair": ["maxnum"],
  "dolev-klawe-rodeh": ["maximum", "left", "value"],
  "itai-rodeh": ["unique"],
  bully: [],
  "garcia-molina": ["coordinator", "by"],
  stoller: ["held", "election"],
  invitation: ["group", "members"],
  raft: ["votedFor", "term", "index"],
  "raft-log": ["commitIndex", "lastIncludedTerm"],
  synod: ["promised", "chosen"],
  paxos: ["synod", "ballot"],
  "omni-paxos": ["heard"],
  viewstamped: ["view", "committed"],
  "raft-production": ["votedFor"],
  zookeeper: ["acceptedEpoch"],
  lease: ["epoch"],
  "record-lease": ["epoch"],
};

test.each(Object.keys(registry))("a copy of %s is refused only if it lacks a field", { tags: "long" }, (algorithm) => {
  expect(() => search(rename(algorithm, "absent"))).not.toThrow();
  for (const field of read[algorithm]!) expectRefusal(rename(algorithm, field), field);
});

describe("a copy of Raft keeps its verdicts", { tags: ["long"] }, () => {
  const { claims } = registry["raft"]!.model;

  test("if no claim reads the renamed field", () => {
    expect(search(rename("raft", "votes"))).toEqual(search(rename("raft", "absent")));
  });

  test("for the claims that do not read it, and for its own", () => {
    const own = always("no old field", ({ processes }) =>
      processes.every(({ state }) => !(state as Fields)?.["votedFor"]),
    );
    const some = [...claims.filter(({ name }) => name === "at most one leads"), own];
    expect(search(rename("raft", "votedFor"), some)).toEqual([
      ["at most one leads", "undecided"],
      ["no old field", "undecided"],
      ["somebody leads", "holds"],
    ]);
  });

  test("if it leaves a field out of some states", () => {
    const drop: Change = (object) => void (object["votedFor"] === null && delete object["votedFor"]);
    const restore: Change = (object) => void ("log" in object && (object["votedFor"] ??= null));
    expect(() => search(reshape("raft", drop, restore))).not.toThrow();
  });
});

function expectRefusalOfText(model: Model, text: string, place: string): void {
  const message = expect.stringContaining(`looks for “${text}” in ${place}, and mine has “other” in its place`);
  expect(() => search(model)).toThrow(expect.objectContaining({ code: "claim-field", message }));
}

test("a copy is refused if a claim would miss a message of a renamed type", { tags: "long" }, () => {
  expectRefusalOfText(replaceText("token-ring", "type", "token"), "token", "message.type");
});

test("a renamed role does not hide a bug", { tags: "long" }, () => {
  const forget = ({ protocol, ...rest }: Model): Model => ({
    ...rest,
    claims: rest.claims.filter(({ name }) => name === "grants are numbered upwards"),
    protocol: { ...protocol, init: (cluster) => protocol.init(cluster) },
  });
  expect(search(forget(rename("lease", "absent")))).toContainEqual(["grants are numbered upwards", "violated"]);
  expectRefusalOfText(forget(replaceText("lease", "role", "grantor")), "grantor", "state.role");
});

test("a copy keeps its verdicts if no answer depends on the text that it has replaced", { tags: "long" }, () => {
  expect(search(replaceText("raft", "type", "RequestVote"))).toEqual(search(rename("raft", "absent")));
  expect(search(replaceText("lease", "role", "waiting"))).toEqual(search(rename("lease", "absent")));
});

test("a copy is warned of a switch that it has removed, but not of one that it has turned off", () => {
  const { model } = registry["token-ring"]!;
  const { completeParameters: _, ...protocol } = model.protocol;
  const copy = { ...model, protocol };
  const warn = (parameters: object): readonly string[] => listLostSwitches({ ...copy, parameters });
  expect(warn({ skip: true, regenerate: true })).toEqual([expect.stringContaining("“generations” of token-ring")]);
  expect(warn({ generations: false, skip: true, regenerate: true })).toEqual([]);
  expect(Object.values(registry).flatMap((builtIn) => listLostSwitches(builtIn.model))).toEqual([]);
});

test("a switch that is left out has its default, and gives a warning only if a claim is missing", () => {
  const model = { ...registry["token-ring"]!.model, parameters: { skip: true, regenerate: true } };
  expect(listLostSwitches(model)).toEqual([]);
  expect(listLostSwitches({ ...model, claims: model.claims.slice(1) })).toEqual([
    expect.stringContaining("“generations”"),
  ]);
});

test("claims for any protocol do not make a model a copy", () => {
  const { model } = registry["raft-log"]!;
  expect(guardImportedClaims(model)).toBeDefined();
  expect(guardImportedClaims({ ...model, claims: logClaims((state) => state as never) })).toBeUndefined();
});

test("`check` names the field that a file has renamed, and exits with 2", { tags: "long" }, async () => {
  const directory = mkdtempSync(join(tmpdir(), "interregnum-renamed-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeFileSync(join(directory, "mine.ts"), copyAlgorithm("raft", "mine").replaceAll("votedFor", "choice"));
  const { status, err } = await recorded(["check", "./mine.ts", "--claim", "one-vote-per-term"], {
    directory,
    width: 200,
  });
  expect(status).toBe(2);
  expect(err).toContain('the history variable "votes" of raft reads state.votedFor, and mine has no such field');
});
