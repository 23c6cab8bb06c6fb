/** Guesses declarations of epochs from the values that a walk has seen. */
import type { Part } from "../../../checker/state-space/epochs.ts";
import { asBody, type IsEpoch, writeShift, writeShiftByType } from "./write-shift.ts";

/** The states, messages and durable values of a walk. */
export type Examples = Readonly<Record<Part, readonly unknown[]>>;

/** What grows, and what to try. */
export interface Guesses {
  /** The names of the fields that clearly grow. */
  readonly growing: readonly string[];
  /** Each declaration as the code of its members, the likeliest first. */
  readonly declarations: readonly (readonly string[])[];
}

/** A field with fewer values may be a counter that has an end, or an epoch in a rare message. */
const manyValues = 6;

/** Guesses that a field is an epoch if it was greater in the whole walk than in the first half of its stages. */
export function guessEpochs(half: Examples, whole: Examples, nodes: number): Guesses {
  const [plain, byType] = [writeShift, writeShiftByType].map((writeMessage): Guesses => {
    const before = measureFields(half, writeMessage);
    // A smaller number may be a process.
    const fields = [...measureFields(whole, writeMessage).values()].filter(({ most }) => most > nodes);
    const risen = fields.filter(({ name, most }) => most > (before.get(name)?.most ?? 0));
    const sure = risen.filter(({ count }) => count >= manyValues);
    const growing = sure.map(({ name }) => name);
    // No shift makes a collection smaller.
    if (sure.length === 0 || sure.some(({ isSize }) => isSize)) return { growing, declarations: [] };
    const doubtful = fields.filter((field) => !sure.includes(field)).slice(0, 4);
    const toggle = (field: Field): readonly Field[] =>
      risen.includes(field) ? risen.filter((other) => other !== field) : [...risen, field];
    const choices = doubtful.length === 0 ? [risen] : [risen, ...doubtful.map(toggle), sure, fields];
    const write = (some: readonly Field[]): readonly string[] =>
      writeMembers(whole, writeMessage, (name) => some.some((field) => field.name === name));
    return { growing, declarations: choices.map(write) };
  }) as [Guesses, Guesses];
  const distinct = new Map([...plain.declarations, ...byType.declarations].map((one) => [one.join(), one]));
  const declarations = [...distinct.values()].flatMap((one) => [one, [...one, "period: (size) => size"]]);
  return { growing: plain.growing, declarations };
}

interface Field {
  readonly name: string;
  readonly most: number;
  /** The number of its different values. */
  readonly count: number;
  readonly isSize: boolean;
}

function measureFields(examples: Examples, writeMessage: typeof writeShift): ReadonlyMap<string, Field> {
  const fields = new Map<string, Field>();
  writeMembers(examples, writeMessage, (name, numbers, isSize) => {
    const most = numbers.reduce((a, b) => Math.max(a, b));
    fields.set(name, { name, most, count: new Set(numbers).size, isSize: isSize === true });
    return false;
  });
  return fields;
}

function writeMembers(examples: Examples, writeMessage: typeof writeShift, isEpoch: IsEpoch): readonly string[] {
  return (["state", "message", "durable"] as const).flatMap((name) => {
    const code = name[0]!;
    const write = name === "message" ? writeMessage : writeShift;
    const shifted = write({ name, expression: code, values: examples[name] }, isEpoch);
    if (shifted === code) return name === "durable" ? [] : [`${name}: (${code}) => ${code}`];
    const hasCases = shifted.includes(" :\n");
    const body = hasCases ? `\n${shifted}`.replaceAll("\n", "\n  ") : ` ${asBody(shifted)}`;
    return [`${name}: (${code}, shift) =>${body}`];
  });
}
