/** The text of the compiled function that expands states. */
import { slack } from "../visited/insert-buffers.ts";
import type { Layout } from "../visited/packing.ts";
import { changeLookUp } from "./change-table.ts";
import { actionLength, recordHeader } from "./environment-table.ts";
import { tickInfluence } from "./influence-rows.ts";
import { markShift } from "./sleep-sets.ts";
import { awaitedFrom, influenceOn, kindShift, listHeader } from "./successor-table.ts";

/** What the code depends on. */
export interface CodeSettings {
  readonly layout: Layout;
  /** How many processes there are. */
  readonly size: number;
  /** How many transitions of each process may be in a sleep set; 0 if there are no sleep sets. */
  readonly bits: number;
  /** How many integers a transition has. */
  readonly stride: number;
  readonly isTimely: boolean;
  readonly hasFaults: boolean;
  /** Whether messages are a set. */
  readonly isSet: boolean;
  /** Whether anything reads what a transition changes. */
  readonly hasChanges: boolean;
  /** Whether a bound depends on all processes together. */
  readonly isBounded: boolean;
  /** Whether some states are represented by others. */
  readonly isReplaced: boolean;
  /** The names of further parameters: the places of the tables, and other numbers that may change. */
  readonly parameters: readonly string[];
}

/**
 * The text of a function that expands the states from number `from` up to `to`, and returns the number of the first one
 * that it could not expand, or `to`.
 *
 * @remarks
 * These are its variables for process i. `c` is its cell and `s` the list of its transitions. `base`
 * is its place in each row of influences; if it has none, it is the first one, which is empty.
 * `all` are those of them that may be in a sleep set, and `a` those of these that are in it. `n` is the
 * cell in the successor. `t` says which transitions remain under an influence, and `f` is the
 * part of the successor's sleep set. `e` is the environment, and `ne` that of the successor. `x` is
 * the record of the environment: see `EnvironmentTable`.
 */
