/**
 * Sleep sets: of transitions that commute, only one order is explored.
 *
 * @remarks
 * P. Godefroid, "Partial-Order Methods for the Verification of Concurrent Systems" (1996), chapter
 * 5. If two transitions *a* and *b* of a state commute, both orders lead to the same state. So
 * after *a* was taken, it need not be taken again right after *b*. Each state has a *sleep set*:
 * transitions that are counted, but not taken. Every state is still found, and at the same depth.
 * Only the work of finding it twice is saved.
 *
 * This is the rule for breadth-first search. Let *b* lead from a state w to a state u of the next
 * level. A transition is in the sleep set of u only if its counterpart *a* in w commutes with *b*,
 * and either comes before *b* in the order of w's transitions or is in the sleep set of w. If a
 * state is reached more than once from the previous level, its sleep set is the intersection of
 * those from each time.
 *
 * This is the proof that every state is found. Order paths by the first transition in which they
 * differ. Claim: the least of the shortest paths to a state is taken. The proof is by induction on
 * its length. The path without its last transition *t* is the least of the shortest paths to its
 * own end u, so it is taken. Suppose that *t* were in the sleep set of u. That is an intersection,
 * so *t* is also in the sleep set that the last transition of this path gives. Going back along the
 * path, there is a state in which the counterpart of *t* was not in the sleep set, came before the
 * path's next transition, and commutes with all transitions from there on. Taking it there gives a
 * path to the same state that is equally long and less: a contradiction.
 *
 * So it is enough that every transition in a sleep set really commutes; a smaller sleep set is
 * always correct. On the raft-election reference model, with 4 processes and term 1, 5.2 million
 * transitions are counted and 0.7 million of them are taken.
 *
 * The proof is about states only. Claims about steps and history variables read the *change* that a
 * transition makes to its process, and *a* may make another change after *b* than before it. So a
 * transition sleeps only if the change that it makes *in the state that is expanded* needs no
 * evaluation (`ClaimEvaluator.isClosedFor`). The sleep set of each state is masked with these
 * transitions before it is used or passed on.
 */

import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { consumedBy } from "../../semantics/transitions.ts";
import { senderMask } from "../../state-space/cells.ts";
import { isTrivial, type Representatives } from "../../state-space/representatives.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import type { NumberedLists } from "../../util/numbered-lists.ts";

/**
 * Whether a search has sleep sets.
 *
 * @remarks
 * Nothing commutes under a bound on all processes together, and a representative has other transitions than its state.
 * With history variables, only steps that change no local state commute, and few processes have few of them at
 * once. Without sleep sets, Raft took 7 % less time with three processes on a slow network, and a fifth more with four and reordered messages.
 */
export function usesSleepSets<V extends Vocabulary>(space: StateSpace<V>, representatives: Representatives): boolean {
  return !space.isBoundedTogether && isTrivial(representatives) && (space.evaluator.mayStillClose || space.size > 3);
}

/**
 * How many transitions of each process can be in a sleep set: the first ones of its cell, with a
 * bit for each. The bits of all processes fit one word of 32 bits, and two masks of one process fit
 * one word of a table.
 */
export function sleepBits(size: number): number {
  return Math.min(15, Math.floor(32 / size));
}

/** Where each transition of a cell begins in the code. Transitions beyond a bound are left out. */
export type TransitionList = readonly number[];

/** The fields of a compiled transition that are compared. */
const target = 0;
const flags = 1;
const label = 3;
const sends = 4;

/** The index of the transition with this label in a list; -1 if there is none, or more than one. */
export function indexOfLabel(code: Int32Array, at: TransitionList, wanted: number): number {
  let found = -1;
  for (let i = 0; i < at.length; i++) {
    if (code[at[i]! + label] !== wanted) continue;
    if (found >= 0) return -1;
    found = i;
  }
  return found;
}

/**
 * One of 32 marks for a message to a process.
 *
 * @remarks
 * If messages are a set, taking one does not commute with sending it again. Compiled code compares marks, and takes equal
 * marks for equal messages. When it compared only sender and receiver, the raft-election reference model took a fifth longer.
 */
