/** Names of processes in the parameters of a copy. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { NamedCluster, names } from "../../../impl/hosts/test/named-cluster.ts";
import { patched, type Replacement } from "../../museum/patch.ts";
import { loadModel } from "../load/load.ts";
import { copyAlgorithm } from "./copy.ts";

const directory = mkdtempSync(join(tmpdir(), "interregnum-copy-"));
afterAll(() => rmSync(directory, { recursive: true }));

async function load(file: string, original: string, edits: readonly Replacement[] = []): Promise<object> {
  writeFileSync(join(directory, file), patched(copyAlgorithm(original, "mine"), edits, file));
  const { model } = await loadModel(file, directory);
  return { algorithm: model, isMessage: () => true };
}

const withPriority: readonly Replacement[] = [
  ["= { log: {} };", "= { log: {}, priority: {} };"],
  ["timers: () => ({ election: [3, 4],", "timers: (c) => ({ election: c.parameters.priority[c.self] ? 3 : [6, 7],"],
];

test("A copy reads a name as its original does", { tags: "long" }, async () => {
  const copy = await load("same.ts", "omni-paxos");
  for (const name of names) {
    expect(await new NamedCluster().elect({ ...copy, parameters: { priority: { [name]: 5 } } })).toEqual([name]);
  }
});

test("A name in an added parameter is refused until the copy declares it", { tags: "long" }, async () => {
  const added = await load("added.ts", "raft", withPriority);
  const declared = await load("declared.ts", "raft", [
    ...withPriority,
    ['log: "keys"', 'log: "keys", priority: "keys"'],
  ]);
  for (const name of names) {
    const parameters = { log: {}, priority: { [name]: 5 } };
    await expect(new NamedCluster().elect({ ...added, parameters })).rejects.toThrow('add priority: "keys"');
    expect(await new NamedCluster().elect({ ...declared, parameters })).toEqual([name]);
  }
});
