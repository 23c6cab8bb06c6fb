import { expect, test } from "vitest";
import { broadcast, type Model, type Protocol, setTimer, type Vocabulary } from "../../../spec/index.ts";
import { isSteppingDown } from "../../catalogue/leaders.ts";
import { pinned, pinnedRecoveries, pinnedRequests } from "../../catalogue/pins.ts";
import { registry } from "../../catalogue/registry.ts";
import { mapOf } from "../../matrix/map.ts";
import { formatWithProof } from "../../matrix/marks.ts";
import { decideRow } from "../../matrix/own-row.ts";
import { plainName } from "../../output/text/words.ts";
import { open } from "../play/address.ts";
import { addressOfCellRun } from "../play/cell-run.ts";

const map = mapOf(pinned, pinnedRecoveries, pinnedRequests);

interface ById extends Vocabulary {
  State: { leader: number | null };
  Message: "beat";
  Timer: "patience" | "beat";
}

/** The epoch of a leader is its id, and the lowest process takes the lead back when it returns. */
const byId: Protocol<ById> = {
  name: "by id",
  init: () => ({ leader: null }),
  durable: () => null,
  leadership: (_cluster, { leader }) => ({ leader, epoch: leader ?? 0 }),
  timers: ({ self }) => ({ patience: 1 + 2 * self, beat: 1 }),
  step({ self, processes }, state, event) {
    if (event.type === "start") return [state, setTimer("patience")];
    if (event.type === "timeout" && (event.timer === "patience" || state.leader === self)) {
      const others = processes.filter((process) => process !== self);
      return [{ leader: self }, ...broadcast(others, "beat" as const), setTimer("beat")];
    }
    if (event.type !== "receive" || (state.leader === self && event.from > self)) return [state];
    return [{ leader: event.from }, setTimer("patience")];
  },
};

test.each([
  ["bully", "calm", "one", "recovers"],
  ["bully", "lost message", "two", "recovers"],
  ["bully", "missing link", "two", "stuck"],
  ["chang-roberts", "leader crash", "one proved", "stuck"],
  ["chang-roberts", "missing link", "not tested", "stuck"],
  ["token-ring", "fast clock", "fenced proved", "recovers"],
])("A cell that is decided anew has the recorded marks, and its run plays: %s, %s", (name, crisis, ...marks) => {
  const { model, bounds } = registry[name]!;
  const protocol = { name, model, nodes: 3, bounds, parameters: model.parameters ?? null, crises: [crisis] };
  const [row] = decideRow(protocol, { maxStates: 50_000 });
  const cell = row!.cells[0]!;
  expect(cell.marks.map(formatWithProof)).toEqual(marks);
  expect(map[name]![plainName(crisis)]!.marks.map(formatWithProof)).toEqual(marks);
  const { run, problem } = open(addressOfCellRun(name, cell.run));
  expect(problem).toBeNull();
  expect(run.at).toBe(cell.run.trace?.steps.length ?? 0);
});

test("A cell with fenced leaders and a refused one opens the run of the refused one", () => {
  const model = { protocol: byId, claims: [] } as Model;
  const protocol = { name: "own", model, nodes: 3, bounds: {}, parameters: null, crises: ["crash and return"] };
  const [row] = decideRow(protocol, { maxStates: 100_000 });
  const { marks, run } = row!.cells[0]!;
  expect([marks.map(formatWithProof), isSteppingDown(run.claim!)]).toEqual([["fenced", "refused"], true]);
});

test("The run of a cell has the parameters of its row", () => {
  const { model, bounds } = registry["chang-roberts"]!;
  const parameters = { ...(model.parameters as object), announce: false };
  const [row] = decideRow(
    { name: "chang-roberts", model, nodes: 3, bounds, parameters, crises: ["calm"] },
    { maxStates: 1_000 },
  );
  const { run } = open(addressOfCellRun("chang-roberts", row!.cells[0]!.run));
  expect(run.game.setting.changes?.["parameters"]).toEqual(parameters);
});
