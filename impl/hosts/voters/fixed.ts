/** Translates between agreed voters and `raft-production` with a fixed list, which earlier releases run. */
import type { RaftDurable } from "../../../spec/algorithms/raft/vocabulary.ts";
import type { ProductionMessage } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { fixRoster } from "./roster.ts";
import type { VotersDurable, VotersMessage } from "./vocabulary.ts";

/** The message of a process that counts these voters. */
export function fromFixedMessage(message: ProductionMessage, voters: readonly ProcessId[]): VotersMessage {
  return { ...message, report: { roster: fixRoster(voters), wish: voters, floor: 0, isFixed: true } };
}

/** A message without its report; `null` if nothing is left of it. */
export function toFixedMessage({ report: _, ...message }: VotersMessage): ProductionMessage | null {
  return "term" in message ? message : null;
}

/** With a fixed list, only a higher term keeps a process from voting in the terms that it has forgotten. */
export function toFixedDurable({ core, forgotten }: VotersDurable): RaftDurable {
  return forgotten > core.term ? { ...core, term: forgotten, votedFor: null } : core;
}

/** The parameters that all processes must share. The others only say what each process wishes. */
export function pickSharedParameters(parameters: unknown): object {
  const { priority: _priority, learners: _learners, witnesses: _witnesses, ...shared } = Object(parameters);
  return shared;
}
