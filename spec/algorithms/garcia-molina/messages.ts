import { type MessageFields, type MessageTest, messageTest, oneOf } from "../../messages.ts";
import type { GarciaMolina } from "./vocabulary.ts";

/** Whether a value is a message of Garcia-Molina's algorithm. */
export const isGarciaMolinaMessage: MessageTest<GarciaMolina> = messageTest<GarciaMolina>({
  AreYouThere: {},
  Halt: {},
  NewCoordinator: {},
  Ready: {},
  Answer: { call: oneOf("AreYouThere", "Halt", "NewCoordinator", "Ready") },
  AreYouNormal: {},
  NotNormal: {},
} satisfies MessageFields<GarciaMolina>);
