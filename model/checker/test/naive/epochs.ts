/** Relative epochs in the simplest way: the lowest epoch is subtracted from all epochs, in whole periods. */
import type { Shift } from "../../../../spec/epochs.ts";
import type { NaiveProcess, NaiveState, Setting } from "./state.ts";
import { tidy } from "./state.ts";

/** `state` with its lowest epoch at 0, or below the period. */
export function loweredNaively(setting: Setting, state: NaiveState): NaiveState {
  const least = Math.min(...epochsIn(setting, state));
  const period = setting.model.epochs!.period?.(state.processes.length) ?? 1;
  if (least === Number.POSITIVE_INFINITY || least < period) return state;
  const lower: Shift = (epoch) => epoch - period * Math.floor(least / period);
  const histories = setting.histories.map(({ name, shift }) => [name, shift!(state.histories[name], lower)] as const);
  return tidy(setting, {
    ...state,
    processes: state.processes.map((process) => shifted(process, setting, lower)),
    histories: { ...state.histories, ...Object.fromEntries(histories) },
  });
}

/** The distance between the lowest and the highest epoch of a state. */
export function spreadOf(setting: Setting, state: NaiveState): number {
  const epochs = epochsIn(setting, state);
  return epochs.length === 0 ? 0 : Math.max(...epochs) - Math.min(...epochs);
}

/** Every epoch in a state, including repetitions. */
export function epochsIn(setting: Setting, state: NaiveState): readonly number[] {
  const found: number[] = [];
  const note: Shift = (epoch) => {
    found.push(epoch);
    return epoch;
  };
  for (const process of state.processes) shifted(process, setting, note);
  return found;
}

/** A process with each epoch replaced. */
export function shifted(one: NaiveProcess, { model, scenario }: Setting, shift: Shift): NaiveProcess {
  const epochs = model.epochs!;
  const size = scenario.nodes;
  const durable = (value: unknown): unknown =>
    epochs.durable === undefined ? value : epochs.durable(value, shift, size);
  return {
    ...one,
    ...("state" in one ? { state: epochs.state(one.state, shift, size) } : {}),
    ...("durable" in one ? { durable: durable(one.durable) } : {}),
    ...(one.overwritten === undefined ? {} : { overwritten: { durable: durable(one.overwritten.durable) } }),
    inbox: one.inbox.map(({ from, message }) => ({ from, message: epochs.message(message, shift, size) })),
  };
}
