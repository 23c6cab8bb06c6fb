/**
 * The known results of claims and history variables. These are functions, so that they can be
 * called again and compared.
 */
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { statuses } from "../../semantics/cell.ts";
import type { Change } from "../../state-space/observations.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { InputError, shown } from "../../util/errors.ts";
import type { Decoder, Encoder } from "./codec.ts";
import { damaged } from "./frames.ts";
import { within, writeEach } from "./tables.ts";

/**
 * Writes the transitions of history variables, and for which changes, with which history values,
 * claims about steps hold.
 */
export function* writeLearned<V extends Vocabulary>(out: Encoder, space: StateSpace<V>): Generator<Uint8Array, void> {
  const { evaluator } = space;
  yield* writeEach(out, evaluator.moved.length, (i) => {
    const [historyValue, change, after] = evaluator.moved[i]!;
    out.numbers([historyValue, after]);
    writeChange(out, space, evaluator.change(change));
  });
  for (const [change, historyValue, claims] of evaluator.closedChanges()) {
    out.number(claims);
    out.number(historyValue + 1);
    writeChange(out, space, change);
    if (out.isFull) yield out.take();
  }
  // A zero ends the list.
  out.number(0);
}

/**
 * Calls history variables and claims about steps again and compares the results.
 *
 * @param names - the names of the claims
 * @throws InputError with the code `checkpoint-claims` if a result has changed
 */
export function checkLearned<V extends Vocabulary>(
  from: Decoder,
  space: StateSpace<V>,
  names: readonly string[],
): void {
  const { evaluator } = space;
  const { historyValues } = evaluator;
  for (let left = from.number(); left > 0; left--) {
    const [historyValue = 0, after = 0] = from.numbers();
    within(Math.max(historyValue, after), historyValues);
    const found = evaluator.historyValuesAfter(historyValue, readChange(from, space));
    if (found === after) continue;
    const history = historyValues.parts(found).findIndex((value, i) => value !== historyValues.parts(after)[i]);
    throw changedError(
      `history variable ${shown(historyValues.histories[history]!.name)}`,
      `after ${shown(historyValues.value(historyValue, history))} it was ${shown(historyValues.value(after, history))}, and is ${shown(historyValues.value(found, history))} now`,
    );
  }
  // These claims read only the change and perhaps the history values: any state can be used for the rest.
  const anywhere = new Int32Array(space.size);
  const environmentOf = new Map(
    space.environments.historyValues.map((historyValue, environment) => [historyValue, environment]),
  );
  for (let claims = from.number(); claims !== 0; claims = from.number()) {
    const historyValue = from.number() - 1;
    const environment = historyValue < 0 ? 0 : environmentOf.get(historyValue);
    if (environment === undefined) throw damaged("values of history variables belong to no environment");
    const violated = evaluator.violatedByStep(claims, readChange(from, space), anywhere, anywhere, environment);
    if (violated === 0) continue;
    throw changedError(
      `claim ${shown(names[31 - Math.clz32(violated)])}`,
      "it held for a step, and does not hold for it now",
    );
  }
}

/** The error for a claim or a history variable that has changed. */
export function changedError(what: string, how: string): InputError {
  return new InputError(
    "checkpoint-claims",
    `the checkpoint was written with another ${what}: ${how}\n  Start without the checkpoint, or use the version that wrote it.`,
  );
}

/**
 * Writes a change as the observations of the process before and after it.
 *
 * @remarks
 * The numbers of observations are not written, since they are assigned again when the checkpoint is
 * read. An observation may belong to no cell: symmetry reduction also evaluates images of states.
 */
function writeChange<V extends Vocabulary>(
  out: Encoder,
  { observations }: StateSpace<V>,
  { position, before, after }: Change,
): void {
  const observed = [before, after].flatMap((observation) => {
    const { configuration, status, local } = observations.origin(observation).cell;
    return [configuration, statuses.indexOf(status), local + 1];
  });
  out.numbers([position, ...observed]);
}

function readChange<V extends Vocabulary>(
  from: Decoder,
  { protocol, observations, evaluator, size }: StateSpace<V>,
): number {
  const [position = 0, ...observed] = from.numbers();
  within(position, { size });
  const [before, after] = [0, 3].map((at) => {
    const [configuration = 0, state = 0, local = 0] = observed.slice(at, at + 3);
    within(configuration, { size: protocol.configurations.length });
    const status = statuses[within(state, { size: statuses.length })]!;
    // A process that is gone has no state.
    const values = status === "gone" ? { size: 0 } : status === "down" ? protocol.durables : protocol.locals;
    within(local, { size: values.size + 1 });
    if ((local === 0) !== (status === "gone")) throw damaged("a process has no state, or one that is gone has one");
    return observations.of(
      { configuration, status, local: local - 1, overwritten: -1, timers: [], inbox: [] },
      position,
    );
  });
  const change = evaluator.changeOf(position, before!, after!);
  if (change === 0) throw damaged("a step in it changed nothing");
  return change;
}
