import { send } from "../../../spec/effect.ts";
import type { Configuration, ProcessId } from "../../../spec/vocabulary.ts";
import { successor } from "./ring.ts";

/** The announcement of the elected process, in a ring whose processes have names. */
interface Elected {
  readonly type: "elected";
  readonly leader: ProcessId;
}

/** The state of a process that has received the announcement. */
interface Following {
  readonly role: "following";
  readonly leader: ProcessId;
}

/** Notes the leader and forwards the announcement, until it is back at the leader. */
export function hearOfTheElected<const S extends { readonly role: string; readonly leader?: ProcessId }>(
  { processes, self }: Pick<Configuration, "processes"> & { readonly self: ProcessId },
  state: S,
  leader: ProcessId,
): readonly [state: S | Following, ...passedOn: readonly ReturnType<typeof send<Elected>>[]] {
  if (leader === self) return [state];
  const passOn = send<Elected>(successor(processes, self), { type: "elected", leader });
  return [state.leader === leader ? state : { role: "following", leader }, passOn];
}
