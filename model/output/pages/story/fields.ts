/** The changed fields that a story names. The picture beside it has all of them. */
import { findTag, isEqual } from "../../../../spec/values.ts";
import { findRole } from "../pictures/roles.ts";
import { isRestart, leads, type StoryEvent } from "./events.ts";

/** A field of a state that a step has changed. */
export interface FieldChange {
  /** Its path, such as `log.term`; empty if the state has no fields. */
  readonly name: string;
  /** `undefined` if the field is new. */
  readonly before: unknown;
  readonly after: unknown;
}

/** A sentence with more fields is a list. */
const mostFields = 3;

/**
 * Returns the function that chooses the fields of an event. A field *matters* if the claim names it, or if a restart in
 * this run changes it. These come first, and no others are named where a process takes the lead.
 *
 * @param about - the code and the texts of the claim
 */
export function chooseFields(
  events: readonly StoryEvent[],
  about: string,
): (event: StoryEvent) => readonly FieldChange[] {
  const words = new Set(about.match(/[\p{L}\p{N}_$]+/gu));
  const forgotten = new Set(
    events
      .filter(isRestart)
      .flatMap(listChanges)
      .map(({ name }) => name),
  );
  const matters = ({ name }: FieldChange): boolean =>
    forgotten.has(name) || name.split(".").some((part) => words.has(part));
  return (event) => {
    const all = listChanges(event);
    const takesLead = event.was !== undefined && !leads(event.was) && leads(event.is!);
    const others = takesLead ? [] : all.filter((change) => !matters(change));
    return [...all.filter(matters), ...others].slice(0, mostFields);
  };
}

/** The role that a process has taken in a step, if it is a new one. */
export function findNewRole({ was, is }: StoryEvent): string | undefined {
  const role = findRole(is?.state);
  return role === findRole(was?.state) ? undefined : role;
}

/** A new role has a sentence of its own, and explains why fields come and go. */
function listChanges(event: StoryEvent): readonly FieldChange[] {
  const { was, is } = event;
  if (was?.state === undefined || is?.state === undefined) return [];
  const all = compare(was.state, is.state, []);
  const role = findNewRole(event);
  if (role === undefined) return all;
  const ofRole = all.find(({ before, after }) => after === role && before === findRole(was.state));
  return all.filter((change) => change !== ofRole && change.before !== undefined && change.after !== undefined);
}

function compare(before: unknown, after: unknown, path: readonly string[]): readonly FieldChange[] {
  if (isEqual(before, after)) return [];
  if (!hasFields(before) || !hasFields(after)) return [{ name: path.join("."), before, after }];
  return Object.keys({ ...after, ...before }).flatMap((name) => compare(before[name], after[name], [...path, name]));
}

function hasFields(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value) && findTag(value) === null;
}
