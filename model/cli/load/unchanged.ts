/** What the package knows about an algorithm, such as its proofs and its page, is only about that very model. */
import { registry } from "../../catalogue/registry.ts";
import type { Subject } from "./subject.ts";

/** Whether the subject is an algorithm of the package, with its own protocol and claims. */
export function isUnchanged({ isBuiltIn, name, model }: Subject): boolean {
  return isBuiltIn && registry[name]?.model === model;
}
