/** Damages each field of a sample of each format. The command must refuse it clearly, or give the same result. */
import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { type LogEntry, LogWriter } from "../../../impl/hosts/log.ts";
import { registry } from "../../catalogue/registry.ts";
import { choosingBy } from "../../checker/index.ts";
import { readLog } from "../cluster/read-log.ts";
import { packed } from "../sweep/jobs.ts";
import { readResult } from "../sweep/read-part.ts";
import { type Recording, recorded } from "./fixtures/one-scenario.ts";

const released = join(import.meta.dirname, "../../../.ci/test/stored/released");
const directory = mkdtempSync(join(tmpdir(), "interregnum-damaged-"));
afterAll(() => rmSync(directory, { recursive: true }));

const run = (...args: readonly string[]): Promise<Recording> => recorded(args, { algorithms: registry, directory });
const readJson = (file: string): unknown => JSON.parse(readFileSync(join(released, file), "utf8"));

type Path = readonly string[];

/** The place of each field. Of the fields that differ only by indices of lists, the seed chooses one. */
function listFields(sample: unknown): readonly Path[] {
  const byName = new Map<string, Path[]>();
  const visit = (value: unknown, path: Path, name: string): void => {
    if (path.length > 0) byName.set(name, [...(byName.get(name) ?? []), path]);
    if (typeof value !== "object" || value === null) return;
    const isPair = path.at(-2) === "found";
    for (const [key, inner] of Object.entries(value))
      visit(inner, [...path, key], `${name}.${Array.isArray(value) && !isPair ? "*" : key}`);
  };
  visit(sample, [], "");
  const choose = choosingBy(1);
  return [...byName.values()].map((paths) => paths[choose(paths.length)]!);
}

/** A copy with another value at a place; undefined removes it. */
function replaceField(sample: unknown, [key, ...rest]: Path, value: unknown): unknown {
  if (key === undefined) return value;
  const inner = replaceField((sample as Record<string, unknown>)[key], rest, value);
  if (!Array.isArray(sample)) return { ...(sample as object), [key]: inner };
  return inner === undefined ? sample.toSpliced(Number(key), 1) : sample.with(Number(key), inner);
}

const wrongValues = [undefined, null, true, -1, 0.5, 99, 1e15, "other", "long\n".repeat(2_000), [], {}];

function isClearRefusal({ status, out, err }: Recording): boolean {
  const isShort = err.length < 3000 && err.split("\n").length <= 10;
  const hasPlace = err.includes("damaged") || err.includes("[part-missing]");
  return status === 2 && out === "" && isShort && hasPlace && !err.includes("[unexpected]");
}

/**
 * Runs a command on each damaged copy of a sample, and lists the wrong outcomes.
 *
 * @param isAllowed - accepts a different result where no check can tell the damage from valid content
 */
async function findWrongOutcomes(
  sample: unknown,
  open: (content: unknown) => Promise<Recording>,
  isAllowed: (outcome: Recording, path: Path) => boolean = () => false,
): Promise<readonly string[]> {
  const whole = await open(sample);
  expect(whole.status).not.toBe(2);
  const wrong: string[] = [];
  let refusals = 0;
  for (const path of listFields(sample)) {
    for (const value of wrongValues) {
      const outcome = await open(replaceField(sample, path, value));
      const { status, out, err } = outcome;
      if (isClearRefusal(outcome)) refusals++;
      else if (status === 2 || !((status === whole.status && out === whole.out) || isAllowed(outcome, path)))
        wrong.push(`${path.join(".")} = ${JSON.stringify(value)?.slice(0, 10)}: ${status} ${err.slice(0, 150)}`);
    }
  }
  expect(refusals).toBeGreaterThan(100);
  return wrong;
}

function openWith(command: string): (content: unknown) => Promise<Recording> {
  return (content) => {
    writeFileSync(join(directory, "damaged.json"), JSON.stringify(content));
    return run(command, "damaged.json");
  };
}

test.for(["partition", "endless", "late"])("the trace “%s”", { tags: "long" }, async (name) => {
  // A state that fits the schema may be from an earlier protocol, and another scenario may allow the same steps.
  const isAllowed = ({ status, out }: Recording, [field]: Path): boolean =>
    status === 1 ? out.includes("The protocol has changed") : field === "scenario";
  expect(await findWrongOutcomes(readJson(`${name}.trace.json`), openWith("replay"), isAllowed)).toEqual([]);
});

