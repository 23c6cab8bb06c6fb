/** `check --recovers` gives an answer under every fairness. */
import { expect, test } from "vitest";
import { registry } from "../../catalogue/registry.ts";
import type { Exploration } from "../../checker/index.ts";
import { recorded } from "../test/fixtures/one-scenario.ts";

async function recovering(line: string): Promise<Exploration> {
  const { out, err } = await recorded(["check", ...line.split(" "), "--recovers", "--json"], { algorithms: registry });
  expect(err).toBe("");
  return JSON.parse(out) as Exploration;
}

test("if processes must return, the ticks to a lasting leader count from the return", { tags: "long" }, async () => {
  const line = "synod --crisis crash-and-return";
  const forGood = ({ verdicts }: Exploration) => verdicts.find(({ claim }) => claim === "one leads for good")!;
  expect(forGood(await recovering(line)).verdict).toBe("violated");
  expect(forGood(await recovering(`${line} --fairness returns=weak`))).toMatchObject({
    verdict: "holds",
    liveness: { staysAfter: { since: "last fault", worst: expect.any(Number) } },
  });
});

const obligations = ["deliveries", "timers", "starts", "processes", "time", "healing", "returns"];
const choices = obligations.flatMap((name) => ["none", "weak", "strong"].map((value) => `${name}=${value}`));

test.each([...choices, "durations=none"])("--fairness %s has verdicts", { tags: "long" }, async (choice) => {
  for (const line of ["synod --crisis crash-and-return", "bully --nodes 2 --crisis partition --start staggered"]) {
    const { verdicts } = await recovering(`${line} --fairness ${choice}`);
    expect(verdicts.map(({ verdict }) => verdict)).not.toContain("undecided");
  }
});
