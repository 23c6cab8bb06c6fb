// @module-tag long
/** The built entry `hosts/runner` in an engine without globals, and the programs of own-host.md as they stand there. */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "esbuild";
import { getQuickJS } from "quickjs-emscripten";
import { describe, expect, test, vi } from "vitest";
import { patched } from "../../../../model/museum/patch.ts";
import { freePorts } from "../ports.ts";
import { readRecipe } from "../recipe.ts";
import { type Program, Project } from "../stores/recipes/project.ts";
import { installed } from "./runtimes.ts";

const page = "reference/hosts/own-host.md";
const root = fileURLToPath(new URL("../../../..", import.meta.url));

async function bundle(contents: string): Promise<string> {
  const { outputFiles } = await build({
    stdin: { contents, resolveDir: root },
    bundle: true,
    format: "esm",
    external: ["cloudflare:*", "workerd:*"],
    write: false,
  });
  return outputFiles[0]!.text;
}

describe("In QuickJS, without any global beyond the language,", () => {
  /** Runs the body of an async function, and returns its result, or its error as a text. */
  async function run(body: string): Promise<unknown> {
    const script = await bundle(`
      import { createRunner } from "interregnum/hosts/runner";
      import { raft } from "interregnum/raft";
      import { Agenda, chances } from "./impl/hosts/memory/agenda.ts";
      (async () => { ${body} })().catch(String).then((value) => (globalThis.result = value));`);
    const context = (await getQuickJS()).newContext();
    try {
      context.unwrapResult(context.evalCode(script)).dispose();
      context.unwrapResult(context.runtime.executePendingJobs());
      return context.getProp(context.global, "result").consume(context.dump);
    } finally {
      context.dispose();
    }
  }

  const timers = {
    "a clock": "const clock = { now: () => agenda.now, wait: (ms, then) => agenda.after(ms, then) };",
    "setTimeout and clearTimeout": `const clock = undefined;
      globalThis.setTimeout = (then, ms) => agenda.after(ms, then);
      globalThis.clearTimeout = (cancel) => cancel();`,
  };

  test.for(Object.entries(timers))("runners with %s replace a leader", { tags: "gate" }, async ([, timer]) => {
    const result = await run(`
      const agenda = new Agenda();
      ${timer}
      const reigns = [];
      const processes = [1, 2, 3];
      const runners = processes.map((self) => createRunner({
        protocol: raft,
        cluster: { self, processes },
        send: (to, text) => runners[to - 1].receive(text),
        storage: { load: async () => null, async save() {} },
        onLeader: ({ leader, epoch }) => leader === self && reigns.push({ leader, epoch }),
        random: chances(self),
        clock,
      }));
      const pass = async () => { for (let ms = 0; ms < 5000; ms++) await agenda.advance(1); };
      runners[0].receive("This gives a warning.");
      await pass();
      await runners[reigns[0].leader - 1].stop();
      await pass();
      return [typeof console, reigns.length, reigns[1].epoch > reigns[0].epoch];`);
    expect(result).toEqual(["undefined", 2, true]);
  });

  test("a runner without a clock says what to give", async () => {
    const result = await run("createRunner({ protocol: raft, cluster: { self: 1, processes: [1] } });");
    expect(result).toContain("Give clock: { now, wait }.");
  });
});

