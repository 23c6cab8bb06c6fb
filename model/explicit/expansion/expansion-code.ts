/** The text of the compiled function that expands states. */
import { sendersFrom, timerArmed, timerDue } from "../../state-space/cells.ts";
import { slack } from "../visited/insert-buffers.ts";
import type { Layout } from "../visited/packing.ts";
import { changeLookUp } from "./change-table.ts";
import { actionLength, recordHeader } from "./environment-table.ts";
import { tickInfluence } from "./influence-rows.ts";
import { influenceOn, kindShift, listHeader } from "./successor-table.ts";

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
 * is where its row begins; if it has none, it is that of the first row, which is empty.
 * `a` are those of them that are in the sleep set, and `all` those that may be in one. `n` is the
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
      return `const t${j} = rows${j}[r${j} + 1], g${j} = ${source}${isSet ? ` & (clash >>> ${j} & 1) - 1` : ""};
      const f${j} = ((g${j} & t${j}) | ((g${j} & (t${j} >>> 16)) << 1)) & ${mask};`;
    });
  // If messages are a set, receiving a message from process j does not commute with transitions in which j
  // sends to process i. These are the processes that do.
  const sendersTo = (i: number): string =>
    each((j) => (j === i ? "0" : `(code[s${j} + 3] >>> ${i} & 1) << ${j}`), " | ");
  const received = (i: number): string =>
    each((j) => {
      if (j === i) return `const n${i} = code[at];`;
      return `const r${j} = (base${j} + code[at + ${influenceOn(i, j)}]) << 1;
      const m${j} = rows${j}[r${j}];
      if (m${j} === 0) break states;
      const n${j} = m${j} - 1;`;
    });
  // A transition to the same state is counted, but its successor is not looked up. If messages
  // stay in the network after they are received, most transitions are of this kind: Raft on a
  // slow network takes a sixth less time.
  const isIdle = (i: number): string =>
    `n${i} === c${i} && (${each((j) => `(n${j} ^ c${j})`, " | ")} | (ne ^ e)) === 0`;
  // After a transition that costs a unit of a budget, nothing is in the sleep set.
  const sleepSet = `${hasFaults ? `code[at + 1] >>> ${kindShift} !== 0 ? 0 : ` : ""}${each((i) => `f${i} << ${i * bits}`, " | ")}`;
  const changed = `const change = code[at + 2];
    if (due[change]) {${changeLookUp("break states;")}
      ne = found >>> 1;
      if (found & 1) {
        ${puts("before", "c")} before[${size}] = e;
        ${puts("successor", "n")} successor[${size}] = ne;
        evaluateStep(change);
      }
    }`;
  // Transitions in the sleep set are skipped by counting bits: the processor cannot predict a test for each.
  const transitions = (i: number): string => `
  ${isSet && bits > 0 ? `const senders${i} = ${sendersTo(i)};` : ""}
  for (let at = s${i} + ${listHeader}, end = at + code[s${i}] * ${stride}, awake = ~a${i}; 1; at += ${stride}) {
    const skipped = 31 - Math.clz32(awake & -awake);
    awake >>= skipped + 1;
    at += skipped * ${stride};
    if (at >= end) break;
    ${received(i)}
    ${isBounded ? `${puts("successor", "n")} if (isBeyond()) { beyond++; continue; }` : ""}
    let ne = ${hasFaults ? `records[x + (code[at + 1] >>> ${kindShift}) + ${recordHeader}]` : "e"};
    ${hasChanges ? changed : ""}
    if (${isIdle(i)}) continue;
    ${isReplaced ? represented(layout, size) : bits > 0 ? `${isSet ? `const clash = code[at + 1] & senders${i};` : ""} ${sleepAfter(i)}` : ""}
    ${packed(layout, size, isReplaced ? "p" : "n", isReplaced || bits === 0 ? "0" : sleepSet)}
  }`;

  // The transitions of the whole cluster, under the conditions of `StateSpace.isPossible`.
  const clock = (i: number): string => `
  const k${i} = code[s${i} + 4];
  if (k${i} & ${timerDue}) expired |= ${1 << i};
  if (k${i} & ${timerArmed}) armed |= ${1 << i};
  if ((k${i} >> ${sendersFrom}) & ~records[actions - ${size - i}]) awaited |= ${1 << i};`;
  const ticks = `
    const ticking = records[at + 1], quiet = records[at + 2];
    if (ticking !== 0 && ((expired & quiet) !== 0 || (armed & ticking) === 0 || ((awaited & quiet) !== 0) !== records[at + 3])) continue;
    ${each((i) => `const r${i} = (base${i} + ((ticking >>> ${i}) & ${tickInfluence})) << 1, m${i} = rows${i}[r${i}]; if (m${i} === 0) break states; const n${i} = m${i} - 1;`)}`;
  const together = `
  const actions = records[x + 1], actionsEnd = records[x + 2];
  ${isTimely ? `let expired = 0, armed = 0, awaited = 0;${each(clock, "")}` : ""}
  for (let at = actions; at < actionsEnd; at += ${actionLength}) {
    ${isTimely ? ticks : each((i) => `const n${i} = c${i};`, " ")}
    const ne = records[at];
    acted++;
    ${isReplaced ? represented(layout, size) : ""}
    ${packed(layout, size, isReplaced ? "p" : "n", "0")}
  }`;

  const hasRecords = isTimely || hasFaults;
  return `function expand(from, to, prefix, ${parameters.join(", ")}) {
let transitions = 0, cut = 0, terminal = 0, isFull = 0, s = from;
states: for (; s < to; s++) {
  if (isFull) break;
  ${layout.readingOf([...positions.map((i) => `c${i}`), "e"], `s * ${layout.words}`)}
  ${hasRecords ? "const x = recordsOf[e] - 1; if (x < 0) break;" : ""}
  ${hasFaults ? "const menu = records[x];" : ""}
  const ${each((i) => `s${i} = starts${i}[${hasFaults ? `(c${i} << menuBits) | menu` : `c${i}`}] - 1`, ", ")};
  if ((${each((i) => `s${i}`, " | ")}) < 0) break;
  ${bits > 0 ? "const sleepSet = sleepSets[s];" : ""}
  ${each((i) => `const a${i} = ${bits > 0 ? `(sleepSet >>> ${i * bits}) & ${mask}` : "0"}, all${i} = code[s${i} + 2], base${i} = c${i} + 1 < rowCount${i} ? c${i} + 1 << influenceBits${i} : 0;`)}
  let beyond = 0, acted = 0;
  const count = ${each((i) => `code[s${i}]`, " + ")};
  if (count > ${slack / 2}) break;
  ${each(transitions)}
  ${hasRecords ? together : ""}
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