function markOf(receiver: number, envelope: number): number {
  return (envelope + 11 * receiver) & 31;
}

/** The marks of the messages that a transition sends, as bits. */
export function marksSentBy(code: Int32Array, at: number, batches: NumberedLists): number {
  let marks = 0;
  for (let left = code[at + sends]!, send = at + sends + 1; left > 0; left--, send += 2) {
    for (const envelope of batches.at(code[send + 1]!)) marks |= 1 << markOf(code[send]!, envelope);
  }
  return marks;
}

/** The message that a transition receives: the bit of its sender and, from bit {@link markShift} on, its mark. No sender if there is none. */
export function takenBy(code: Int32Array, at: number, position: number): number {
  const sender = (1 << (code[at + flags]! & senderMask)) >> 1;
  return sender | (markOf(position, consumedBy(code[at + label]!)) << markShift);
}

export const markShift = 16;

/** Whether two transitions send the same batches to the same receivers. */
function sendsAlike(code: Int32Array, a: number, b: number): boolean {
  const count = code[a + sends]!;
  if (code[b + sends] !== count) return false;
  for (let i = 1; i <= 2 * count; i++) if (code[a + sends + i] !== code[b + sends + i]) return false;
  return true;
}

/** Whether two transitions send to a common receiver. */
function sendToOne(code: Int32Array, a: number, b: number): boolean {
  for (let i = 0; i < code[a + sends]!; i++) {
    for (let j = 0; j < code[b + sends]!; j++) {
      if (code[a + sends + 1 + 2 * i] === code[b + sends + 1 + 2 * j]) return true;
    }
  }
  return false;
}

/**
 * The transitions of a cell that commute with its transition number `b`, as bits. The bit of a
 * transition *a* is its number in the cell after `b`: the same as before, or one less if it came
 * after `b`.
 *
 * @param listOf - the transitions of a cell of the same process
 * @param isOrdered - whether the network keeps the order of messages from one process to another
 */
export function commuting(
  code: Int32Array,
  list: TransitionList,
  b: number,
  listOf: (cell: number) => TransitionList,
  isOrdered: boolean,
  bits: number,
): number {
  const atB = list[b]!;
  const afterB = listOf(code[atB + target]!);
  const labelB = code[atB + label]!;
  let mask = 0;
  for (let a = 0; a < list.length && a <= bits; a++) {
    if (a === b) continue;
    const atA = list[a]!;
    const index = a < b ? a : a - 1;
    if (index >= bits || indexOfLabel(code, list, code[atA + label]!) !== a) continue;
    if (indexOfLabel(code, afterB, code[atA + label]!) !== index) continue;
    const afterA = listOf(code[atA + target]!);
    const again = indexOfLabel(code, afterA, labelB);
    if (again < 0) continue;
    const bAfterA = afterA[again]!;
    const aAfterB = afterB[index]!;
    if (code[bAfterA + target] !== code[aAfterB + target]) continue;
    if (!sendsAlike(code, atA, aAfterB) || !sendsAlike(code, atB, bAfterA)) continue;
    if (isOrdered && sendToOne(code, atA, atB)) continue;
    mask |= 1 << index;
  }
  return mask;
}

/**
 * Which transitions of a cell remain when a batch arrives that they commute with. The low half has
 * the bits of those that keep their number, the high half the bits of those whose number grows by
 * one.
 *
 * @param isTouched - whether a transition with this label receives a message that is in the batch
 */
export function surviving(
  code: Int32Array,
  before: TransitionList,
  after: TransitionList,
  isTouched: (label: number) => boolean,
  bits: number,
): number {
  let kept = 0;
  let shifted = 0;
  for (let i = 0; i < before.length && i < bits; i++) {
    const name = code[before[i]! + label]!;
    if (isTouched(name) || indexOfLabel(code, before, name) !== i) continue;
    const index = indexOfLabel(code, after, name);
    if (index === i) kept |= 1 << i;
    else if (index === i + 1 && index < bits) shifted |= 1 << i;
  }
  return kept | (shifted << 16);
}
