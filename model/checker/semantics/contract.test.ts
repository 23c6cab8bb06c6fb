import { expect, test } from "vitest";
import type { Protocol } from "../../../spec/protocol.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { frozen } from "../util/canonical-json.ts";
import { ContractChecker } from "./contract.ts";

test("a key called __proto__ stays a key in the copy for the second call", () => {
  const checker = new ContractChecker({ name: "echo", durable: (state) => state } as Protocol<Vocabulary>);
  const text = '{"__proto__":{"term":1},"vote":2}';
  expect(checker.durable({ self: 1, processes: [1], parameters: null }, frozen(text))).toBe(text);
});
