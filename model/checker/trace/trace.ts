/** Converts paths to traces that people and programs read, and checks a trace by running the protocol again. */

import type { Epochs } from "../../../spec/epochs.ts";
import type { Event } from "../../../spec/event.ts";
import type { Model } from "../../../spec/model.ts";
import { fromJson, toJson } from "../../../spec/values.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import { eventOf } from "../semantics/step-action.ts";
import type { ProcessSnapshot, Snapshot, StepAction, Trace, TraceStep } from "../semantics/trace-types.ts";
import { actionOf, snapshotOf, type TakenAction } from "../state-space/snapshots.ts";
import type { StateSpace } from "../state-space/state-space.ts";
import { canonical } from "../util/canonical-json.ts";
import { followTrace } from "./follow.ts";
import type { Path } from "./path.ts";

/**
 * Checks a trace by running the protocol again, step by step.
 *
 * @remarks
 * The explorer takes its steps from tables. A run that never ends is put together from many of
 * them, so this checks that the result is a run of the protocol.
 *
 * @returns the trace
 * @throws Error if the protocol answers differently
 */
export function retaken<V extends Vocabulary>({ protocol, epochs }: Model<V>, trace: Trace): Trace {
  const processes = trace.initial.processes.map(({ process }) => process);
  const parameters = trace.parameters as V["Parameters"];
  let before = trace.initial;
  for (const step of trace.steps) {
    const { action, after, effects } = step;
    const event = findEvent(step);
    if (event !== null && "process" in action) {
      const self = action.process;
      const was = processIn(before.processes, self);
      const is = processIn(after.processes, self);
      const [state, ...answered] = protocol.step(
        { processes, parameters, self },
        fromJson(was.state),
        fromJson(event) as Event<V>,
      );
      if (canonical(state) !== canonical(is.state) || canonical(answered) !== canonical(effects)) {
        throw new Error(`step ${step.step} of a trace is no step of ${protocol.name}: the engine contradicts itself`);
      }
    }
    before = after;
  }
  // `check-lasso.ts` checks a loop with merged gaps.
  if (trace.repeatsFrom !== undefined && trace.saturation === undefined) {
    const from = trace.repeatsFrom === 0 ? trace.initial : trace.steps[trace.repeatsFrom - 1]!.after;
    if (!isBack(from, before, { rise: trace.epochsRise, epochs })) {
      throw new Error(
        `a trace of ${protocol.name} does not lead back to where it repeats: the engine contradicts itself`,
      );
    }
  }
  return trace;
}

/** The event that the reducer received, or null if it received none, or booted first. */
function findEvent({ action }: TraceStep): Event | null {
  const isCall = ["start", "deliver", "duplicate", "timeout", "request"].includes(action.type);
  return isCall ? eventOf(action as StepAction) : null;
}

function processIn(processes: readonly ProcessSnapshot[], self: number): ProcessSnapshot {
  return processes.find(({ process }) => process === self)!;
}

/**
 * Whether a run is back where it was.
 *
 * @remarks
 * It is back in the same state, or in one that differs only in that all epochs are higher by
 * `rise`. In the second case history variables are not compared, because they may grow with each
 * repetition.
 */
export function isBack<V extends Vocabulary>(
  from: Snapshot,
  to: Snapshot,
  { rise = 0, epochs }: { readonly rise?: number | undefined; readonly epochs?: Epochs<V> | undefined },
): boolean {
  if (rise === 0 || epochs === undefined) return canonical(from) === canonical(to);
  const shift = (epoch: number): number => epoch + rise;
  const size = from.processes.length;
  // The next turn would begin at another place within the period.
  if (rise % (epochs.period?.(size) ?? 1) !== 0) return false;
  const processes = from.processes.map((process): ProcessSnapshot => {
    const { state, leadership, inbox } = process;
    const { epoch } = leadership;
    return {
      ...process,
      ...(state === undefined ? {} : { state: epochs.state(fromJson(state), shift, size) }),
      leadership: epoch === undefined ? leadership : { ...leadership, epoch: shift(epoch) },
      inbox: sorted(
        inbox.map((envelope) => ({
          ...envelope,
          message: epochs.message(fromJson(envelope.message), shift, size),
        })),
      ),
    };
  });
  const there = to.processes.map((process) => ({ ...process, inbox: sorted(process.inbox) }));
  return from.failing === to.failing && canonical([processes, from.cut]) === canonical([there, to.cut]);
}

/** Sorts messages again: they are ordered by their text, and a shift of epochs can change that order. */
function sorted(inbox: ProcessSnapshot["inbox"]): ProcessSnapshot["inbox"] {
  return [...inbox].sort((a, b) => (canonical(a) < canonical(b) ? -1 : 1));
}

/** Converts a path to a trace, with the values of the protocol. */
export function traceOf<V extends Vocabulary>(space: StateSpace<V>, path: Path): Trace {
  return traceOfActions(
    space,
    path.states,
    path.transitions.map((transition, i) => actionOf(space, path.states[i]!, transition)),
  );
}

/** Converts states, and the actions between them, to a trace. */
export function traceOfActions<V extends Vocabulary>(
  space: StateSpace<V>,
  states: readonly Int32Array[],
  actions: readonly TakenAction[],
): Trace {
  const first = states[0]!;
  const { configuration } = space.environments.faultState(first[space.size]!);
  const names = space.protocol.processNames(configuration);
  const trace: Trace = {
    ...(names === null ? {} : { names }),
    ...(space.protocol.beginnings(configuration).length > 1 ? { isOneOfSeveral: true } : {}),
    initial: snapshotOf(space, first),
    parameters: space.protocol.configurations[configuration]!.parameters,
    steps: actions.map(
      ({ action, effects }, i): TraceStep => ({
        step: i + 1,
        ...(toJson({ action, effects }) as TakenAction),
        after: snapshotOf(space, states[i + 1]!),
      }),
    ),
  };
  const { foreign } = space.protocol;
  if (foreign !== undefined) followTrace(foreign, trace);
  return trace;
}

/** Whether a loop that was found with merged gaps ends with other epochs than it begins with. */
export function isDrifting({ initial, steps, repeatsFrom, saturation }: Trace): boolean {
  if (saturation === undefined || repeatsFrom === undefined) return false;
  return !isBack(steps[repeatsFrom - 1]?.after ?? initial, steps.at(-1)?.after ?? initial, {});
}