test("The host over UDP replaces a killed leader, which follows after its restart", async () => {
  const project = new Project();
  const changes = (await freePorts(3)).map((port, index): [string, string] => [`: 720${index + 1}`, `: ${port}`]);
  project.save("host.mjs", patched(readRecipe(page, "A small host"), changes, page));
  project.save("storage.mjs", readRecipe(page, "Storage"));
  const start = (id: number): Program => project.start(`node host.mjs ${id}`);
  const programs = new Map([1, 2, 3].map((id) => [id, start(id)]));
  function readAgreement(): { leader: number; epoch: number } {
    const lines = new Set([...programs.values()].map(({ printed }) => printed.trim().split("\n").at(-1)!));
    expect([...lines]).toEqual([expect.stringMatching(`^leader [${[...programs.keys()]}] in epoch \\d+$`)]);
    const [leader, epoch] = [...lines][0]!.match(/\d+/g)!.map(Number);
    return { leader: leader!, epoch: epoch! };
  }

  const first = await vi.waitFor(readAgreement, 60_000);
  programs.get(first.leader)!.child.kill("SIGKILL");
  programs.delete(first.leader);
  expect((await vi.waitFor(readAgreement, 60_000)).epoch).toBeGreaterThan(first.epoch);
  programs.set(first.leader, start(first.leader));
  await vi.waitFor(readAgreement, 60_000);
  expect(programs.get(first.leader)!.printed).not.toContain("epoch 0");
});

const workerd = installed(`@cloudflare/workerd-${process.platform}-64/bin/workerd`);
const isPassedOver = workerd === null && process.env["INTERREGNUM_RUNTIMES"] !== "all";

const config = `using Workerd = import "/workerd/workerd.capnp";
const config :Workerd.Config = (services = [
  (name = "main", worker = .worker),
  (name = "disk", disk = (path = "disk", writable = true)),
]);
const worker :Workerd.Worker = (
  modules = [(name = "test.js", esModule = embed "test.js"), (name = "page.js", esModule = embed "page.js")],
  compatibilityDate = "2025-11-01",
  compatibilityFlags = ["unsafe_module"],
  durableObjectNamespaces = [(className = "Watched", uniqueKey = "voters", enableSql = true)],
  durableObjectStorage = (localDisk = "disk"),
  bindings = [(name = "VOTERS", durableObjectNamespace = "Watched")],
);`;

/** After one request, it only evicts and watches. So alarms alone must elect. */
const evictions = `import unsafe from "workerd:unsafe";
import page, { Voter } from "page.js";

const told = new Map();
const counts = { alarms: 0, afterEviction: 0 };
let deaf = null;

export class Watched extends Voter {
  isNew = true;
  async run(self, ...inputs) {
    this.isNew = false;
    const heard = inputs.filter(({ from }) => ![self, from].includes(deaf));
    told.set(self, await super.run(self, ...heard));
    return told.get(self);
  }
  alarm() {
    counts.alarms += 1;
    if (this.isNew) counts.afterEviction += 1;
    return super.alarm();
  }
}

async function agree() {
  for (const end = Date.now() + 60_000; Date.now() < end; await scheduler.wait(30)) {
    await unsafe.evictAllDurableObjects();
    const [one, ...others] = [1, 2, 3].filter((id) => id !== deaf).map((id) => told.get(id));
    if (![null, deaf].includes(one.leader) && others.every(({ leader }) => leader === one.leader)) return one;
  }
  throw new Error(JSON.stringify([...told]));
}

export default {
  async test(_controller, env) {
    await page.fetch(null, env);
    const first = await agree();
    deaf = first.leader;
    const second = await agree();
    deaf = null;
    await agree();
    console.log("result", JSON.stringify({ first, second, ...counts }));
  },
};`;

test.skipIf(isPassedOver)(
  "Durable Objects that are evicted between ticks replace a leader",
  { tags: "gate" },
  async () => {
    const project = new Project();
    const code = patched(readRecipe(page, "A runtime that sleeps"), [["tickMs = 5000", "tickMs = 400"]], page);
    project.save("page.js", await bundle(code));
    project.save("test.js", evictions);
    project.save("config.capnp", config);
    mkdirSync(join(project.folder, "disk"));
    const printed = await project.run(`"${workerd}" test --experimental config.capnp`);
    const { first, second, alarms, afterEviction } = JSON.parse(/^result (.*)/m.exec(printed)![1]!);
    expect(second.epoch).toBeGreaterThan(first.epoch);
    expect(afterEviction).toBeGreaterThan(alarms / 2);
  },
);
