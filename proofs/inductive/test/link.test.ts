/** The reducers take the steps of the proofs, and a reducer with a mistake does not. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { exhibits } from "../../../model/museum/index.ts";
import { patched, type Replacement } from "../../../model/museum/patch.ts";
import { modelFrom, moduleOf, sourcesOf } from "../../../model/museum/sources.ts";
import { packageRoot } from "../../../model/package-root.ts";
import { compareAll } from "../../../model/prover/comparison/check.ts";
import { findGaps } from "../../../model/prover/comparison/gaps.ts";
import { efforts, generateRuns } from "../../../model/prover/comparison/generate.ts";
import { compareGenerated } from "../../../model/prover/comparison/local.ts";
import type { Raft } from "../../../spec/algorithms/raft/vocabulary.ts";
import type { Link } from "../../../spec/proof/link.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { changRobertsLink } from "../chang-roberts/link.ts";
import { garciaMolinaLink } from "../garcia-molina/link.ts";
import { proofOfClaim, proofs } from "../index.ts";
import { leaseLink } from "../lease/link.ts";
import { leaseInTimeLink } from "../lease-time/link.ts";
import { raftLink } from "../raft/link.ts";
import { raftLogLink } from "../raft-log/link.ts";
import { raftProductionLink } from "../raft-production/link.ts";
import { synodLink } from "../synod/link.ts";
import { tokenRingLink } from "../token-ring/link.ts";

const compareWholly = <V extends Vocabulary>(link: Link<V>) =>
  compareGenerated(link, generateRuns(link, efforts.whole));

describe.each(Object.entries(proofs))("%s", (_, { link, explored }) => {
  test("has clusters with the ids that hosts make", () => {
    expect(link.ids).toBeDefined();
  });

  test("every transition of small clusters is a step of the proof", { tags: "long" }, () => {
    for (const conditions of explored) {
      const { difference, transitions } = compareAll(link, conditions);
      expect(difference?.reason).toBeUndefined();
      expect(transitions).toBeGreaterThan(400);
    }
  });

  test("every step from generated states is a step of the proof, and every action is taken", { tags: "long" }, () => {
    const compared = compareWholly(link);
    const { difference, steps } = compared;
    expect(difference?.reason).toBeUndefined();
    expect(Object.keys(steps)).toEqual(expect.arrayContaining(["start", "receive", "crash", "restart"]));
    expect(findGaps(link.specification, compared, [])).toEqual({ actions: [], relations: [] });
  });
});

/** These bugs need a change of members or a compacted log, which the proof of `raft-log` does not cover. */
const outsideThePremises = ["compacted-log-votes-empty", "single-change-too-early", "majority-of-the-union"];

/** The exhibits of the museum that violate a proved claim. */
const exhibited = exhibits.filter(
  ({ name, place, claim }) => proofOfClaim(place.algorithm, claim) !== undefined && !outsideThePremises.includes(name),
);

test("The page on proofs counts these bugs", () => {
  const page = readFileSync(join(packageRoot(), "docs/reference/checker/proofs.md"), "utf8");
  expect(page).toContain(
    `${exhibited.length} of the museum's ${exhibited.length + outsideThePremises.length} such bugs`,
  );
});

test.each(exhibited)("the museum's bug $name is found from generated states", { tags: "long" }, async (exhibit) => {
  const { link } = proofOfClaim(exhibit.place.algorithm, exhibit.claim)!;
  const { protocol } = await modelFrom(sourcesOf(exhibit).buggy, exhibit);
  const { difference } = compareWholly({ ...link, model: { ...link.model, protocol } });
  expect(difference?.reason).toBeDefined();
});

/** A proof with a reducer whose source has a change. */
async function changed<V extends Vocabulary>(
  link: Link<V>,
  [file, name, exportedBy = file]: readonly [file: string, name: string, exportedBy?: string],
  ...changes: readonly Replacement[]
): Promise<Link<V>> {
  const text = patched(readFileSync(join(packageRoot(), file), "utf8"), changes, file);
  const exports = await moduleOf<Readonly<Record<string, Protocol<V>>>>(text, file, exportedBy);
  return { ...link, model: { ...link.model, protocol: exports[name]! } };
}

