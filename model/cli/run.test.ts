import { expect, test } from "vitest";
import type { Model } from "../../spec/model.ts";
import type { Algorithm } from "../catalogue/registry.ts";
import { commands } from "./run.ts";
import hasty from "./test/fixtures/hasty.ts";
import { recorded } from "./test/fixtures/one-scenario.ts";

const algorithms: Readonly<Record<string, Algorithm>> = {
  hasty: { model: hasty as unknown as Model, title: "Hasty", line: "It cannot wait.", bounds: {} },
};

test.each([["--help"], ["-h"], ["help"], ["check", "--help"], ["help", "check"]])(
  "%s %s fits a screen of 80 by 24 with the prompt, and says where the rest is",
  async (...args) => {
    const { status, out } = await recorded(args, { algorithms });
    expect(status).toBe(0);
    expect(out.split("\n").filter((line) => line.length > 80)).toEqual([]);
    expect(out.split("\n").length).toBeLessThanOrEqual(23);
    expect(out).toContain("--help --all");
    if (!args.includes("check")) for (const name of Object.keys(commands)) expect(out).toContain(`\n  ${name} `);
  },
);

test.each(Object.keys(commands))("%s --help --all has every option, and the short help has no others", async (name) => {
  const { options, brief } = await commands[name]!();
  const names = options.flatMap(([, group]) => Object.keys(group).map((option) => `--${option}`));
  const { status, out } = await recorded([name, "--all", "--help"], { algorithms });
  expect(status).toBe(0);
  for (const option of names) expect(out).toMatch(new RegExp(`^  (-\\w, )?${option}( |$)`, "m"));
  expect(out.split("\n").filter((line) => line.length > 80)).toEqual([]);
  expect((await recorded(["help", name, "--all"], { algorithms })).out).toBe(out);
  for (const option of JSON.stringify(brief ?? "").match(/--[a-z-]+/g) ?? []) expect(names).toContain(option);
});

test("--help --all shows the commands, the algorithms and the exit statuses", async () => {
  for (const args of [
    ["--help", "--all"],
    ["--all", "-h"],
    ["help", "--all"],
  ]) {
    const { status, out } = await recorded(args, { algorithms });
    expect(status).toBe(0);
    for (const name of Object.keys(commands)) expect(out).toContain(`  ${name}`);
    expect(out).toContain("hasty");
    expect(out).toContain("Exit status: 0");
  }
});

test.each(Object.keys(commands))("%s has help with examples, at most eighty columns wide", async (name) => {
  const { status, out } = await recorded([name, "--help"], { algorithms });
  expect(status).toBe(0);
  expect(out).toContain("Usage: interregnum");
  expect(out).toContain("Examples");
  expect(Math.max(...out.split("\n").map((line) => line.length))).toBeLessThanOrEqual(80);
  expect((await recorded(["help", name], { algorithms })).out).toBe(out);
});

test("--help beside other arguments prints the help, unless an option is wrong or it follows --", async () => {
  const help = await recorded(["check", "--help"]);
  expect(await recorded(["check", "hasty", "--nodes", "2", "-h"], { algorithms })).toEqual(help);
  expect((await recorded(["--json", "--help"])).out).toBe((await recorded(["matrix", "--help"])).out);
  expect((await recorded(["check", "--nodez", "--help"])).err).toContain("[option-unknown]");
  expect((await recorded(["check", "--", "--help"])).err).toContain("[algorithm-unknown]");
});

test("--version prints the version of the package", async () => {
  expect((await recorded(["--version"])).out).toMatch(/^\d+\.\d+\.\d+/);
});

test("a built-in algorithm is found by its name", async () => {
  const { status, out } = await recorded(["check", "hasty", "--nodes", "2"], { algorithms });
  expect(status).toBe(1);
  expect(out).toContain("hasty  Hasty: 2 processes");
});

test("after a mistyped command the nearest one is named; after an algorithm without a command, the right call", async () => {
  expect((await recorded(["chekc"])).err).toContain("Did you mean check?");
  expect((await recorded(["hasty"], { algorithms })).err).toContain("To check it: interregnum check hasty");
  expect((await recorded(["./mine.ts"])).err).toContain("To check it: interregnum check ./mine.ts");
});

test("claims are listed with all their details", async () => {
  const { status, out } = await recorded(["claims", "hasty"], { algorithms });
  expect(status).toBe(0);
  expect(out).toBe(
    `
hasty  Hasty. It cannot wait.

  at most one leads
    At most one process leads at any time.
    □ ∀p, q: leader(p) = p ∧ leader(q) = q ⇒ p = q
    kind       safety: checked in every reachable state
    promised   without faults; under leader crash
    witness    not tested unless “somebody leads” can happen. A process leads.
    select     --claim at-most-one-leads`.slice(1),
  );
});

test("claims as JSON have the same form for all algorithms and for a single one", async () => {
  const all = JSON.parse((await recorded(["claims", "--json"], { algorithms })).out) as unknown;
  const one = JSON.parse((await recorded(["claims", "./hasty.ts", "--json"])).out) as unknown;
  const claim = { name: "at most one leads", kind: "always", witness: { name: "somebody leads", kind: "sometimes" } };
  expect(all).toMatchObject([{ algorithm: "hasty", title: "Hasty", claims: [claim] }]);
  expect(one).toMatchObject([{ algorithm: "hasty", claims: [claim] }]);
});
