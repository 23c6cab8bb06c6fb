// @module-tag long
/** Each rule of the fence is needed: a claim fails without it. `catalogue.test.ts` explores the correct counter. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Protocol } from "../../../spec/protocol.ts";
import { explore, type Scenario } from "../../checker/index.ts";
import { patched, type Replacement } from "../../museum/patch.ts";
import { moduleOf } from "../../museum/sources.ts";
import { pausedOverRaftOfTwo } from "./entries.ts";
import { fencingOverRaft } from "./models.ts";

const file = "model/catalogue/fencing/counter.ts";
const source = readFileSync(new URL("counter.ts", import.meta.url), "utf8");

const noEarlierWrite = "no earlier epoch writes after a read";

interface Mistake {
  readonly name: string;
  readonly changes: readonly Replacement[];
  /** What it needs beyond a pause. */
  readonly needs?: Partial<Scenario>;
  readonly claim: string;
  readonly steps: number;
}

const mistakes: readonly Mistake[] = [
  {
    name: "a leader does not raise the fence",
    changes: [['{ type: "raise", epoch }', '{ type: "get", epoch }']],
    claim: noEarlierWrite,
    steps: 12,
  },
  {
    name: "a leader does not raise the fence, and checks before each write that it still leads",
    changes: [
      ['{ type: "raise", epoch }', '{ type: "get", epoch }'],
      [
        "return isAnswer ?",
        `const { leader, epoch } = election.leadership(electorsOf(cluster), state.election);
         if (isAnswer && (leader !== cluster.self || epoch !== event.message.epoch)) return [state];
         return isAnswer ?`,
      ],
    ],
    claim: "no accepted addition is lost",
    steps: 14,
  },
  {
    name: "a leader reads before its raise is answered",
    changes: [
      ["send(dataOf(cluster), first)", 'send(dataOf(cluster), first), send(dataOf(cluster), { type: "get", epoch })'],
      ["() => [state, read]", "() => [state]"],
    ],
    needs: { losses: 1, bounds: { epoch: 2, inflight: 4 } },
    claim: noEarlierWrite,
    steps: 15,
  },
  {
    name: "a late raise lowers the fence",
    changes: [["epoch < data.fence", 'epoch < data.fence && request.type !== "raise"']],
    claim: noEarlierWrite,
    steps: 16,
  },
  {
    name: "your data does not compare the epoch of a write",
    changes: [["epoch < data.fence", 'epoch < data.fence && request.type !== "set"']],
    claim: noEarlierWrite,
    steps: 16,
  },
  {
    name: "a leader reads again before its write is answered",
    changes: [
      ["total: total + 1 })]", "total: total + 1 }), read]"],
      ["[counted, read]", "[counted]"],
    ],
    needs: { network: "unordered" },
    claim: "no accepted addition is lost",
    steps: 12,
  },
];

test.each(mistakes.map((one) => [one.name, one] as const))(
  "a claim is violated if %s",
  async (_, { changes, needs, claim, steps }) => {
    const { counterOverRaft } = await moduleOf<{ counterOverRaft: Protocol }>(patched(source, changes, file), file);
    const scenario: Scenario = { ...pausedOverRaftOfTwo, ...needs };
    const decide = (protocol: Protocol): unknown =>
      explore({ ...fencingOverRaft, protocol }, scenario, { claims: [claim] }).verdicts[0];
    expect(decide(fencingOverRaft.protocol)).toMatchObject({ claim, verdict: "holds within bounds" });
    expect(decide(counterOverRaft)).toMatchObject({ claim, verdict: "violated", claimed: true, steps });
  },
);
