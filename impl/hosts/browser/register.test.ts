import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { LeaseMessage } from "../../../spec/algorithms/lease/vocabulary.ts";
import { lease } from "../../algorithms/lease/lease.ts";
import { epochAt } from "../first-epoch.ts";
import { attend, emptyRegister, enrol, grantorId, type Register } from "./register.ts";

const ask: LeaseMessage = { type: "ask", gone: null };
const tickMs = 1000;
const empty = emptyRegister(lease, 0);
const later = (register: Register, from: number, message: LeaseMessage, at: number): ReturnType<typeof attend> =>
  attend(lease, register, { from, message, at, tickMs });

describe("The grantor in a record", () => {
  test("gives every tab a different number, and never its own", () => {
    const first = enrol(empty);
    expect([empty.tab, first.tab, enrol(first).tab]).toEqual([grantorId, 2, 3]);
  });

  test("grants the lease to one tab, and to the next as soon as it has run out", () => {
    const { register, answers } = later(empty, 2, ask, 5000);
    expect(answers).toEqual([{ type: "granted", epoch: 1 }]);
    expect(register.lease).toEqual({ until: 11_000, ms: 6000 });
    expect(later(register, 3, ask, 10_999).answers).toEqual([{ type: "refused", epoch: 1, holder: 2 }]);
    expect(later(register, 3, ask, 11_000).answers).toEqual([{ type: "granted", epoch: 2 }]);
  });

  test("does not extend a lease that has run out, even if no other tab has asked", () => {
    const { register } = later(empty, 2, ask, 5000);
    expect(later(register, 2, { type: "renew", epoch: 1 }, 11_000).answers).toEqual([
      { type: "refused", epoch: 1, holder: null },
    ]);
  });

  test("begins with later epochs than those of a record that was lost", () => {
    const epochOf = (at: number): number => {
      const [answer] = later(emptyRegister(lease, at), 2, ask, at).answers;
      return answer?.type === "granted" ? answer.epoch : 0;
    };
    const [before, after] = [Date.UTC(2026, 0, 1), Date.UTC(2026, 0, 2)].map(epochOf);
    expect(after! - before!).toBe(4 * 24 * 60 * 60);
  });

  test("gives each new lease the clock's epoch, and leaves that of a running lease alone", () => {
    const at = Date.UTC(2026, 0, 1);
    const epoch = epochAt(at);
    const { register, answers } = later(empty, 2, ask, at);
    expect(answers).toEqual([{ type: "granted", epoch }]);
    const refused = later(register, 3, ask, at + 1000);
    expect(refused.answers).toEqual([{ type: "refused", epoch, holder: 2 }]);
    expect(later(refused.register, 2, { type: "renew", epoch }, at + 2000).answers).toEqual(answers);
    expect(later(register, 3, { type: "ask", gone: 2 }, at + 1000).answers).toEqual([
      { type: "granted", epoch: epoch + 4 },
    ]);
    expect(later(register, 3, ask, Date.UTC(2099, 0)).answers).toEqual([{ type: "granted", epoch: epoch + 1 }]);
  });

  test("follows a right clock beyond 2036", () => {
    const [created, at] = [Date.UTC(2040, 0), Date.UTC(2041, 0)];
    expect(later(emptyRegister(lease, created), 2, ask, at).answers).toEqual([{ type: "granted", epoch: epochAt(at) }]);
  });

  test("grants a lease that was given back at once", () => {
    const { register } = later(empty, 2, ask, 5000);
    const resigned = later(register, 2, { type: "resign", epoch: 1 }, 5001);
    expect([resigned.answers, resigned.register.lease]).toEqual([[], null]);
    expect(later(resigned.register, 3, ask, 5002).answers).toEqual([{ type: "granted", epoch: 2 }]);
  });

  test("lets no tab wait for longer than a lease, even if the clock was set back by a year", () => {
    const { register } = later(empty, 2, ask, 1_000_000_000_000);
    const back = later(register, 3, ask, 5000);
    expect(back.answers).toEqual([{ type: "refused", epoch: 1, holder: 2 }]);
    expect(later(back.register, 3, ask, 11_000).answers).toEqual([{ type: "granted", epoch: 2 }]);
  });

  test("is plain data, and remembers only the holder", () => {
    const { register } = later(later(empty, 2, ask, 1).register, 3, ask, 2);
    expect(JSON.parse(JSON.stringify(register))).toEqual(register);
    expect(register.hosted.known).toEqual({});
  });

  test("grants each epoch once, and no lease before another has run out, whatever tabs ask at any time", () => {
    const message = fc.oneof(
      fc.constant(ask),
      fc.record({ type: fc.constant("renew" as const), epoch: fc.integer({ min: 1, max: 6 }) }),
      fc.record({ type: fc.constant("resign" as const), epoch: fc.integer({ min: 1, max: 6 }) }),
    );
    const errands = fc.array(fc.tuple(fc.integer({ min: 2, max: 5 }), message, fc.nat({ max: 4000 })), {
      maxLength: 60,
    });
    fc.assert(
      fc.property(errands, (steps) => {
        let [register, now] = [empty, 0];
        const granted: number[] = [];
        /** An independent record of the holder of the lease, its epoch and its end. */
        let held = { by: 0, epoch: 0, until: 0 };
        for (const [from, what, ms] of steps) {
          now += ms;
          const { register: next, answers } = later(register, from, what, now);
          register = next;
          const [answer] = answers;
          if (what.type === "resign" && held.by === from && held.epoch === what.epoch && now < held.until)
            held = { ...held, by: 0 };
          if (answer?.type !== "granted") continue;
          const isFree = held.by === 0 || held.by === from || now >= held.until;
          expect(isFree).toBe(true);
          if (what.type === "renew") expect([from, answer.epoch]).toEqual([held.by, held.epoch]);
          else granted.push(answer.epoch);
          held = { by: from, epoch: answer.epoch, until: now + 6000 };
        }
        expect(granted).toEqual(granted.map((_epoch, index) => index + 1));
      }),
    );
  });
});
