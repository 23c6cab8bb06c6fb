import { randomUUID } from "node:crypto";
import { hostname } from "node:os";
import type { Naming } from "./identity.ts";

/** The names of processes in Node. Each function is looked up when it is used, so a test can replace it. */
export const nodeNaming: Naming = {
  findLabel: () => hostname(),
  drawUuid: () => randomUUID(),
};
