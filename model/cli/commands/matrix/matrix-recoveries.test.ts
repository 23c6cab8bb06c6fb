import { expect, test } from "vitest";
import { rows } from "../../../catalogue/index.ts";
import { registry } from "../../../catalogue/registry.ts";
import { recorded } from "../../test/fixtures/recorder.ts";

const interrupted = {
  algorithms: registry,
  interruptible: <T>(work: (signal: { aborted: boolean }) => T) => work({ aborted: true }),
};

test("--recovers shows the results so far after an interruption, and ends with status 3", async () => {
  const { out, status } = await recorded(["--recovers"], interrupted);
  expect(status).toBe(3);
  expect(out).toContain("Does it recover?");
  expect(out).toContain("undecided");
});

test("--recovers as JSON has every row of the matrix", async () => {
  const { out, status } = await recorded(["matrix", "--recovers", "--json"], interrupted);
  expect(status).toBe(3);
  expect(JSON.parse(out)).toMatchObject({
    rows: rows.map(({ id }, index) => (index === 0 ? { id, cells: [] } : { id })),
  });
});
