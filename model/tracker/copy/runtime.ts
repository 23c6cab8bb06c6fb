/** What the rewritten script calls. `rewrite.ts` says where. */
import { compute, operators, testTruth } from "../operators.ts";
import { formOf, isSealed, isSealedText, noteObstacle, peek, unseal } from "../sealed.ts";
import { joinTexts, toText } from "../texts.ts";
import { keepNumber } from "./followed.ts";
import { noteIdentity } from "./identity.ts";
import type { Realm } from "./realm.ts";
import { isInstance } from "./returned.ts";

export function createRuntime({ globals, guardClass, variables }: Realm): object {
  return {
    variables,
    ...operators,
    own: Object.fromEntries(["==", "!=", "===", "!=="].map((name) => [name, compareOwn.bind(null, name)])),
    instanceof: isInstance,
    testTruth,
    guardClass,
    increase,
    toText,
    joinTexts,
    toNumber: (value: unknown) => keepNumber(value, (plain) => +(plain as number)),
    unseal: (value: unknown) => unseal(value),
    typeOf: (value: unknown) => typeof (peek(value)?.value ?? value),
    // Redux draws the names of its own actions when it is imported.
    random: () => (variables.isLoading ? Math.random() : globals.Math.random()),
    // The user's own module may have taken another path, without the exception.
    noteCatch: () => noteObstacle("catches an exception, which the checker does not follow"),
    cloneByJson: (value: unknown) => cloneByJson(globals.JSON, value),
  };
}

/** An equality in the user's own code. */
function compareOwn(operator: string, left: unknown, right: unknown): unknown {
  if (typeof left === "object") noteIdentity(left, [right]);
  return operators[operator]!(left, right);
}

/** The value after `++` or `--`. With 0, it is the value before, as a number. */
function increase(value: unknown, by: number): unknown {
  if (isSealed(value)) return compute("+", keepNumber(value, Number), by);
  if (typeof value === "bigint") return value + BigInt(by);
  return by === 0 ? Number(value) : Number(value) + by;
}

function cloneByJson(json: JSON, value: unknown): unknown {
  const sealed: unknown[] = [];
  const key = "\0sealed";
  const text = json.stringify(value, (_, part: unknown) => {
    // An opaque number may be infinite, and then becomes `null`.
    const form = isSealedText(part) ? peek(part) : formOf(part);
    return form === undefined ? part : { [key]: sealed.push(part) - 1 };
  });
  return json.parse(text, (_, part) => (part?.[key] === undefined ? part : sealed[part[key]]));
}
