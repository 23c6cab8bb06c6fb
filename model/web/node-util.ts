/** Replaces `node:util` on the page: the one function of it that texts and diagrams use. */
import { canonical } from "../checker/util/canonical-json.ts";

/** Whether two plain values are equal. */
export function isDeepStrictEqual(one: unknown, other: unknown): boolean {
  return one === other || (one !== undefined && other !== undefined && canonical(one) === canonical(other));
}
