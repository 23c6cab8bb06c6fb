import { expect, test } from "vitest";
import { always } from "../../../spec/claim.ts";
import type { Model } from "../../../spec/model.ts";
import hasty from "../test/fixtures/hasty.ts";
import { callOf, noted } from "./calls.ts";

/** Calls `during` while another call is running. */
function inCall(during: () => void): void {
  const slow = (): number => {
    during();
    return 0;
  };
  const model = noted({ ...(hasty as unknown as Model), bounds: { slow } });
  model.bounds!["slow"]!("idle");
}

function busy(milliseconds: number): void {
  for (const end = performance.now() + milliseconds; performance.now() < end; );
}

test("a call is reported with its arguments after it has run for the given time", () => {
  inCall(() => {
    expect(callOf(200)).toBeNull();
    // On a busy machine the process may get no processor time, hence the loop.
    let told = callOf(200);
    for (let looks = 0; told === null && looks < 1000; looks++) {
      busy(50);
      told = callOf(200);
    }
    expect(told).toBe('hasty: the bound "slow"\n  state  "idle"');
  });
  expect(callOf(0)).toBeNull();
});

test("a long time without a check counts as little, and time without processor time does not count", {
  tags: ["long", "gate"],
}, () => {
  inCall(() => {
    callOf(0);
    busy(1500);
    expect(callOf(600)).toBeNull();
  });
  inCall(() => {
    callOf(0);
    for (let looks = 0; looks < 10; looks++) {
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
      expect(callOf(400)).toBeNull();
    }
  });
});

test("equal functions and histories stay equal, and inherited parts are kept", () => {
  const leads = (): boolean => true;
  const history = { name: "past", words: "", initial: 0, next: (value: unknown) => value };
  const claims = ["a", "b"].map((name) => always(name, leads, { history: history as never }));
  const { protocol } = hasty as unknown as Model;
  class Mine {
    get protocol() {
      return protocol;
    }
    requests() {
      return [this.protocol.name];
    }
  }
  const model = noted(Object.assign(new Mine(), { claims: [...claims, { ...claims[0]! }] }) as unknown as Model);
  const [first, second, copy] = model.claims;
  expect(first!.history).toBe(second!.history);
  expect(copy!.holds).toBe(first!.holds);
  expect(second!.holds).not.toBe(first!.holds);
  expect(model.requests!(1, { processes: [1], parameters: null })).toEqual(["hasty"]);
});
