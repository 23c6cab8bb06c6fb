/** Claims about `runOnce`. That a call ends is stated as: until it has, the timer runs that brings it on. */
import { always, type Claim, sometimes } from "../../../../spec/claim.ts";
import type { Model } from "../../../../spec/model.ts";
import type { World } from "../../../../spec/world.ts";
import { type Caller, type InSurroundings, type Reducer, type Setting, surround, type Whole } from "./surroundings.ts";

type V = InSurroundings;
type Slotted = Caller & { readonly slot: number };
type Test = (calls: readonly Slotted[], whole: Whole) => boolean;

const hasStarted = ({ work }: Caller): boolean => work !== "none";
const isWorking = ({ work }: Caller): boolean => work === "live" || work === "aborted";
const isSame = (a: { readonly slot: number }, b: { readonly slot: number }): boolean => Math.abs(a.slot - b.slot) <= 1;

const isSkipping = ({ outcome }: Caller): boolean => ["done", "running", "failed", "too-old"].includes(outcome ?? "");

/**
 * Whether all that a call has said is true, and it has said all that it must.
 *
 * @param record - the record in the store, if this call has written it
 */
function isTold(call: Slotted, calls: readonly Slotted[], record: Whole["record"]): boolean {
  const { outcome, work } = call;
  const others = calls.filter((other) => other !== call && isSame(other, call));
  return (
    // Work that was cut short is not recorded as done, and nobody hears that it is.
    (record?.status !== "done" || work === "complete") &&
    (outcome !== "done" || others.some((other) => other.work === "complete")) &&
    (outcome !== "failed" || others.some((other) => other.work === "failed" || other.work === "stuck")) &&
    // A run whose end is not in the store may be repeated, so its call says so.
    (outcome !== "ran" || record?.status !== "running") &&
    // A run that has recorded no end is reported by the next one that starts.
    !(hasStarted(call) && call.owesReport)
  );
}

/** Whether two calls that have both started their work fit a test. The second one has the epoch that is not lower. */
const somePair =
  (test: (first: Slotted, second: Slotted) => boolean): Test =>
  (calls) => {
    const runs = calls.filter(hasStarted);
    return runs.some((a) => runs.some((b) => a !== b && a.epoch <= b.epoch && test(a, b)));
  };
const noPair =
  (test: (first: Slotted, second: Slotted) => boolean): Test =>
  (...seen) =>
    !somePair(test)(...seen);

/** The claims of a setting. Each has a witness: the situation that it is about. */
export function createOnceModel(reducer: Reducer, setting: Setting): Model<V> {
  const { slots, takesOver } = setting;
  const lift =
    (test: Test) =>
    ({ processes: [view] }: World<V>): boolean => {
      const whole = view!.state!;
      const calls = whole.callers.map((caller, at) => ({ ...caller, slot: slots[at]! }));
      return test(calls, whole);
    };
  const claim = (name: string, holds: Test, situation: string, occurs: Test): Claim<V> =>
    always<V>(name, lift(holds), { witness: sometimes<V>(situation, lift(occurs)) });
  const isOneSlot = Math.max(...slots) - Math.min(...slots) <= 1;
  const skips: Test = (calls) => calls.some(isSkipping);

  const common = [
    claim(
      "no slot is lost, repeated or cut short silently",
      (calls, { record }) => calls.every((call, at) => isTold(call, calls, record?.runner === `${at}` ? record : null)),
      "a call learns that its slot has failed, or that its run may not be recorded",
      (calls) => calls.some(({ outcome }) => outcome === "failed" || outcome === "unrecorded"),
    ),
    claim(
      "a call skips only a slot that is settled, or older than the last one",
      (calls, { record }) =>
        calls.every(
          (call) =>
            !isSkipping(call) ||
            (record !== null && record.slot > call.slot + 1) ||
            (record !== null && isSame(record, call) && (!takesOver || calls.some(({ work }) => work === "complete"))),
        ),
      "a call skips its slot",
      skips,
    ),
    claim(
      "a call runs its work at most once, and returns only after it has ended or was given up",
      (calls) =>
        calls.every(
          (call) =>
            call.epoch >= 0 &&
            (call.outcome === null ||
              (!isWorking(call) && hasStarted(call) === ["ran", "unrecorded"].includes(call.outcome))),
        ),
      "a call returns after its work was aborted or has thrown",
      (calls) => calls.some(({ outcome, work }) => outcome === "ran" && work === "failed"),
    ),
  ];
  const ofOneRun = [
    claim(
      "without takeOver, a slot runs at most once",
      noPair(isSame),
      "a call skips a slot whose run has failed",
      (calls, whole) => skips(calls, whole) && calls.some(({ work }) => work === "failed"),
    ),
  ];
  const ofTwoRuns = [
    claim(
      "a run starts only when the one before has ended, or its signal has aborted",
      noPair((first) => first.work === "live"),
      "a run starts beside one that was aborted",
      somePair((first) => first.work === "aborted"),
    ),
    claim(
      "each run has a higher epoch than the one before, and no earlier slot",
      noPair((first, second) => first.epoch === second.epoch || second.slot < first.slot - 1),
      "there are two runs",
      somePair(() => true),
    ),
    claim(
      "a call waits only for a run, and at most until its lease has run out",
      (calls) =>
        calls.every(
          ({ state: { phase, seen }, lease }) =>
            phase !== "waiting" || seen === null || (seen.status === "running" && lease === Number(seen.version)),
        ),
      "a call waits for a run",
      (calls) => calls.some(({ state, lease }) => state.phase === "waiting" && lease > 0),
    ),
  ];
  const ofTakeOver = [
    claim(
      "with takeOver, a slot does not run again once its success is recorded",
      (calls, { record }) =>
        calls.every(
          (call, at) => record?.runner !== `${at}` || call.work !== "complete" || record.status !== "failed",
        ) && calls.every(({ state: { phase, seen } }) => phase !== "taking" || seen?.status !== "done"),
      "a failed slot is completed by another call",
      somePair((first, second) => first.work === "failed" && second.work === "complete"),
    ),
  ];
  const claims = [...common, ...(isOneSlot && !takesOver ? ofOneRun : ofTwoRuns)];
  return {
    protocol: surround(reducer, setting),
    claims: isOneSlot && takesOver ? [...claims, ...ofTakeOver] : claims,
    parameters: null,
  };
}
