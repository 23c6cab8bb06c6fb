import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Application, Comment, type DeclarationReflection, TSConfigReader } from "typedoc";
import { expect, onTestFinished, test } from "vitest";
import { alternativesOf } from "./alternatives.ts";

const source = `
/** The messages. */
export type Message =
  | {
      /** Asks for the lease. */
      type: "ask";
    }
  | ({
      /** Grants it. */
      type: "grant";
    } & { epoch: number })
  | { type: "refuse" };

/**
 * The timers, such as \`rest\`.
 *
 * | timer | meaning |
 * |---|---|
 * | \`lease\` | Ends before \`rest\` does. |
 * | \`rest\` | Follows \`lease\` |
 */
export type Timer = "lease" | "rest" | "beat";

export interface Words { all: Message | Timer }
`;

test("A member of a union has the comment of its `type`, or its row in the union's", { tags: "long" }, async () => {
  const folder = mkdtempSync(join(tmpdir(), "alternatives-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const entry = join(folder, "index.ts");
  const tsconfig = join(folder, "tsconfig.json");
  writeFileSync(entry, source);
  writeFileSync(tsconfig, JSON.stringify({ compilerOptions: { strict: true, types: [], lib: ["es5"] } }));
  const options = { name: "alternatives", entryPoints: [entry], tsconfig, readme: "none", disableSources: true };
  const app = await Application.bootstrap(options, [new TSConfigReader()]);

  const project = await app.convert();
  const { type } = project!.getChildByName("Words.all") as DeclarationReflection;

  const comments = alternativesOf(type).map(({ name, comment }) => [name, Comment.combineDisplayParts(comment)]);
  expect(Object.fromEntries(comments)).toEqual({
    ask: "Asks for the lease.",
    grant: "Grants it.",
    refuse: "",
    lease: "Ends before `rest` does.",
    rest: "Follows `lease`",
    beat: "",
  });
});
