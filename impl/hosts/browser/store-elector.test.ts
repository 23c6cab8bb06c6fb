import { hostname } from "node:os";
import { fileURLToPath } from "node:url";
import { expect, onTestFinished, test, vi } from "vitest";
import { createStoreElector as createInNode } from "../store/index.ts";
import { makeStore } from "../test/runtimes/few-globals/store.ts";
import { createStoreElector } from "./index.ts";

test("Electors of both entries share an election, and each has its own default label", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const options = { store: makeStore(), name: "room" };
  const inBrowser = await createStoreElector(options);
  await inBrowser.whenLeader();
  const inNode = await createInNode(options);
  expect(inNode.leaderName).toBe("peer");
  inBrowser.mayLead = false;
  await vi.advanceTimersByTimeAsync(2_000);
  expect(inBrowser.leaderName).toBe(hostname());
  await Promise.all([inBrowser.close(), inNode.close()]);
});

test("A game that replaces Math.random still gives each peer its own name", async () => {
  const random = vi.spyOn(Math, "random").mockReturnValue(0.5);
  onTestFinished(() => random.mockRestore());
  const options = { store: makeStore(), name: "room", mayLead: false };
  const [a, b] = await Promise.all([createStoreElector(options), createStoreElector(options)]);
  await Promise.all([a.close(), b.close()]);
  expect(a.identity).not.toBe(b.identity);
});

test("The built types of the entry compile without those of Node", { tags: ["long"] }, async () => {
  const { default: ts } = await import("typescript");
  const entry = fileURLToPath(new URL("../../../dist/impl/hosts/browser/index.d.ts", import.meta.url));
  const program = ts.createProgram([entry], {
    module: ts.ModuleKind.NodeNext,
    lib: ["lib.es2022.d.ts", "lib.dom.d.ts"],
    types: [],
    strict: true,
    skipDefaultLibCheck: true,
  });
  const files = program.getSourceFiles().map(({ fileName }) => fileName);
  expect(ts.getPreEmitDiagnostics(program).map(({ messageText }) => messageText)).toEqual([]);
  expect(files.filter((file) => file.includes("@types/node"))).toEqual([]);
});
