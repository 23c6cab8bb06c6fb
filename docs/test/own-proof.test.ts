// @module-tag long
/** Follows the guide to proofs with the built command, in a directory outside the package. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { patched } from "../../model/museum/patch.ts";
import { packageRoot } from "../../model/package-root.ts";

const page = readFileSync(new URL("../reference/checker/proofs.md", import.meta.url), "utf8");
const blocksIn = (language: string): readonly string[] =>
  [...page.matchAll(/^```(\w+)\n([\s\S]*?)^```/gm)].flatMap(([, own, text]) => (own === language ? [text!] : []));
const [programs, outputs] = [blocksIn("ts"), blocksIn("text")];
const whole = programs.join("\n");

const directory = mkdtempSync(join(tmpdir(), "interregnum-guide-"));
afterAll(() => rmSync(directory, { recursive: true }));

function expectOutput(program: string, status: number, lines: string): void {
  writeFileSync(join(directory, "vote.ts"), program);
  const command = [join(packageRoot(), "model/cli/bin.js"), "prove", "./vote.ts"];
  const result = spawnSync(process.execPath, command, { cwd: directory, encoding: "utf8" });
  const printed = `${result.stdout}${result.stderr}`.replaceAll(/\s+/g, " ");
  for (const line of lines.trim().split("\n")) expect(printed).toContain(line);
  expect(result.status).toBe(status);
}

test("the claim alone is not inductive", () => expectOutput(programs.slice(0, 2).join("\n"), 1, outputs[0]!));

test("two more invariants prove it", () => expectOutput(whole, 0, outputs[1]!));

test("a vote that is not on the disk leaves the proof", () => {
  const forgetful = patched(whole, [["durable: ({ vote }) => vote", "durable: () => null"]], "the guide");
  expectOutput(forgetful, 1, "✗ The reducer does not refine the proof\ncrashes, and keeps its disk");
});

test("a link that leaves out the leaders fails", () => {
  const blind = patched(
    whole,
    [['if (leadership.leader !== null) yield ["leads", leadership.leader];', ""]],
    "the guide",
  );
  expectOutput(blind, 1, "✗ An invariant is about “leads”\n✗ No step of the reducer was the action “win”");
});

test("a link that leaves out only some leaders fails", () => {
  const partial = patched(
    whole,
    [
      ["isQuorum(processes, votes) ? self", "votes.length > 0 ? self"],
      [
        'if (leadership.leader !== null) yield ["leads", leadership.leader];',
        'if (state.votes.length > 4) yield ["leads", process];',
      ],
    ],
    "the guide",
  );
  expectOutput(partial, 1, "✗ An invariant is about “leads”, but the link did not give it for every");
});

test("a branch that no step takes is named", () => {
  const start = 'if (event.type === "start")';
  const asked = patched(
    whole,
    [[start, `if (event.type === "request") return [{ vote: 77, votes: [] }];\n${start}`]],
    "the guide",
  );
  expectOutput(asked, 0, "No generated step took this branch of the reducer: · vote.ts, step: return\n77");
});

test("a quorum for each winner is refused with its quantifiers", () => {
  const [inside, outside] = [
    "exists([quorum], (A) => forall([node, node], (c, p) =>",
    "forall([node], (c) => exists([quorum], (A) => forall([node], (p) =>",
  ];
  const cyclic = patched(
    whole,
    [
      [inside, outside],
      ["isIn(p, A), voted(p, c)))),\n});", "isIn(p, A), voted(p, c))))),\n});"],
    ],
    "the guide",
  );
  expectOutput(cyclic, 2, outputs.find((text) => text.includes("∀"))!);
});

test("a link without `ids` may subtract 1 from an id, and is told what that leaves untested", () => {
  const plain = patched(
    whole,
    [
      ['  ids: "any",\n', ""],
      ["numberOf(state.vote)", "state.vote - 1"],
    ],
    "the guide",
  );
  expectOutput(plain, 0, "These clusters had only the ids 1 to n");
});

test("a disk that keeps 32 bits of an id leaves the proof, and the ids are shown", () => {
  const cut = patched(whole, [["durable: ({ vote }) => vote", "durable: ({ vote }) => vote && vote | 0"]], "the guide");
  expectOutput(cut, 1, "✗ The reducer does not refine the proof\n(facts number them from 1, in this order)");
});

test("another value of `ids` is refused", () => {
  expectOutput(patched(whole, [['ids: "any"', 'ids: "all" as "any"']], "the guide"), 2, 'Give "any", or "rising"');
});
