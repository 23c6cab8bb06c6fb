/**
 * Validates the logs of real hosts: their steps are replayed through the reducers and
 * merged into one order, on which the claims are checked.
 */
import type { Model } from "../../../spec/model.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { type ClaimCheck, judged, judgeEpochs, judgeResize } from "./check-claims.ts";
import { clusterOf, hasGaps, type Journals, pickOnePerList } from "./logs.ts";
import { type Merged, merged } from "./merge-logs.ts";
import { type Deviation, type LoggedEvent, replayed } from "./replay-log.ts";
import { showElection } from "./voter-logs.ts";

export type { ClaimCheck as Judgement } from "./check-claims.ts";
export { type Journals, journalOf, journalsOf, readLogs } from "./logs.ts";
export type { Deviation } from "./replay-log.ts";

/** The results for the logs of a cluster. */
export interface Validation {
  readonly deviation: Deviation | null;
  readonly judgements: readonly ClaimCheck[];
  readonly boots: number;
  readonly steps: number;
  readonly messages: number;
  /** Present if earlier steps are missing. Then no message was compared with the log of its sender. */
  readonly hasGaps?: true;
  /** The leader of each epoch, in order. Without epochs, all changes of the leader. */
  readonly leaders: readonly { readonly process: ProcessId; readonly epoch?: number }[];
}

/** Replays the steps of the logs, and merges them into a possible order. */
export function ordered(
  model: Model,
  journals: Journals,
): (Merged & { readonly haveVotersChanged: boolean }) | Deviation {
  const byProcess = new Map<ProcessId, readonly LoggedEvent[]>();
  for (const [process, logs] of journals) {
    const items = replayed(model.protocol, logs);
    if ("why" in items) return items;
    byProcess.set(process, items);
  }
  const { events, haveVotersChanged } = showElection(byProcess);
  const all = merged(events, hasGaps(journals));
  return "why" in all ? all : { ...all, haveVotersChanged };
}

/** Validates the logs of a cluster against a model. */
export function validated(model: Model, journals: Journals): Validation {
  const boots = [...journals.values()].flat().filter(({ boot }) => boot.resumed === undefined).length;
  const all = ordered(model, journals);
  if ("why" in all) return { judgements: [], boots, steps: 0, messages: 0, leaders: [], deviation: all };
  const lists = pickOnePerList(journals);
  const { processes, parameters } = lists[0]!.boot;
  const judgeWhole = (): readonly ClaimCheck[] => {
    if (all.haveVotersChanged)
      return judgeEpochs(model, lists, all, "it is about fixed voters and parameters, and these have changed");
    return lists.length === 1 ? judged(model, { processes, parameters }, all) : judgeResize(model, lists, all);
  };
  return {
    deviation: null,
    ...(hasGaps(journals)
      ? { judgements: judgeEpochs(model, lists, all, "it needs steps that are missing in the logs"), hasGaps: true }
      : { judgements: judgeWhole() }),
    boots,
    steps: all.items.filter(({ kind }) => kind === "taken").length,
    messages: all.sentBy.size,
    leaders: leadersIn(model, all.items),
  };
}

function leadersIn(model: Model, items: readonly LoggedEvent[]): Validation["leaders"] {
  const reigns: { process: ProcessId; epoch?: number }[] = [];
  const leading = new Map<ProcessId, string>();
  for (const item of items) {
    const { process } = item;
    const { leader, epoch } =
      item.kind === "taken"
        ? model.protocol.leadership(clusterOf(item.journal), item.state)
        : { leader: null, epoch: undefined };
    const reign = leader === process ? String(epoch) : undefined;
    if (reign !== undefined && leading.get(process) !== reign)
      reigns.push({ process, ...(epoch === undefined ? {} : { epoch }) });
    if (reign === undefined) leading.delete(process);
    else leading.set(process, reign);
  }
  return reigns;
}
