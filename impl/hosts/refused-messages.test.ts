/** A host warns once if it refuses the messages of a listed process. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { isRaftMessage } from "../../spec/algorithms/raft/messages.ts";
import { send } from "../../spec/effect.ts";
import type { Protocol } from "../../spec/protocol.ts";
import { raftModel } from "../algorithms/raft/model.ts";
import { raft } from "../algorithms/raft/raft.ts";
import type { HostError } from "./error.ts";
import { createElector, type Elector, overMessages } from "./portable/index.ts";
import { RefusedMessages } from "./refused-messages.ts";
import { createRunner } from "./runner/index.ts";
import { formatLetter } from "./runner/letters.ts";
import { Bus, createMemoryStorage } from "./test/bus.ts";
import { advance, Fleet } from "./test/fleet.ts";

/** Raft with one more field in its heartbeat. */
const changed: Protocol = {
  ...(raft as Protocol),
  step(cluster, state, event) {
    const [next, ...effects] = (raft as Protocol).step(cluster, state, event);
    const widened = effects.map((effect) => {
      const isHeartbeat = effect.type === "send" && Object(effect.message).type === "AppendEntries";
      return isHeartbeat ? send(effect.to, { ...Object(effect.message), load: 0 }) : effect;
    });
    return [next, ...widened];
  },
};

describe("createElector", () => {
  /** Runs the processes a and b for 25 seconds. */
  async function run(protocol: unknown): Promise<readonly { elector: Elector; notes: HostError[] }[]> {
    // It sets up the virtual clock.
    new Fleet();
    const bus = new Bus();
    const starts = ["a", "b"].map(async (id) => {
      const notes: HostError[] = [];
      const elector = await createElector({
        ...{ id, processes: ["a", "b"], transport: bus.connect(), storage: createMemoryStorage() },
        algorithm: { ...raftModel, protocol: protocol as typeof raft },
        isMessage: isRaftMessage,
        onWarning: (warning) => notes.push(warning),
        onError() {},
      });
      return { elector, notes };
    });
    await advance(25_000);
    return Promise.all(starts);
  }

  test("warns once if isMessage refuses a changed heartbeat, in the words of the manual", async () => {
    const both = await run(changed);
    for (const { elector, notes } of both) {
      expect(elector.counters.refused["not a message"]).toBeGreaterThan(1);
      expect(notes).toMatchObject([{ code: "message", isFatal: false }]);
    }
    const [what, remedy] = both[1]!.notes[0]!.message.split("\n");
    expect(what).toContain("process b refuses messages of process a, such as one of type AppendEntries");
    expect(remedy).toContain("Give every process an isMessage that accepts");
    const page = readFileSync(new URL("../../docs/reference/hosts/own-host.md", import.meta.url), "utf8");
    expect(page).toContain(`\n${what}\n`);
  });

  test("is silent if the test fits the messages", async () => {
    expect((await run(raft)).map(({ notes }) => notes)).toEqual([[], []]);
  });

  test("with its default algorithm warns of a listed process, although a guest was refused before", async () => {
    const fleet = new Fleet();
    const bus = new Bus();
    const garbling = (): object => ({
      transport: overMessages({
        ...bus.messages,
        send: (to, text) => bus.messages.send(to, text.replaceAll("Hello", "Howdy")),
      }),
    });
    await fleet.start([1], [1, 2], { transport: bus.connect() });
    await fleet.start([3], [1, 3], garbling());
    await advance(2_500);
    expect(fleet.at(1).counters.refused["not a message"]).toBeGreaterThan(0);
    const listRefusals = (): readonly string[] => fleet.warnings.filter((text) => text.includes("refuses messages"));
    expect(listRefusals()).toEqual([]);
    await fleet.start([2], [1, 2], garbling());
    await advance(2_500);
    expect(listRefusals()).toEqual([
      expect.stringMatching(/^process 1 refuses messages of process 2, such as one of type Howdy.*: the default/),
    ]);
  });

  test("does not test what a process sends to itself", async () => {
    const protocol: Protocol = {
      name: "echo",
      init: () => false,
      step: ({ self }, state, { type }) => (type === "start" ? [state, send(self, "echo")] : [type === "receive"]),
      durable: () => null,
      leadership: ({ self }, hasHeard) => ({ leader: hasHeard ? self : null }),
      timers: () => ({}),
    };
    const fleet = new Fleet();
    await fleet.start([1], [1], { algorithm: { protocol }, isMessage: () => false });
    await advance(1_000);
    expect([fleet.leaders, fleet.warnings]).toEqual([[1], []]);
  });
});

test("A runner warns once of a listed process with another protocol, although a stranger has sent one before", async () => {
  const warnings: HostError[] = [];
  const runner = createRunner({
    ...{ protocol: raft, cluster: { self: 2, processes: [1, 2, 3] }, send() {}, storage: createMemoryStorage() },
    onWarning: (warning) => warnings.push(warning),
  });
  const letter = { protocol: "my\nraft", incarnation: 1, to: 2, toIncarnation: null, message: { type: "Beat" } };
  for (const from of ["x\ny", 9, 1, 1, 3]) runner.receive(formatLetter({ ...letter, from: from as number }));
  await runner.stop();
  expect(warnings.map(({ code, message }) => [code, message.split("\n")[0]])).toEqual([
    ["transport", String.raw`process 2 ignores process "x\ny", which is not in its list`],
    [
      "transport",
      String.raw`process 2 refuses messages of process 1, such as one of type Beat: it runs the protocol "my\nraft"`,
    ],
  ]);
});

test.each<[string, unknown, string]>([
  ["a line break", { type: "a\nb" }, String.raw`, such as one of type "a\nb"`],
  ["codes of a terminal", { type: "\u001b[2J\u009b\u202e" }, String.raw`, such as one of type "\u001b[2J\u009b\u202e"`],
  ["a long type", { type: "x".repeat(60_000) }, `, such as one of type "${"x".repeat(60)}"...`],
  ["a type that cannot become a text", { type: { toString: 1 } }, ""],
  ["no type", null, ""],
])("The warning keeps its two lines for a message with %s", (_, message, example) => {
  const texts: string[] = [];
  const warn = (warning: HostError): unknown => texts.push(warning.message);
  const refused = new RefusedMessages({ self: 1, listed: [1, 2], nameOf: String, warn });
  refused.note(2, message, { code: "message", reason: "why", remedy: "What to do." });
  expect(texts).toEqual([`process 1 refuses messages of process 2${example}: why\nWhat to do.`]);
});
