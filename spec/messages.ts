import type { Cluster, Vocabulary } from "./vocabulary.ts";

/** Whether a value is a message of the protocol. Hosts check what arrives from the network before a reducer gets it. */
export type MessageTest<V extends Vocabulary = Vocabulary> = (
  cluster: Cluster<V>,
  value: unknown,
) => value is V["Message"];

/** Whether a value is valid in a field of a message. */
export type Field = (value: unknown, cluster: Pick<Cluster, "processes">) => boolean;

/**
 * A test for each field of each message. Write `messageTest<V>({ … } satisfies MessageFields<V>)`, and the compiler
 * reports a field or a message that you have added to the type and not to the test.
 */
export type MessageFields<V extends Vocabulary> = {
  readonly [Message in Extract<V["Message"], { readonly type: string }> as Message["type"]]: {
    readonly [Name in keyof Message as Exclude<Name, "type">]: Field;
  };
};

/** An integer from 0 to 2^53 - 1. */
export const natural: Field = (value) => Number.isSafeInteger(value) && (value as number) >= 0;

/** `true` or `false`. */
export const truth: Field = (value) => typeof value === "boolean";

/** The name of a process of the cluster. */
export const processName: Field = (value, { processes }) => (processes as readonly unknown[]).includes(value);

/** One of these strings. */
export function oneOf(...words: readonly string[]): Field {
  return (value) => (words as readonly unknown[]).includes(value);
}

/** `null`, or a value that `field` accepts. */
export function nullOr(field: Field): Field {
  return (value, cluster) => value === null || field(value, cluster);
}

/** An object with exactly these fields. */
export function record(fields: Readonly<Record<string, Field>>): Field {
  return (value, cluster) =>
    typeof value === "object" &&
    value !== null &&
    !Array.isArray(value) &&
    Object.keys(value).length === Object.keys(fields).length &&
    Object.entries(fields).every(
      ([name, isFine]) => Object.hasOwn(value, name) && isFine((value as Record<string, unknown>)[name], cluster),
    );
}

/**
 * The test for messages that have a `type`. It takes the other fields of each type; a message must
 * have exactly these.
 *
 * @example
 * ```ts
 * import { messageTest, natural, type Vocabulary } from "interregnum";
 *
 * interface Greeting extends Vocabulary {
 *   readonly Message: { readonly type: "hello"; readonly times: number };
 * }
 * const isGreeting = messageTest<Greeting>({ hello: { times: natural } });
 * const cluster = { self: 1, processes: [1, 2], parameters: null };
 * isGreeting(cluster, { type: "hello", times: 3 }); // true
 * isGreeting(cluster, { type: "hello", times: -1 }); // false
 * ```
 */
export function messageTest<V extends Vocabulary>(
  types: Readonly<Record<string, Readonly<Record<string, Field>>>>,
): MessageTest<V> {
  return (cluster, value): value is V["Message"] => {
    if (typeof value !== "object" || value === null || Array.isArray(value)) return false;
    const { type, ...rest } = value as Readonly<Record<string, unknown>>;
    return typeof type === "string" && Object.hasOwn(types, type) && record(types[type]!)(rest, cluster);
  };
}
