import { isBullyMessage } from "../../../spec/algorithms/bully/messages.ts";
import { isGarciaMolinaMessage } from "../../../spec/algorithms/garcia-molina/messages.ts";
import { isInvitationMessage } from "../../../spec/algorithms/invitation/messages.ts";
import { isLeaseMessage } from "../../../spec/algorithms/lease/messages.ts";
import { isOmniPaxosMessage } from "../../../spec/algorithms/omni-paxos/messages.ts";
import { isPaxosMessage, isSynodMessage } from "../../../spec/algorithms/paxos/messages.ts";
import { isRaftMessage } from "../../../spec/algorithms/raft/messages.ts";
import { isRaftProductionMessage } from "../../../spec/algorithms/raft-production/messages.ts";
import { isRecordLeaseMessage } from "../../../spec/algorithms/record-lease/messages.ts";
import {
  isChangRobertsMessage,
  isDolevKlaweRodehMessage,
  isHirschbergSinclairMessage,
  isItaiRodehMessage,
  isLeLannMessage,
  isTokenRingMessage,
} from "../../../spec/algorithms/ring/messages.ts";
import { isStollerMessage } from "../../../spec/algorithms/stoller/messages.ts";
import { isViewstampedMessage } from "../../../spec/algorithms/viewstamped/messages.ts";
import { isZookeeperMessage } from "../../../spec/algorithms/zookeeper/messages.ts";
import type { MessageTest } from "../../../spec/messages.ts";
import type { Vocabulary } from "../../../spec/vocabulary.ts";

/** The message tests of built-in algorithms, by name. Real processes can run exactly these algorithms. */
export const messageTests: Readonly<Record<string, MessageTest>> = {
  "token-ring": anyTest(isTokenRingMessage),
  "chang-roberts": anyTest(isChangRobertsMessage),
  lelann: anyTest(isLeLannMessage),
  "hirschberg-sinclair": anyTest(isHirschbergSinclairMessage),
  "dolev-klawe-rodeh": anyTest(isDolevKlaweRodehMessage),
  "itai-rodeh": anyTest(isItaiRodehMessage),
  bully: anyTest(isBullyMessage),
  "garcia-molina": anyTest(isGarciaMolinaMessage),
  stoller: anyTest(isStollerMessage),
  invitation: anyTest(isInvitationMessage),
  raft: anyTest(isRaftMessage),
  "raft-production": anyTest(isRaftProductionMessage),
  synod: anyTest(isSynodMessage),
  paxos: anyTest(isPaxosMessage),
  "omni-paxos": anyTest(isOmniPaxosMessage),
  viewstamped: anyTest(isViewstampedMessage),
  zookeeper: anyTest(isZookeeperMessage),
  lease: anyTest(isLeaseMessage),
  "record-lease": anyTest(isRecordLeaseMessage),
};

/** Removes the message types from a test. It is only called with messages of its own algorithm. */
function anyTest<V extends Vocabulary>(test: MessageTest<V>): MessageTest {
  return test as unknown as MessageTest;
}
