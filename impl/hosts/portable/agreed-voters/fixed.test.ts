/** Agreed voters beside processes with a fixed list, which behave as version 0.3.0 does. And the logs of both. */
import { expect, test } from "vitest";
import { registry } from "../../../../model/catalogue/registry.ts";
import { journalOf, journalsOf, validated } from "../../../../model/cli/cluster/validate.ts";
import { advance, Fleet, upTo } from "../../test/fleet.ts";
import { standard } from "../standard.ts";

const three = upTo(3);
const five = upTo(5);
const fixed = { algorithm: standard };

/** Stops all processes, and returns the claims that their logs keep. */
async function validateLogs(fleet: Fleet): Promise<readonly string[]> {
  await fleet.stop(...five);
  const journals = journalsOf([...fleet.logs].map(([name, text]) => journalOf(name, text, false)));
  const { deviation, judgements } = validated(registry["raft-production"]!.model, journals);
  expect([deviation, judgements.filter(({ isKept }) => isKept === false)]).toEqual([null, []]);
  return judgements.filter(({ isKept }) => isKept).map(({ claim }) => claim);
}

test.each(three)(
  "An upgrade and a downgrade under leader %i disturb nothing, and leave valid logs",
  { tags: ["long", "gate"] },
  async (leader) => {
    const fleet = new Fleet();
    await fleet.found(three, leader, { ...fixed, firstEpoch: 0 });
    for (const options of [{}, fixed, {}]) {
      await fleet.roll(three, three, { ...options, firstEpoch: 0 });
      await fleet.expectSettled(three);
    }
    expect([fleet.errors, fleet.warnings]).toEqual([[], []]);
    expect(await validateLogs(fleet)).toEqual(expect.arrayContaining(["one vote per term", "epochs never go back"]));
  },
);

test("The voters do not change while a process with a fixed list runs, and the logs of the change are valid", {
  tags: ["long", "gate"],
}, async () => {
  const fleet = new Fleet();
  await fleet.found(three, 1, fixed);
  await fleet.roll([2, 3], five);
  await fleet.transferTo(2);
  await fleet.roll([4, 5], five);
  await advance(3_000);
  expect(fleet.votersOf(2)).toEqual(three);
  await fleet.roll([1], five);
  await fleet.expectSettled(five);
  expect(await validateLogs(fleet)).toEqual(["one leader per epoch", "epochs never go back"]);
});

test("A candidate with a fixed list gets the vote of a process without a file, above its clock", async () => {
  const fleet = new Fleet();
  await fleet.found(three, 1, fixed);
  const { epoch } = fleet.at(1).reign!;
  await fleet.stop(2, 3);
  fleet.disks.delete(3);
  await fleet.roll([3], three, { mayLead: false }, 10_000);
  expect(fleet.at(1).reign!.epoch).toBeGreaterThan(epoch + 40);
});

test("After a downgrade, a process does not vote in the terms that it has forgotten", async () => {
  const fleet = new Fleet();
  await fleet.found(three, 1);
  const { epoch } = fleet.at(1).reign!;
  await fleet.stop(3);
  fleet.disks.delete(3);
  await fleet.roll([3], three, {}, 10_000);
  await fleet.roll([3], three, fixed);
  expect(fleet.at(3).leadership.epoch).toBeGreaterThan(epoch + 40);
  expect(await validateLogs(fleet)).not.toContain("one vote per term");
});
