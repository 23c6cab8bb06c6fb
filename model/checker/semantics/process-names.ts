import type { Model } from "../../../spec/model.ts";
import type { Configuration, ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import { InputError, said, shown } from "../util/errors.ts";

const longest = 40;

/**
 * What the processes of a configuration are called, without those that have only a number; null if none has a name.
 *
 * @throws InputError if the model gives something else than a different short name for each
 */
export function processNames<V extends Vocabulary>(
  model: Model<V>,
  configuration: Configuration<V>,
): Readonly<Record<ProcessId, string>> | null {
  if (model.processName === undefined) return null;
  const names: Record<ProcessId, string> = {};
  for (const process of configuration.processes) {
    const wrong = (what: string): InputError =>
      new InputError(
        "model-process-name",
        `${model.protocol.name}: processName(${process}) ${what}\n  Return a name of at most ${longest} characters that no other process has, such as "client ${process}", or null.`,
      );
    let name: unknown;
    try {
      name = model.processName(process, configuration);
    } catch (error) {
      throw wrong(`threw ${said(error)}`);
    }
    if (name === null) continue;
    if (typeof name !== "string" || name.trim() === "" || name.length > longest) throw wrong(`gave ${shown(name)}`);
    const other = configuration.processes.find((one) => names[one] === name);
    if (other !== undefined) throw wrong(`gave ${shown(name)}, as for process ${other}`);
    names[process] = name;
  }
  return Object.keys(names).length === 0 ? null : names;
}
