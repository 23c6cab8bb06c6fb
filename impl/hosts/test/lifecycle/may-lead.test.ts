/** What `mayLead` promises, tested with each host. */
import { describe, expect, test, vi } from "vitest";
import { seedRandom } from "../bus.ts";
import { hosts } from "./hosts.ts";
import { sleep, Timeline, whenAborted } from "./timeline.ts";

describe.each(hosts)("mayLead $name", (host) => {
  const time = new Timeline(host);

  test.each([3, 5])("gives the lead to the only one of %i that may, and spends no epoch on others", async (size) => {
    const members = await time.start({ size, mayLead: false });
    await time.pass(1_500);
    expect(time.leader).toBeUndefined();
    members[0]!.mayLead = true;
    await time.until(() => members[0]!.reign, 1_500);
    // While the clock is behind the epochs, they are counted.
    vi.setSystemTime(Date.now() - 3_600_000);
    for (const heir of members.slice(1).toReversed()) {
      const leader = time.leader!;
      const { epoch } = leader.reign!;
      heir.mayLead = true;
      await time.pass(1_200);
      expect(members.map(({ leaderName }) => leaderName)).toEqual(members.map(() => leader.leaderName));
      expect(time.leader).toBe(leader);
      leader.mayLead = false;
      await time.until(() => heir.reign, Math.min(1_500, host.successionMs));
      expect(heir.reign!.epoch).toBe(epoch! + 1);
    }
    expect(time.errors).toEqual([]);
  });

  test.each(["resigns", "closes"])(
    "is named by no-leader in all processes if the last that may %s",
    { tags: "long" },
    async (end) => {
      const { leader, follower } = await time.elect();
      const others = time.members.filter((member) => member !== leader);
      for (const other of others) other.mayLead = false;
      await time.pass(100);
      if (end === "closes") void leader.close();
      else leader.mayLead = false;
      const open = end === "closes" ? others : time.members;
      await time.pass(5_000);
      expect(open.map(({ leaderName }) => leaderName)).toEqual(open.map(() => null));
      await time.pass(40_000);
      const report = { code: "no-leader", message: expect.stringMatching(/mayLead is false.*\nSet mayLead/) };
      expect(time.errors).toMatchObject(open.map(() => report));
      for (const { isHealthy, isReady } of open)
        expect({ isHealthy, isReady }).toEqual({ isHealthy: true, isReady: false });
      follower.mayLead = true;
      expect(follower.isHealthy).toBe(true);
      await time.until(() => follower.reign, 1_500);
    },
  );

  test("lets a leader that resigns vote for its only successor", async () => {
    const [first, second] = await time.start({ size: 2, mayLead: false });
    first!.mayLead = true;
    await time.until(() => first!.reign);
    first!.mayLead = false;
    second!.mayLead = true;
    await time.until(() => second!.reign, 2_500);
  });

  test("lets a single process lead again if it is turned on while the work stops", async () => {
    const only = (await time.start({ size: 1 }))[0]!;
    const log: string[] = [];
    only.on("lost", ({ reason }) => log.push(reason));
    void only.lead(async ({ signal }) => {
      log.push("begins");
      await whenAborted(signal);
      await sleep(200);
      log.push("ends");
    });
    await time.until(() => only.reign);
    only.mayLead = false;
    only.mayLead = true;
    await time.until(() => only.reign, host.name === "among tabs" ? 500 : 5_000);
    expect(log).toEqual(["begins", "resigned", "ends", "begins"]);
  });

  test("finds the only process that may lead after any turns of the switches", { tags: "long" }, async () => {
    const members = await time.start({});
    const random = seedRandom(1);
    const draw = (count: number): number => Math.floor(random() * count);
    for (const member of members) {
      void member.lead(({ signal }) => whenAborted(signal).then(() => sleep(100 * draw(3))));
      member.on("leader", () => expect(member.mayLead).toBe(true));
    }
    for (let round = 0; round < 60; round++) {
      for (let turn = 0; turn < 10; turn++) {
        members[draw(3)]!.mayLead = draw(2) === 0;
        await time.pass([0, 0, 50, 400][draw(4)]!);
      }
      const chosen = members[draw(3)]!;
      for (const member of members) member.mayLead = member === chosen;
      await time.until(() => chosen.reign, host.name === "among tabs" ? 500 : 8_000);
    }
    expect(time.errors.filter(({ code }) => code !== "no-leader")).toEqual([]);
  });

  test("reads a value as the option does, and refuses one without a clear meaning", async () => {
    await expect(host.start({ size: 1, graceMs: 0, mayLead: (() => false) as never })).rejects.toThrow(/mayLead is of/);
    const only = (await time.start({ size: 1, mayLead: "false" as never }))[0]!;
    for (const wrong of [undefined, () => true, Promise.resolve(true)]) {
      expect(() => Reflect.set(only, "mayLead", wrong)).toThrow(/^mayLead is .*\nGive true or false/);
    }
    await time.pass(2_000);
    expect([only.mayLead, only.reign]).toEqual([false, null]);
    Reflect.set(only, "mayLead", "1");
    expect(only.mayLead).toBe(true);
  });
});
