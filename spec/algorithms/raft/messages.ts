import { type MessageFields, type MessageTest, messageTest, natural, truth } from "../../messages.ts";
import type { Raft } from "./vocabulary.ts";

/** Whether a value is a message of Raft. */
export const isRaftMessage: MessageTest<Raft> = messageTest<Raft>({
  RequestVote: { term: natural, lastLogTerm: natural, lastLogIndex: natural },
  RequestVoteResponse: { term: natural, voteGranted: truth },
  AppendEntries: { term: natural },
  AppendEntriesResponse: { term: natural },
} satisfies MessageFields<Raft>);
