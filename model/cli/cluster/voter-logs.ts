/**
 * The logs of processes that agree on their voters. Their steps are repeated with that reducer. The claims are about the
 * election inside.
 */
import { isSameList, unite, wishOf } from "../../../impl/hosts/voters/roster.ts";
import type { VotersState } from "../../../impl/hosts/voters/vocabulary.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { canonical } from "../../checker/index.ts";
import { configure } from "./log-writer.ts";
import { hasAgreedVoters, type Journal, listOf } from "./logs.ts";
import type { LoggedEvent } from "./replay-log.ts";

type Events = ReadonlyMap<ProcessId, readonly LoggedEvent[]>;

/** The events as those of `raft-production`, and whether that has had other voters or parameters at some time. */
export function showElection(events: Events): { readonly events: Events; readonly haveVotersChanged: boolean } {
  const all = [...events.values()].flat();
  const journals = [...new Set(all.map(({ journal }) => journal))];
  if (!hasAgreedVoters(journals)) return { events, haveVotersChanged: false };
  const settings = new Set(journals.map((journal) => canonical([listOf(journal), journal.boot.parameters])));
  const haveVotersChanged = settings.size > 1 || all.some(hasOtherVoters);
  // A process can follow a leader that its own list does not name.
  const leaders = new Set<ProcessId>(all.flatMap((item) => Object(findState(item)?.core).leader ?? []));
  const processes = unite([...leaders], ...journals.map(({ boot }) => boot.processes));
  const shown = new Map(journals.map((journal) => [journal, showJournal(journal, processes)]));
  const show = (item: LoggedEvent): LoggedEvent => showEvent(item, shown.get(item.journal)!);
  return { events: new Map([...events].map(([process, items]) => [process, items.map(show)])), haveVotersChanged };
}

function findState(item: LoggedEvent): VotersState | null {
  return item.kind === "taken" && item.journal.boot.voters !== undefined ? (item.state as VotersState) : null;
}

function hasOtherVoters(item: LoggedEvent): boolean {
  const voters = findState(item)?.roster?.voters;
  return voters !== undefined && !isSameList(voters, wishOf(configure(item.journal)));
}

function showJournal(journal: Journal, processes: readonly ProcessId[]): Journal {
  const { boot } = journal;
  if (boot.voters === undefined) return journal;
  const isRaised = boot.voters.firstEpoch !== 0;
  return { ...journal, boot: { ...boot, processes, durable: findCore(boot.durable), isRaised } };
}

function showEvent(item: LoggedEvent, journal: Journal): LoggedEvent {
  if (item.kind === "crashed") return { ...item, journal, durable: findCore(item.durable) };
  const { state, action, effects } = item;
  return { ...item, journal, state: findCore(state), action: dropReport(action), effects: effects.map(dropReport) };
}

function findCore(value: unknown): unknown {
  return Object(value).core ?? value;
}

function dropReport<Carrier extends object>(carrier: Carrier): Carrier {
  if (!("message" in carrier)) return carrier;
  const { report: _, ...message } = Object(carrier.message);
  return { ...carrier, message };
}
