/** Compares the values of a protocol as the checker does. */
import { canonical } from "../util/canonical-json.ts";

type Fields = Readonly<Record<string, unknown>>;

/** Whether two values have the same canonical text. A reducer shares most parts between states, so few are read. */
export function isSameValue(one: unknown, other: unknown): boolean {
  if (one === other) return true;
  if (typeof one !== "object" || typeof other !== "object" || one === null || other === null) return false;
  if (Array.isArray(one))
    return Array.isArray(other) && one.length === other.length && one.every((item, i) => isSameValue(item, other[i]));
  if (one.constructor !== Object || other.constructor !== Object) return canonical(one) === canonical(other);
  for (const key in one) if (!isSameValue((one as Fields)[key], (other as Fields)[key])) return false;
  for (const key in other) if (!(key in one) && (other as Fields)[key] !== undefined) return false;
  return true;
}
