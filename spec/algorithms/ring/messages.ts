import {
  type MessageFields,
  type MessageTest,
  messageTest,
  natural,
  oneOf,
  processName,
  truth,
} from "../../messages.ts";
import type { ChangRoberts } from "../chang-roberts/vocabulary.ts";
import type { DolevKlaweRodeh } from "../dolev-klawe-rodeh/vocabulary.ts";
import type { HirschbergSinclair } from "../hirschberg-sinclair/vocabulary.ts";
import type { ItaiRodeh } from "../itai-rodeh/vocabulary.ts";
import type { LeLann } from "../lelann/vocabulary.ts";
import type { TokenRing } from "../token-ring/vocabulary.ts";

/** Whether a value is a message of the token ring. */
export const isTokenRingMessage: MessageTest<TokenRing> = messageTest<TokenRing>({
  token: { generation: natural },
  heartbeat: { generation: natural },
} satisfies MessageFields<TokenRing>);

/** Whether a value is a message of Chang and Roberts' algorithm. */
export const isChangRobertsMessage: MessageTest<ChangRoberts> = messageTest<ChangRoberts>({
  id: { id: processName },
  elected: { leader: processName },
} satisfies MessageFields<ChangRoberts>);

/** Whether a value is a message of Le Lann's algorithm. */
export const isLeLannMessage: MessageTest<LeLann> = messageTest<LeLann>({
  id: { id: processName },
} satisfies MessageFields<LeLann>);

const direction = oneOf("forward", "backward");

/** Whether a value is a message of Hirschberg and Sinclair's algorithm. */
export const isHirschbergSinclairMessage: MessageTest<HirschbergSinclair> = messageTest<HirschbergSinclair>({
  from: { value: processName, num: natural, maxnum: natural, direction },
  ok: { value: processName, maxnum: natural, direction },
  no: { value: processName, direction },
  elected: { leader: processName },
} satisfies MessageFields<HirschbergSinclair>);

/** Whether a value is a message of Dolev, Klawe and Rodeh's algorithm. */
export const isDolevKlaweRodehMessage: MessageTest<DolevKlaweRodeh> = messageTest<DolevKlaweRodeh>({
  M1: { value: processName },
  M2: { value: processName },
  elected: { leader: processName },
} satisfies MessageFields<DolevKlaweRodeh>);

/** Whether a value is a message of Itai and Rodeh's algorithm. */
export const isItaiRodehMessage: MessageTest<ItaiRodeh> = messageTest<ItaiRodeh>({
  identity: { identity: natural, round: natural, hops: natural, unique: truth },
  elected: { hops: natural },
} satisfies MessageFields<ItaiRodeh>);
