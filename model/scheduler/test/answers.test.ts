/** What the checked code gives as a truth value. */
import { expect, test } from "vitest";
import { type Contender, exploreElection, type Self } from "../../testing/index.ts";

function explore(start: (self: Self<unknown>) => Partial<Contender> | undefined) {
  return exploreElection({
    ...{ leaseMs: 100, processes: 1, walks: 0, faults: [] },
    process: (_shared, self) => ({ leads: () => true, ...start(self) }),
  });
}

test.each([
  ["a function", () => false],
  ["a promise", Promise.resolve(false)],
])("There is no verdict if a claim or isBusy gives %s", async (what, answer) => {
  const refusal = (source: string) => ({
    code: "scheduler-option",
    message: expect.stringContaining(`process 1 gives ${what} as the result of ${source}`),
  });
  const claim = (self: Self<unknown>): undefined => void self.claim("x", answer as never);
  await expect(explore(claim)).rejects.toMatchObject(refusal('the claim "x" at '));
  await expect(explore((self) => ({ atEnd: () => claim(self) }))).rejects.toMatchObject(refusal('the claim "x"'));
  await expect(explore(() => ({ isBusy: () => answer as never }))).rejects.toMatchObject(refusal("isBusy()"));
});

test.each([true, 1, "yes", {}, false, 0, "", null, undefined])(
  "A claim reads %o as a truth value",
  { tags: "long" },
  async (answer) => {
    const { counterexample } = await explore((self) => void self.claim("x", answer as never));
    expect(counterexample?.claim).toBe(answer ? undefined : "x");
  },
);