describe("a mistake in Raft's reducer is found", () => {
  const term = { bounds: { term: 1 } };
  const source = ["impl/algorithms/raft/raft.ts", "raft"] as const;

  test("two votes as a quorum: not with three processes, but with four", { tags: "long" }, async () => {
    const wrong = await changed(raftLink, source, [
      `tally(cluster.processes, votes) !== "won"`,
      `votes.length < 2 || tally([1], [1]) !== "won"`,
    ]);
    expect(compareAll(wrong, { nodes: 3, ...term }).difference).toBeUndefined();
    const { difference } = compareAll(wrong, { nodes: 4, ...term });
    expect(difference).toMatchObject({ action: { type: "deliver", message: { voteGranted: true } } });
  });

  test("a second vote in a term", { tags: ["long", "gate"] }, async () => {
    const wrong = await changed(raftLink, source, [
      "voter.votedFor === null || voter.votedFor === from",
      "voter.votedFor !== 0 || from === 0",
    ]);
    const { difference } = compareAll(wrong, { nodes: 3, ...term });
    expect(difference).toMatchObject({ action: { type: "deliver", message: { type: "RequestVote" } } });
  });

  test("a vote that is not on the disk", async () => {
    const wrong = await changed(raftLink, source, [
      "durable: ({ term, votedFor, log }) => ({ term, votedFor, log })",
      "durable: ({ term, log }) => ({ term, votedFor: null, log })",
    ]);
    const { difference } = compareAll(wrong, { nodes: 3, ...term, crashes: 1, restarts: 1 });
    expect(difference).toMatchObject({ action: { type: "crash" } });
  });
});

describe("a mistake in another reducer is found", () => {
  test("Chang and Roberts: a candidate passes on a lower id", async () => {
    const wrong = await changed(
      changRobertsLink,
      ["impl/algorithms/chang-roberts/chang-roberts.ts", "changRoberts"],
      [
        "id(P.number.lt(cluster.self))], () => [state])",
        "id(P.number.lt(cluster.self))], ([, { message }]) => [state, send(next(cluster), message)])",
      ],
    );
    expect(compareAll(wrong, { nodes: 3, bounds: {} }).difference).toBeDefined();
  });

  test("token ring: a process makes a token that belongs to another one", async () => {
    const wrong = await changed(
      tokenRingLink,
      ["impl/algorithms/token-ring/token-ring.ts", "tokenRing"],
      [
        "return generation + distance(processes, owner, self);",
        "return generation + Math.min(1, distance(processes, owner, self));",
      ],
    );
    expect(compareAll(wrong, { nodes: 3, bounds: { generation: 4 } }).difference).toBeDefined();
  });

  test("Garcia-Molina: a process that starts does not ask higher processes", async () => {
    const wrong = await changed(
      garciaMolinaLink,
      ["impl/algorithms/garcia-molina/garcia-molina.ts", "garciaMolina"],
      ["if (above.length === 0) return", "if (above.length >= 0) return"],
    );
    expect(compareAll(wrong, { nodes: 3, bounds: {}, crashes: 1, restarts: 1 }).difference).toBeDefined();
  });

  test("synod: a proposer proposes itself whatever was accepted", async () => {
    const wrong = await changed(
      synodLink,
      ["impl/algorithms/synod/synod.ts", "synod"],
      ["highest?.value ?? self", "self"],
    );
    expect(compareAll(wrong, { nodes: 3, bounds: { ballot: 2 } }).difference).toBeDefined();
  });

  test("lease: the grantor uses a number again", async () => {
    const wrong = await changed(
      leaseLink,
      ["impl/algorithms/lease/grantor.ts", "lease", "impl/algorithms/lease/lease.ts"],
      ["epoch: epoch + 1", "epoch: Math.max(1, epoch)"],
    );
    expect(compareAll(wrong, { nodes: 3, bounds: { epoch: 1 } }).difference).toBeDefined();
  });

  test("lease: a tenure outlasts the lease", async () => {
    const wrong = await changed(
      leaseInTimeLink,
      ["impl/algorithms/lease/lease.ts", "lease"],
      ["lease: 6 }", "lease: 3 }"],
    );
    expect(compareAll(wrong, { nodes: 3, bounds: { epoch: 2 } }).difference).toBeDefined();
  });
});

