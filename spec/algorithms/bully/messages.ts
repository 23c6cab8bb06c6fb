import { type MessageFields, type MessageTest, messageTest } from "../../messages.ts";
import type { Bully } from "./vocabulary.ts";

/** Whether a value is a message of the Bully algorithm. */
export const isBullyMessage: MessageTest<Bully> = messageTest<Bully>({
  Election: {},
  Answer: {},
  Coordinator: {},
} satisfies MessageFields<Bully>);
