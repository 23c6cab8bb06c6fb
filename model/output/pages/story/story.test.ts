import { expect, test } from "vitest";
import { always } from "../../../../spec/claim.ts";
import { atMostOneLeads } from "../../../../spec/claims/election.ts";
import { send, setTimer } from "../../../../spec/effect.ts";
import type { Protocol } from "../../../../spec/protocol.ts";
import { calmScenario, explore } from "../../../checker/index.ts";
import { tellTrace } from "./story.ts";

/** Process 1 gives a baton to process 2, which leads until process 3 has asked for it. */
const baton: Protocol = {
  name: "baton",
  init: () => false,
  durable: () => null,
  timers: () => ({}),
  leadership: ({ self }, leads) => ({ leader: leads === true ? self : null }),
  step({ self }, leads, event) {
    if (event.type !== "receive") return self === 2 ? [leads] : [leads, send(2, self === 1 ? "baton" : "ask")];
    if (event.message === "baton") return [true];
    return leads === true ? [false, send(3, "baton")] : [leads];
  },
};

test("A story names the duplicate that a network makes without a step, and the end of a lead", () => {
  const scenario = { ...calmScenario, network: "duplicating", timing: "asynchronous" } as const;
  const { verdicts } = explore({ protocol: baton, claims: [atMostOneLeads()] }, scenario);
  expect(tellTrace(verdicts[0]!.trace!, "").join("\n")).toMatchInlineSnapshot(`
    "- **Step 1.** Process 2 receives \`baton\` from process 1. It takes the lead.
    - **Step 2.** Process 2 receives \`ask\` from process 3. It sets its state to \`false\`, stops leading, and answers with \`baton\`.
    - **Step 3.** Process 2 receives \`baton\` from process 1 again, as a duplicate. It takes the lead.
    - **Step 4.** Process 3 receives \`baton\` from process 2. It takes the lead.
    In the end, process 2 leads and process 3 leads."
  `);
});

/** A process that counts to a limit by itself, and changes many other fields on its way. */
function count(most: number, about: string): string {
  const protocol: Protocol = {
    name: "counter",
    init: () => ({ a: 0, b: 0, c: 0, count: 0 }),
    durable: () => null,
    timers: () => ({ beat: 1, idle: 1 }),
    leadership: () => ({ leader: null }),
    step(_cluster, state, event) {
      if (event.type !== "timeout") return [state, setTimer("beat"), setTimer("idle")];
      const next = (state as { count: number }).count + 1;
      return [event.timer === "idle" ? state : { a: next, b: next, c: next, count: next }, setTimer(event.timer)];
    },
  };
  const small = always("small", ({ processes }) => (processes[0]!.state as { count: number }).count < most);
  const { verdicts } = explore({ protocol, claims: [small] }, { ...calmScenario, nodes: 1 });
  return tellTrace(verdicts[0]!.trace!, about).join("\n");
}

test("A story leaves out ticks and steps without consequences, and prefers the fields that the claim names", () => {
  const story = count(3, "state.count < 3");
  expect(story.split("\n")).toHaveLength(3);
  expect(story).not.toMatch(/tick|idle/);
  expect(story).toContain("It sets `count` to `1`, `a` to `1` and `b` to `1`.");
  expect(count(3, "")).not.toContain("`count`");
});

test("A long story keeps its beginning and its end, and counts the events between them", () => {
  const lines = count(30, "count").split("\n");
  expect(lines).toHaveLength(17);
  expect(lines[0]).toContain("`count` to `1`");
  expect(lines[8]).toMatch(/^- \*\*Steps \d+ to \d+\.\*\* The story leaves out 14 events here\.$/);
  expect(lines[16]).toContain("`count` to `30`");
});

test("A crash during a send names only the messages that have left", () => {
  const protocol: Protocol = {
    ...baton,
    step: ({ self }, state, { type }) => {
      if (type === "request") return [state, send(2, "first"), send(3, "second")];
      return [type === "receive" && self === 2 ? true : state];
    },
  };
  const whole = always("whole", ({ processes }) => processes[0]!.status === "up" || processes[1]!.state !== true);
  const model = { protocol, claims: [whole], requests: (process: number) => (process === 1 ? ["go"] : []) };
  const { verdicts } = explore(model, { ...calmScenario, requests: 1, crashes: 1, tornSteps: 1 });
  expect(tellTrace(verdicts[0]!.trace!, "").join("\n")).toMatchInlineSnapshot(`
    "- **Step 1.** Process 1 is asked: go, and crashes having sent 1 of 2 messages. Before the crash, it sends \`first\` to process 2.
    - **Step 2.** Process 2 receives \`first\` from process 1. It takes the lead.
    In the end, process 2 leads."
  `);
});