describe("a mistake that small clusters hide is found from generated states", () => {
  const find = <V extends Vocabulary>(link: Link<V>) => compareWholly(link).difference;
  const { protocol } = raftLink.model;
  const changeRaft = (parts: Partial<typeof protocol>): typeof raftLink => ({
    ...raftLink,
    model: { ...raftLink.model, protocol: { ...protocol, ...parts } },
  });

  test("synod: a proposer takes the last reported value instead of that of the highest ballot", {
    tags: ["long", "gate"],
  }, async () => {
    const source = ["impl/algorithms/synod/synod.ts", "synod"] as const;
    const wrong = await changed(synodLink, source, ["(b !== null && a.ballot < b.ballot)", "b !== null"]);
    expect(find(wrong)).toMatchObject({ happening: { letter: { message: { type: "promise" } } } });
  });

  test("raft-production: a voter votes again for the process that the lead was handed to", {
    tags: "long",
  }, async () => {
    const wrong = await changed(
      raftProductionLink,
      ["impl/algorithms/raft-production/production.ts", "raftProduction"],
      ["const isFree = ", "const isFree = received.message.disruptsLeader === true || "],
    );
    expect(find(wrong)).toMatchObject({ happening: { letter: { message: { disruptsLeader: true } } } });
  });

  test("lease: a leader takes the answer to an earlier renewal for that to its last", async () => {
    const wrong = await changed(
      leaseInTimeLink,
      ["impl/algorithms/lease/leader.ts", "lease", "impl/algorithms/lease/lease.ts"],
      [" || question !== state.question", ""],
    );
    expect(find(wrong)).toMatchObject({ happening: { letter: { message: { type: "granted" } } } });
  });

  test("four votes as a quorum, which takes eight processes", { tags: "long" }, async () => {
    const wrong = await changed(
      raftLink,
      ["impl/algorithms/raft/raft.ts", "raft"],
      [`tally(cluster.processes, votes) !== "won"`, `votes.length < 4 && tally(cluster.processes, votes) !== "won"`],
    );
    expect(find(wrong)?.configuration.processes.length).toBeGreaterThanOrEqual(8);
  });

  test.each([
    ["sends only the last eight entries of a batch", "process)), prevLogIndex + 1)", "$&.slice(-8)"],
    [
      "cuts a log too early if it diverges deep in a batch",
      "prevLogIndex + first)",
      "prevLogIndex + Math.min(first, 3))",
    ],
  ])("raft-log: a process %s", { tags: "long" }, async (_, right, mistake) => {
    const source = [
      "impl/algorithms/raft-log/replication.ts",
      "raftLog",
      "impl/algorithms/raft-log/raft-log.ts",
    ] as const;
    expect(find(await changed(raftLogLink, source, [right, mistake.replace("$&", right)]))).toBeDefined();
  });

  test("token ring: a process takes its id for its place in the ring", async () => {
    const wrong = await changed(
      tokenRingLink,
      ["impl/algorithms/token-ring/token-ring.ts", "tokenRing"],
      ["distance(processes, owner, self);", "distance(processes, owner, processes[(self - 1) % processes.length]!);"],
    );
    expect(find(wrong)).toBeDefined();
  });

  test("`durable` keeps 32 bits of the vote", () => {
    const wrong = changeRaft({
      durable: (state) => ({ ...protocol.durable(state), votedFor: state.votedFor && state.votedFor >>> 0 }),
    });
    expect(find(wrong)).toMatchObject({ happening: { type: "crash" } });
  });

  test.each([
    [
      "keeps only 1,024 entries on its disk",
      "raft-log",
      "=> ({ term, votedFor, log })",
      "=> ({ term, votedFor, log: { ...log, entries: log.entries.slice(0, 1024) } })",
    ],
    [
      "compares the terms of only 1,000 entries",
      "replication",
      "termAt(log, index) === term",
      "(index > 1000 ? termAt(log, index) !== undefined : termAt(log, index) === term)",
    ],
  ])("raft-log: a process %s", { tags: "long" }, async (_, file, right, mistake) => {
    const source = [`impl/algorithms/raft-log/${file}.ts`, "raftLog", "impl/algorithms/raft-log/raft-log.ts"] as const;
    expect(find(await changed(raftLogLink, source, [right, mistake]))).toBeDefined();
  });

  test("`durable` keeps 32 bits of the term", () => {
    const wrong = changeRaft({ durable: (state) => ({ ...protocol.durable(state), term: state.term >>> 0 }) });
    expect(find(wrong)).toMatchObject({ happening: { type: "crash" } });
  });

  test("`init` forgets the vote", () => {
    const wrong = changeRaft({ init: (cluster, disk) => ({ ...protocol.init(cluster, disk), votedFor: null }) });
    expect(find(wrong)).toMatchObject({ happening: { type: "crash" } });
  });

  test.each([
    ["a candidate as the leader", (state: Raft["State"]) => ({ leader: state.votedFor, epoch: state.term })],
    ["no epoch", (state: Raft["State"]) => ({ leader: state.role === "leader" ? state.votedFor : null })],
    ["one epoch", (state: Raft["State"]) => ({ leader: state.role === "leader" ? state.votedFor : null, epoch: 1 })],
  ])("`leadership` reports %s", (_, report) => {
    expect(find(changeRaft({ leadership: (_cluster, state) => report(state) }))).toBeDefined();
  });

  test("a request clears the vote", () => {
    const wrong = changeRaft({
      step: (cluster, state, event) =>
        event.type === "request" ? [{ ...state, votedFor: null }] : protocol.step(cluster, state, event),
    });
    expect(find(wrong)).toMatchObject({ happening: { type: "request" } });
  });

  test("the reducer throws", () => {
    const step = (): never => {
      throw new Error("no such role");
    };
    expect(find(changeRaft({ step }))?.reason).toContain("no such role");
  });
});
