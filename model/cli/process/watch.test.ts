import { renameSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { expect, test } from "vitest";
import { recorded } from "../test/fixtures/one-scenario.ts";
import { interregnum, withFile } from "../test/fixtures/program.ts";

const protocol = `import { name } from "./name.ts";
export default {
  name,
  init: () => 0,
  durable: () => null,
  leadership: () => ({ leader: null }),
  timers: () => ({}),
  step: (cluster, state) => [state],
};`;

test("with --watch, the check is repeated when an imported file is saved, until Ctrl-C", {
  tags: "long",
  timeout: 60_000,
}, async () => {
  await withFile("mine.ts", protocol, async (file) => {
    const other = join(dirname(file), "name.ts");
    writeFileSync(other, 'export const name = "first";');
    const ended = await interregnum(["check", file, "--watch"], (child) => {
      let waits = 0;
      child.stderr!.on("data", (data: Buffer) => {
        if (!data.toString().includes("Waiting until a file is saved")) return;
        waits++;
        // Many editors do this: a new file replaces the old one.
        if (waits === 1) {
          writeFileSync(`${other}.new`, 'export const name = "second";');
          renameSync(`${other}.new`, other);
        } else child.kill("SIGINT");
      });
    });
    // The status is that of the last check, in which nobody ever leads.
    expect(ended).toMatchObject({ status: 1, out: expect.stringMatching(/^first[\s\S]*^second/m) as string });
    expect(ended.err).toContain("name.ts was saved.");
  });
});

test("--watch is refused for a built-in algorithm", async () => {
  expect(await recorded(["check", "raft", "--watch"])).toMatchObject({
    status: 2,
    err: expect.stringContaining("--watch") as string,
  });
});
