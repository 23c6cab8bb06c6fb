import { describe, expect, it } from "vitest";
import type { ChangRoberts, ChangRobertsState } from "../../../spec/algorithms/chang-roberts/vocabulary.ts";
import { send } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import { changRoberts } from "./chang-roberts.ts";

const { init, step, leadership } = changRoberts;

/** Process 2 in a ring in which ids decrease: it receives from 3 and sends to 1. */
const two: Cluster<ChangRoberts> = {
  self: 2,
  processes: [3, 2, 1],
  parameters: { initiators: null, announce: true },
};
const idOf = (id: ProcessId) => ({ type: "id", id }) as const;
const electedOf = (leader: ProcessId) => ({ type: "elected", leader }) as const;
const receive = (message: ChangRoberts["Message"]): Event<ChangRoberts> => ({ type: "receive", from: 3, message });

const candidate: ChangRobertsState = { role: "candidate" };
const lost: ChangRobertsState = { role: "lost" };
const elected: ChangRobertsState = { role: "elected" };
const following: ChangRobertsState = { role: "following", leader: 3 };

describe("Chang and Roberts", () => {
  it("starts an initiator as a candidate, which sends its id to its successor", () => {
    expect(init(two)).toEqual(candidate);
    expect(step(two, candidate, { type: "start" })).toEqual([candidate, send(1, idOf(2))]);
  });

  it("starts a process that does not take part as lost, without messages", () => {
    const idle = { ...two, parameters: { initiators: [1, 3], announce: true } };
    expect(init(idle)).toEqual(lost);
    expect(step(idle, lost, { type: "start" })).toEqual([lost]);
  });

  it("lets a candidate lose to a higher id, and forward it", () => {
    expect(step(two, candidate, receive(idOf(3)))).toEqual([lost, send(1, idOf(3))]);
  });

  it("lets a candidate drop a lower id", () => {
    expect(step(two, candidate, receive(idOf(1)))).toEqual([candidate]);
  });

  it("elects the candidate whose own id returns, and announces it", () => {
    expect(step(two, candidate, receive(idOf(2)))).toEqual([elected, send(1, electedOf(2))]);
    expect(leadership(two, elected)).toEqual({ leader: 2 });
  });

  it("sends no announcement if announcements are off", () => {
    const silent = { ...two, parameters: { initiators: null, announce: false } };
    expect(step(silent, candidate, receive(idOf(2)))).toEqual([elected]);
  });

  it("elects once, even if an id returns twice", () => {
    expect(step(two, elected, receive(idOf(2)))).toEqual([elected]);
  });

  it("lets an elected process drop lower ids", () => {
    expect(step(two, elected, receive(idOf(1)))).toEqual([elected]);
  });

  it.each([1, 2, 3])("lets a process that has lost forward id %i, whatever its own", (id) => {
    expect(step(two, lost, receive(idOf(id)))).toEqual([lost, send(1, idOf(id))]);
    expect(step(two, following, receive(idOf(id)))).toEqual([following, send(1, idOf(id))]);
  });

  it("lets a process that gets the announcement follow the elected one, and forward the announcement", () => {
    expect(step(two, lost, receive(electedOf(3)))).toEqual([following, send(1, electedOf(3))]);
    expect(leadership(two, lost)).toEqual({ leader: null });
    expect(leadership(two, following)).toEqual({ leader: 3 });
  });

  it("lets a follower follow another process that is announced later", () => {
    const other: ChangRobertsState = { role: "following", leader: 1 };
    expect(step(two, other, receive(electedOf(3)))).toEqual([following, send(1, electedOf(3))]);
  });

  it("stops the announcement at the elected process", () => {
    expect(step(two, elected, receive(electedOf(2)))).toEqual([elected]);
    expect(step(two, candidate, receive(electedOf(2)))).toEqual([candidate]);
  });

  it("keeps the same state object if nothing happens", () => {
    expect(step(two, candidate, receive(idOf(1)))[0]).toBe(candidate);
    expect(step(two, following, receive(electedOf(3)))[0]).toBe(following);
    for (const state of [lost, following, elected]) expect(step(two, state, { type: "start" })[0]).toBe(state);
  });
});
