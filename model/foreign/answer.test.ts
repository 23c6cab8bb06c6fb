import fc from "fast-check";
import { expect, test } from "vitest";
import { ProgramError } from "../checker/semantics/foreign.ts";
import { canonical } from "../checker/util/canonical-json.ts";
import { readAnswer } from "./answer.ts";

const good = '{"id":1,"next":{"b":"é","a":1.0},"effects":null,"durable":null,"leadership":{"leader":null},"timers":{}}';
const result = { next: '{"a":1,"b":"é"}', effects: "[]", durable: "null", leadership: '{"leader":null}', timers: "{}" };
const read = (text: string | Uint8Array): unknown => readAnswer(Buffer.from(text), 1, true);

test.each([good, `${good}\r`, `\uFEFF${good}`, good.replace("{", '{"error":null,')])("%j is read", (line) =>
  expect(read(line)).toEqual(result),
);

test("An empty line is no answer, and an error is a panic", () => {
  expect(read(" \r")).toBeNull();
  expect(read('{"id":1,"error":"no"}')).toEqual({ panic: "no" });
});

test.each([
  [good.replace("1.0", "9007199254740993"), "2^53"],
  [good.replace("1.0", "1e999"), "2^53"],
  [good.replace("1.0", "NaN"), "not JSON"],
  [good.replace("1.0", `${"[".repeat(9999)}${"]".repeat(9999)}`), "nested"],
  [Buffer.from(good, "latin1"), "not JSON"],
  [good.replace('"durable"', '"disk"'), "without durable"],
  [good.replace('"timers"', '"timer"'), "without timers"],
  [good.replace('"effects":null', '"effects":{}'), "as effects"],
  [good.replace('"id":1', '"id":2'), "without the id 1"],
  ["[]", "no answer"],
  ['{"level":"warn","error":"timeout"}', "logs to standard error"],
  [good.replace("{", '{"error":"",'), "an empty error"],
  [good.replace('"leader":null', '"leader":null,"term":1'), "as leadership"],
  [good.replace('"effects":null', '"effects":[{"type":"setTimer","timer":"a","ticks":9}]'), "as effects"],
])("Line %# is refused", (line, why) => {
  expect(() => read(line)).toThrow(why);
});

test("Any dump is kept as it is, or refused", () => {
  fc.assert(
    fc.property(fc.jsonValue(), (next) => {
      const line = JSON.stringify({ ...JSON.parse(good), next });
      try {
        expect(read(line)).toEqual({ ...result, next: canonical(JSON.parse(line).next) });
      } catch (error) {
        expect(String(error)).toContain("2^53");
      }
    }),
    { numRuns: 300 },
  );
});

test("A damaged line is read or refused, and nothing else is thrown", () => {
  const edit = fc.tuple(fc.nat(good.length), fc.nat(12), fc.oneof(fc.json(), fc.string()));
  fc.assert(
    fc.property(edit, ([at, length, text]) => {
      try {
        read(good.slice(0, at) + text + good.slice(at + length));
      } catch (error) {
        expect(error).toBeInstanceOf(ProgramError);
      }
    }),
    { numRuns: 1000 },
  );
});
