import type { MessageTest } from "../../../spec/messages.ts";
import { registry } from "../../catalogue/registry.ts";

/** The message tests of built-in algorithms, by name. Real processes can run exactly these algorithms. */
export const messageTests: Readonly<Record<string, MessageTest>> = Object.fromEntries(
  Object.entries(registry).flatMap(([name, { isMessage }]) => (isMessage === null ? [] : [[name, isMessage]])),
);
