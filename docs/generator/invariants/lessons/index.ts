import { bully } from "./bully.ts";
import { changRoberts } from "./chang-roberts.ts";
import { dolevKlaweRodeh } from "./dolev-klawe-rodeh.ts";
import { fencing } from "./fencing.ts";
import { garciaMolina } from "./garcia-molina.ts";
import { hirschbergSinclair } from "./hirschberg-sinclair.ts";
import { invitation } from "./invitation.ts";
import { itaiRodeh, itaiRodehWithoutRounds } from "./itai-rodeh.ts";
import { lease } from "./lease.ts";
import { lelann } from "./lelann.ts";
import type { Lessons } from "./lesson.ts";
import { omniPaxos } from "./omni-paxos.ts";
import { paxos } from "./paxos.ts";
import { raft } from "./raft.ts";
import { raftLog } from "./raft-log.ts";
import { raftProduction, raftWithPriorities } from "./raft-production.ts";
import { recordLease } from "./record-lease.ts";
import { stoller } from "./stoller.ts";
import { synod } from "./synod.ts";
import { bareTokenRing, regeneratingTokenRing, tokenRing } from "./token-ring.ts";
import { viewstamped } from "./viewstamped.ts";
import { voters } from "./voters.ts";
import { zookeeper } from "./zookeeper.ts";

/** The lessons of each row. A variant needs them only for the claims that have a section of their own. */
export const lessons: Readonly<Record<string, Lessons>> = {
  bully,
  "chang-roberts": changRoberts,
  "dolev-klawe-rodeh": dolevKlaweRodeh,
  fencing,
  voters,
  "garcia-molina": garciaMolina,
  "hirschberg-sinclair": hirschbergSinclair,
  invitation,
  "itai-rodeh": itaiRodeh,
  "itai-rodeh (no rounds)": itaiRodehWithoutRounds,
  lease,
  lelann,
  "omni-paxos": omniPaxos,
  paxos,
  "raft-log": raftLog,
  "raft-production": raftProduction,
  "raft-production (priorities)": raftWithPriorities,
  raft,
  "record-lease": recordLease,
  stoller,
  synod,
  "token-ring": tokenRing,
  "token-ring (bare)": bareTokenRing,
  "token-ring (skip, regenerate)": regeneratingTokenRing,
  viewstamped,
  zookeeper,
};
