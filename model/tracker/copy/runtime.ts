/** What the rewritten script calls. `rewrite.ts` says where. */
import { compute, operators, testTruth } from "../operators.ts";
import { isSealed, noteObstacle, unseal } from "../sealed.ts";
import type { Realm } from "./realm.ts";
import { isInstance } from "./returned.ts";

export function createRuntime({ globals, guardClass, variables }: Realm): object {
  return {
    variables,
    ...operators,
    instanceof: isInstance,
    testTruth,
    guardClass,
    increase,
    unseal: (value: unknown) => unseal(value),
    typeOf: (value: unknown) => (isSealed(value) ? "number" : typeof value),
    // The user's own module may have taken another path, without the exception.
    noteCatch: () => noteObstacle("catches an exception, which the checker does not follow"),
    cloneByJson: (value: unknown) => cloneByJson(globals.JSON, value),
  };
}

/** The value after `++` or `--`. With 0, it is the value before, as a number. */
function increase(value: unknown, by: number): unknown {
  if (isSealed(value)) return compute("+", value, by);
  if (typeof value === "bigint") return value + BigInt(by);
  return by === 0 ? Number(value) : Number(value) + by;
}

function cloneByJson(json: JSON, value: unknown): unknown {
  const sealed: unknown[] = [];
  const key = "\0sealed";
  const text = json.stringify(value, (_, part: unknown) => (isSealed(part) ? { [key]: sealed.push(part) - 1 } : part));
  return json.parse(text, (_, part) => (part?.[key] === undefined ? part : sealed[part[key]]));
}