const walks = ["walks", "bully", "--seeds", "2", "--walks", "1", "--steps", "9", "--shard", "1/1"];

test("a part", { tags: "long" }, async () => {
  expect(await findWrongOutcomes(JSON.parse((await run(...walks)).out), openWith("merge"))).toEqual([]);
});

test.for(["connectivity", "soak", "matrix"])("a part of “%s” without a checksum", { tags: "long" }, async (name) => {
  // Nothing shows that a possible count or option was changed. The report must still not fail.
  const isAllowed = (_: Recording, [field, , place]: Path): boolean =>
    field === "command" || field === "seconds" || (field === "found" && place === "1");
  expect(await findWrongOutcomes(readJson(`parts/${name}.json`), openWith("merge"), isAllowed)).toEqual([]);
});

test("a part without a checksum is refused if a run is missing, repeated or from another seed", async () => {
  const { sum: _, ...part } = JSON.parse((await run(...walks)).out);
  const [first, second] = part.found;
  for (const [changed, why] of [
    [{ found: [first] }, "it has 1 results, and part 1/1 has 2 runs"],
    [{ found: [first, first] }, "“found[1]” is of run 0, not of run 1"],
    [{ found: [first], runs: 1 }, "there are 1 runs, and the command has 2"],
    [{ found: [first, [1, first[1]]] }, "run 1 has the seed 1"],
    [{ found: [first, [1, { ...second[1], verdicts: [] }]] }, "run 1 has other claims"],
  ] as const) {
    const { status, err } = await openWith("merge")({ ...part, ...changed });
    expect({ status, err }).toEqual({ status: 2, err: expect.stringContaining(why) });
  }
});

test("a result from the queue", { tags: ["long", "gate"] }, async () => {
  const part = JSON.parse((await run(...walks)).out);
  const open = async (content: unknown): Promise<Recording> => {
    try {
      const { found } = readResult(packed(JSON.stringify(content)), part, "damaged");
      return { status: 0, out: JSON.stringify(found), err: "" };
    } catch (error) {
      expect(error).toMatchObject({ code: "part-unreadable" });
      return { status: 2, out: "", err: (error as Error).message.slice(0, 40) };
    }
  };
  expect(await findWrongOutcomes(part, open)).toEqual([]);
  for (const stored of ["no gzip", 7]) expect(() => readResult(stored, part, "it")).toThrow("it cannot be read");
});

test("a log whose checksums fit", { tags: "long" }, async () => {
  const logs = join(directory, "damaged-logs");
  cpSync(join(released, "logs"), logs, { recursive: true });
  const [first, ...others] = readdirSync(logs).map((name) => join(logs, name));
  const { entries } = readLog(readFileSync(first!, "utf8"));
  const open = (content: unknown): Promise<Recording> => {
    const writer = new LogWriter();
    writeFileSync(first!, (content as LogEntry[]).map((entry) => writer.line(entry)).join(""));
    return run("validate", "damaged-logs");
  };
  // Possible entries make a log of another run, on which `validate` reports. Times decide the order of leaders.
  const isAllowed = ({ out }: Recording, [, field]: Path): boolean =>
    /does not take|logs\s+do\s+not\s+explain/.test(out) || field === "at";
  expect(await findWrongOutcomes(entries, open, isAllowed)).toEqual([]);
  for (const other of others) rmSync(other);
  const received = entries.findIndex((entry) => entry.type === "step" && entry.event.type === "receive");
  const alone = [...entries.slice(0, received), entries.at(-1)];
  // Now nothing contradicts another name of the cluster, or other processes.
  const isPossible = (outcome: Recording, path: Path): boolean => isAllowed(outcome, path) || path[0] === "0";
  expect(await findWrongOutcomes(alone, open, isPossible)).toEqual([]);
});

test("a checkpoint", async () => {
  const whole = readFileSync(join(released, "restart.checkpoint"));
  const check = "check raft --nodes 2 --crashes 1 --restarts 1 --bound term=2 --resume damaged.checkpoint".split(" ");
  const choose = choosingBy(1);
  // The first bytes have the name, the version, and the length and the checksums of the first frame.
  for (const at of [0, 23, 27, 30, 31, 35, ...Array.from({ length: 10 }, () => choose(whole.length))]) {
    for (const bytes of [whole.with(at, whole[at]! ^ 128), whole.subarray(0, at)]) {
      writeFileSync(join(directory, "damaged.checkpoint"), bytes);
      expect(await run(...check)).toSatisfy(isClearRefusal);
    }
  }
});
