/** Turns a call of a client of Redis into the command that the real client would send. */
import { encodeArgument } from "./redis-bytes.ts";
import { ignoreOptions, refuseUnknown } from "./unknown.ts";

type Bag = Readonly<Record<string, unknown>>;

function isBag(arg: unknown): arg is Bag {
  return (
    typeof arg === "object" && arg !== null && !Array.isArray(arg) && !ArrayBuffer.isView(arg) && !(arg instanceof Date)
  );
}

function toTexts(args: readonly unknown[]): string[] {
  return args.flatMap((arg) => (Array.isArray(arg) ? toTexts(arg) : encodeArgument(arg)));
}

function listFields(arg: unknown): unknown {
  if (arg instanceof Map) return [...arg];
  return isBag(arg) ? Object.entries(arg) : arg;
}

/** `ioredis` flattens arrays. It sends any object but the fields of a hash as `[object Object]`. */
export function translateForIoRedis(name: string, args: readonly unknown[]): readonly string[] {
  if (typeof args.at(-1) === "function")
    refuseUnknown(`does not know a callback of ${name} in a pipeline or in multi`, "Read the results of exec instead.");
  return toTexts([name, name === "hset" && args.length === 2 ? args.map(listFields) : args]);
}

/** The most arguments that `redis` reads, where the server would accept more. It drops the others. */
const mostArguments: Readonly<Record<string, number>> = {
  ...{ del: 1, unlink: 1, exists: 1, mget: 1, scriptload: 1, sendcommand: 2, addcommand: 1 },
  ...{ hdel: 2, hmget: 2, zrem: 2, zadd: 2, eval: 2, evalsha: 2, hset: 3, set: 3 },
};

const setOptions = ["expiration", "condition", "EX", "PX", "EXAT", "PXAT", "KEEPTTL", "NX", "XX", "GET"];

function readOptions(method: string, given: unknown, known: readonly string[]): Bag {
  const options = given ?? {};
  const unknown = isBag(options)
    ? Object.keys(options).find((name) => options[name] !== undefined && !known.includes(name))
    : String(options);
  if (unknown === undefined) return options as Bag;
  const remedy = `The package redis ignores options in another spelling. Give an object with some of: ${known.join(", ")}.`;
  return refuseUnknown(`does not know the option ${unknown} of ${method}`, remedy);
}

function translateSetOptions(options: Bag): readonly unknown[] {
  const { expiration, condition } = options;
  const findFlag = (...flags: readonly string[]): unknown => flags.find((flag) => options[flag]) ?? [];
  const unit = ["EX", "PX", "EXAT", "PXAT"].find((each) => options[each] !== undefined);
  const olderTime = unit === undefined ? findFlag("KEEPTTL") : [unit, options[unit]];
  const time = isBag(expiration) ? [expiration["type"], expiration["value"] ?? []] : expiration || olderTime;
  return [time, condition || findFlag("NX", "XX"), findFlag("GET")];
}

/** `redis` turns a number into a text only where the command has a number. */
function demandTexts(args: readonly unknown[]): readonly unknown[] {
  const wrong = args.findIndex((arg) => typeof arg !== "string" && !ArrayBuffer.isView(arg));
  if (wrong < 0) return args;
  throw new TypeError(`"arguments[${wrong}]" must be of type "string | Buffer", got ${typeof args[wrong]} instead.`);
}

/** `redis` takes options as objects. */
export function translateForRedis(method: string, given: readonly unknown[]): readonly string[] {
  const name = method.toLowerCase().replace("_", "");
  const args = given.slice(0, given.findLastIndex((arg) => arg !== undefined) + 1);
  if (args.length > (mostArguments[name] ?? args.length) || args.some((arg) => typeof arg === "function")) {
    const remedy =
      'The package redis takes lists as arrays, options as an object, and no callback. For ioredis, call loadFakeRedis("ioredis").';
    refuseUnknown(`does not know these arguments of ${method}`, remedy);
  }
  const [first, second, third] = args;
  if (name === "scriptload") return toTexts(["script", "load", first]);
  if (name === "sendcommand") {
    // This timeout only rejects a command that is not sent yet, as the fault `refusal` does.
    const { timeout: _, ...others } = Object(second);
    ignoreOptions(others, Object.keys(others), method);
  }
  if (name === "sendcommand" || name === "addcommand") return toTexts(demandTexts([first].flat()));
  if (name === "eval" || name === "evalsha") {
    const { keys = [], arguments: values = [] } = readOptions(method, second, ["keys", "arguments"]);
    return toTexts(demandTexts([name, first, String([keys].flat().length), keys, values].flat()));
  }
  if (args.length > 0 && !/^(select|flush)/.test(name)) demandTexts([name, first].flat());
  if (/^(setnx|getset|hget|hmget|hexists|hdel|hincrby|zrem|zscore|zrank)$/.test(name))
    demandTexts([name, first, second].flat());
  if (name === "setex" || name === "psetex") demandTexts([name, first, String(second), third]);
  if (name === "zadd")
    return toTexts([name, first, ([second].flat() as Bag[]).map(({ score, value }) => [score, value])]);
  if (name === "set" && typeof second !== "number") demandTexts([name, first, second]);
  if (name === "set")
    return toTexts([name, first, second, translateSetOptions(readOptions(method, third, setOptions))]);
  if (second instanceof Date && name.endsWith("expireat"))
    return toTexts([name, args.with(1, Math.floor(second.getTime() / (name === "expireat" ? 1000 : 1)))]);
  return toTexts([name, args.map(listFields)]);
}
