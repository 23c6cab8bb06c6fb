/** Follows the course as a student does: in the terminal, and in the explorer. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { registry } from "../../model/catalogue/registry.ts";
import { recorded } from "../../model/cli/test/fixtures/recorder.ts";
import { writePlayComment } from "../../model/output/pages/runs.ts";
import { readTrace } from "../../model/output/trace/read-file.ts";
import { settingFor } from "../../model/web/play/given.ts";
import { leadersIn } from "../../model/web/play/ordinary.ts";
import { act, type Film, goForward, startFilm } from "../../model/web/watch/film.ts";
import { takeSnapshot } from "../../model/web/watch/story.ts";
import { addressOfViolation } from "../generator/violation-address.ts";
import { applyDiff, findEditedFile, makePattern, readBlocks } from "./walkthrough.ts";

const path = "guides/learn-leader-election.md";
const page = readFileSync(new URL(`../${path}`, import.meta.url), "utf8");

test("Each of the three algorithms has the same four steps", () => {
  const steps = ["Watch", "Break it", "Read the invariant", "Change one line"];
  expect(page.match(/(?<=^\*\*)[^.]+/gm)).toEqual([...steps, ...steps, ...steps]);
});

test("With the changes of the page, each command prints what the page shows", { tags: ["long", "gate"] }, async () => {
  const directory = mkdtempSync(join(tmpdir(), "interregnum-course-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const [explorer, ...blocks] = readBlocks(path);
  const served = await recorded([...explorer!.code.split(" ").slice(2), "--no-open"], {
    interruptible: (work) => work({ aborted: true }),
  });
  expect(served).toMatchObject({ status: 0, out: expect.stringContaining("http://") });

  for (const [index, { language, code, shown }] of blocks.entries()) {
    if (language === "diff") {
      const file = join(directory, findEditedFile(blocks, index));
      writeFileSync(file, applyDiff(readFileSync(file, "utf8"), code));
      continue;
    }
    const { out, status } = await recorded(code.split(" ").slice(2), { algorithms: registry, directory });
    const showsCounterexample = code.includes("--trace");
    expect.soft(status, code).toBe(showsCounterexample ? 1 : 0);
    if (shown !== undefined) expect.soft(`${out}\n`, code).toMatch(makePattern(shown, false));
  }
});

/** A command, its output, perhaps a diagram, and the link that plays its counterexample. */
const played = /npx interregnum (.*) --trace short\n```\n\n```text\n[^`]*```\n\n(?:!\[.*\n\n)?(<!-- play: .* -->)/g;

test("Each link plays the counterexample that the command above it prints", { tags: "long" }, async () => {
  const runs = [...page.matchAll(played)];
  expect(runs).toHaveLength(page.match(/<!-- play:/g)!.length);
  let expected = page;
  for (const [, command = "", link = ""] of runs) {
    const { out } = await recorded([...command.split(" "), "--trace", "json"], { algorithms: registry });
    const { model, scenario, trace, claim } = readTrace(out, command);
    const crisis = /--crisis (\S+)/.exec(command)![1]!;
    const address = addressOfViolation(settingFor(model, crisis, scenario), trace, claim);
    expected = expected.replace(link, writePlayComment(address));
  }
  await expect(expected).toMatchFileSnapshot(`../${path}`);
});

/** Lets the cluster run, and stops each leader, until no further leader is elected. */
function listSuccessiveLeaders(from: Film): readonly number[] {
  let film = from;
  for (let beat = 0; beat < 200; beat++) film = goForward(film);
  const [leader] = leadersIn(takeSnapshot(film.frames[film.at]!.moment));
  return leader === undefined ? [] : [leader, ...listSuccessiveLeaders(act(film, { type: "crash", process: leader }))];
}

test("In Watch, the ring replaces no leader, Bully each, and Raft while it has a majority", { tags: "long" }, () => {
  const [ring, bully, raft] = [...page.matchAll(/<!-- watch: (\S+)\/(\d) -->/g)].map(([, algorithm, nodes]) =>
    listSuccessiveLeaders(startFilm(algorithm!, Number(nodes))),
  );
  expect(ring).toEqual([5]);
  expect(bully).toEqual([5, 4, 3, 2, 1]);
  expect(raft).toHaveLength(3);
});