export function expansionOf(settings: CodeSettings): string {
  const { layout, size, bits, stride, isTimely, hasFaults, isSet, isReplaced, isBounded, hasChanges, parameters } =
    settings;
  const positions = Array.from({ length: size }, (_, i) => i);
  const each = (f: (i: number) => string, separator = "\n"): string => positions.map(f).join(separator);
  const puts = (array: string, prefix: string): string => each((i) => `${array}[${i}] = ${prefix}${i};`, " ");
  const mask = 2 ** bits - 1;

  // The part of the successor's sleep set that belongs to process j, after a transition of
  // process i: transitions that come before this one or are in the sleep set already, if they
  // commute with it.
  const sleepAfter = (i: number): string =>
    each((j) => {
      if (j === i) {
        return `const after = code[at + 3], earlier = after >>> 16;
      const f${i} = ((earlier & all${i}) | (a${i} & earlier) | ((a${i} >>> 1) & ~earlier)) & after & ${mask};`;
      }
      const source = j < i ? `(all${j} | a${j})` : `a${j}`;
      return `const t${j} = rows${j}[r${j} + 1], g${j} = ${source}${isSet ? ` & (${clashWith(j)}) - 1` : ""};
      const f${j} = ((g${j} & t${j}) | ((g${j} & (t${j} >>> 16)) << 1)) & ${mask};`;
    });
  // If messages are a set, receiving a message from process j does not commute with a transition in which j sends it again.
  const clashWith = (j: number): string => `taken >>> ${j} & sent${j} >>> (taken >>> ${markShift}) & 1`;
  const influenced = (
    j: number,
    influence: string,
  ): string => `const r${j} = (base${j} + (${influence} << rowBits${j})) << ${bits > 0 ? 1 : 0};
    ${lookUp(`n${j}`, `rows${j}[r${j}]`, `learnEffect(${j}, c${j}, ${influence})`)}`;
  const received = (i: number): string =>
    each((j) => (j === i ? `const n${i} = code[at];` : influenced(j, `code[at + ${influenceOn(i, j)}]`)));
  // A transition to the same state is counted, but its successor is not looked up. If messages
  // stay in the network after they are received, most transitions are of this kind: Raft on a
  // slow network takes a sixth less time.
  const isIdle = (i: number): string =>
    `n${i} === c${i} && (${each((j) => `(n${j} ^ c${j})`, " | ")} | (ne ^ e)) === 0`;
  // After a transition that costs a unit of a budget, nothing is in the sleep set.
  const sleepSet = `${hasFaults ? `code[at + 1] >>> ${kindShift} !== 0 ? 0 : ` : ""}${each((i) => `f${i} << ${i * bits}`, " | ")}`;
  const followed = `${puts("before", "c")} before[${size}] = e; ${puts("successor", "n")} successor[${size}] = ne;
          ne = follow(change);
          if (ne < 0) break states;`;
  const changed = `const change = code[at + 2]; if (due[change]) ${changeLookUp(followed)}`;
  // Transitions in the sleep set are skipped by counting bits: the processor cannot predict a test for each.
  const skipping = `const skipped = 31 - Math.clz32(awake & -awake); awake >>= skipped + 1; at += skipped * ${stride};`;
  const transitions = (i: number): string => `
  for (let at = s${i} + ${listHeader}, end = at + code[s${i}] * ${stride}, awake = ~a${i}; 1; at += ${stride}) {
    ${bits > 0 ? skipping : ""}
    if (at >= end) break;
    ${received(i)}
    ${isBounded ? `${puts("successor", "n")} if (isBeyond()) { beyond++; continue; }` : ""}
    let ne = ${hasFaults ? `records[x + (code[at + 1] >>> ${kindShift}) + ${recordHeader}]` : "e"};
    ${hasChanges ? changed : ""}
    if (${isIdle(i)}) continue;
    ${isReplaced ? represented(layout, size) : bits > 0 ? `${isSet ? "const taken = code[at + 1];" : ""} ${sleepAfter(i)}` : ""}
    ${packed(layout, size, isReplaced ? "p" : "n", isReplaced || bits === 0 ? "0" : sleepSet)}
  }`;

  // The transitions of the whole cluster, under the conditions of `StateSpace.isPossible`.
  const clocks = `const busy = ${each((i) => `code[s${i} + 4]`, " | ")}, armed = ${each((i) => `code[s${i} + 5]`, " | ")};`;
  const ticks = `
    const ticking = records[at + 1], quiet = records[at + 2], isAwaited = (busy >>> ${awaitedFrom} & quiet) !== 0;
    if ((busy & quiet | (armed & ticking) === 0 | isAwaited ^ records[at + 3]) & -(ticking !== 0)) continue;
    ${each((i) => influenced(i, `(ticking >>> ${i} & ${tickInfluence})`))}`;
  const together = `
  const actions = records[x + 1], actionsEnd = records[x + 2];
  ${isTimely ? clocks : ""}
  for (let at = actions; at < actionsEnd; at += ${actionLength}) {
    ${isTimely ? ticks : each((i) => `const n${i} = c${i};`, " ")}
    const ne = records[at];
    acted++;
    ${isReplaced ? represented(layout, size) : ""}
    ${packed(layout, size, isReplaced ? "p" : "n", "0")}
  }`;

  const hasGlobalActions = isTimely || hasFaults;
  return `function expand(from, to, prefix, ${parameters.join(", ")}) {
let transitions = 0, cut = 0, terminal = 0, isFull = 0, s = from;
states: for (; s < to; s++) {
  if (isFull) break;
  ${layout.readingOf([...positions.map((i) => `c${i}`), "e"], `s * ${layout.words}`)}
  ${lookUp("x", "recordsOf[e]", "learnRecord(e)")}
  const menu = ${hasFaults ? "records[x]" : 0};
  ${each((i) => lookUp(`s${i}`, `starts${i}[c${i}${hasFaults ? " << menuBits | menu" : ""}]`, `learnList(${i}, c${i}, menu)`))}
  ${bits > 0 ? "const sleepSet = sleepSets[s];" : ""}
  ${each((i) => `const all${i} = ${bits > 0 ? `code[s${i} + 2]` : 0}, a${i} = ${bits > 0 ? `(sleepSet >>> ${i * bits}) & all${i}` : 0}, base${i} = c${i} + 1 >> rowBits${i} ? 0 : c${i} + 1;`)}
  ${isSet && bits > 0 ? each((i) => `const sent${i} = code[s${i} + 3];`) : ""}
  let beyond = 0, acted = 0;
  const count = ${each((i) => `code[s${i}]`, " + ")};
  if (count > ${slack / 2}) break;
  ${each(transitions)}
  ${hasGlobalActions ? together : ""}
  const over = ${each((i) => `code[s${i} + 1]`, " + ")};
  transitions += count - beyond + acted;
  cut += over + beyond;
  if (count + over + acted === 0) terminal++;
}
results[0] = transitions;
results[1] = cut;
results[2] = terminal;
results[3] = isFull;
return s;
}`;
}

/** Code that declares a variable with an entry of a table, which has one added to it. If there is none, `learn` gives it, or -1. */
function lookUp(name: string, entry: string, learn: string): string {
  return `let ${name} = ${entry} - 1; if (${name} < 0) { ${name} = ${learn}; if (${name} < 0) break states; }`;
}

/** Code that finds the representative of a successor. Its fields are the variables p0, p1 and so on, and pe. */
function represented(layout: Layout, size: number): string {
  const fields = [...Array.from({ length: size }, (_, i) => `${i}`), "e"];
  const puts = fields.map((field, i) => `successor[${i}] = n${field};`);
  const takes = fields.map((field, i) => `p${field} = successor[${i}]`);
  const misfits = fields.map((field, i) => `(p${field} >>> ${layout.widthOf(i)})`);
  return `${puts.join(" ")}
      canonicalise();
      const ${takes.join(", ")};
      if ((${misfits.join(" | ")}) !== 0) break states;`;
}

/**
 * Code that packs a successor into the buffer of its partition, with its sleep set. Its fields are
 * variables that begin with `prefix`.
 */
function packed(layout: Layout, size: number, prefix: string, sleepSet: string): string {
  const state = [...Array.from({ length: size }, (_, i) => `${prefix}${i}`), `${prefix}e`];
  const words = Array.from({ length: layout.words }, (_, w) => w);
  return `
      ${layout.hashingOf(state)}
      const partition = hash >>> 1 >>> unnamedBits, put = fill[partition], next = put + ${layout.words + 1};
      ${words.map((w) => `waiting[put + ${w}] = ${layout.packingOf(w, state)};`).join("\n      ")}
      waiting[put + ${layout.words}] = ${sleepSet};
      fill[partition] = next;
      if (next >= ends[partition]) isFull = 1;`;
}
