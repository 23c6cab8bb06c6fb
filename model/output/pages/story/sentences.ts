/** One event of a story in sentences: what happens to a process, and what it does then. All results are Markdown. */
import type { Effect } from "../../../../spec/effect.ts";
import type { ProcessId } from "../../../../spec/vocabulary.ts";
import type { ProcessSnapshot } from "../../../checker/index.ts";
import { actionInWords } from "../../text/actions.ts";
import { groupInWords } from "../../text/names.ts";
import { headingOf, inWords } from "../../text/values.ts";
import { capitalize, listed } from "../../text/words.ts";
import { processIn, wholeOf } from "../../trace/causes.ts";
import { escapeText, writeCode } from "../markdown.ts";
import { chooseCarried } from "../pictures/fields.ts";
import { isRestart, leads, type StoryEvent } from "./events.ts";
import { chooseFields, type FieldChange, findNewRole } from "./fields.ts";

/** A longer value is left to the picture. */
const mostValueLetters = 36;

type NameMessage = (message: unknown) => string;

/**
 * Returns the function that tells an event of this story.
 *
 * @param about - the code and the texts of the violated claim
 */
export function prepareSentences(events: readonly StoryEvent[], about: string): (event: StoryEvent) => string {
  const listFields = chooseFields(events, about);
  const nameMessage = prepareMessages(events);
  return (event) => {
    const opening = `${capitalize(tellAction(event, nameMessage))}.`;
    const sends = tellSends(event, nameMessage);
    if (event.is?.status === "down") {
      // What a crash has cost shows at the restart, unless the run ends before that.
      const isToldLater = events.some((one) => isRestart(one) && one.since === event.step);
      const loss = isToldLater ? [] : tellLoss("It would restart with", listFields(event));
      return [opening, ...writeSentence("Before the crash, it", sends), ...loss].join(" ");
    }
    const fields = listFields(event);
    const loss = isRestart(event) ? tellLoss("It now has", fields) : [];
    const deeds = [...tellRole(event), ...(isRestart(event) ? [] : tellFields(fields)), ...tellLead(event), ...sends];
    return [opening, ...loss, ...writeSentence("It", deeds)].join(" ");
  };
}

/** The words for the epoch of a leader, after a space; empty if it has none. */
export function tellEpoch({ leadership: { epoch } }: ProcessSnapshot): string {
  return epoch === undefined ? "" : ` in epoch ${epoch}`;
}

/** A message has the fields that are filled somewhere in the story, if they are few. */
function prepareMessages(events: readonly StoryEvent[]): NameMessage {
  const arriving = events
    .map(({ action }) => wholeOf(action))
    .flatMap((one) => ("message" in one ? [one.message] : []));
  const sent = events.flatMap(listSends).map(({ message }) => message);
  const listCarried = chooseCarried([...arriving, ...sent], []);
  return (message) => {
    const carried = listCarried(message).join(", ");
    const isShown = carried !== "" && carried.length <= mostValueLetters;
    return writeCode(isShown ? `${headingOf(message)} {${carried}}` : headingOf(message));
  };
}

function tellAction({ action, names, isCopy }: StoryEvent, nameMessage: NameMessage): string {
  const name = (process: ProcessId): string => escapeText(names.whole(process));
  if (action.type === "timeout") return `the timer ${writeCode(action.timer)} of ${name(action.process)} fires`;
  if (action.type === "request")
    return `${name(action.process)} gets the request ${writeCode(inWords(action.request))}`;
  if (!("message" in action)) return escapeText(actionInWords(action, names));
  const letter = `${nameMessage(action.message)} from ${action.from === action.process ? "itself" : name(action.from)}`;
  if (action.type === "drop") return `${letter} never reaches ${name(action.process)}`;
  const copy = action.type === "duplicate" ? ", and the network keeps a copy" : "";
  return `${name(action.process)} receives ${letter}${isCopy ? " again, as a duplicate" : ""}${copy}`;
}

function tellRole(event: StoryEvent): readonly string[] {
  const role = findNewRole(event);
  return role === undefined ? [] : [`becomes ${writeCode(inWords(role))}`];
}

function tellLead({ before, is }: StoryEvent): readonly string[] {
  if (is === undefined || leads(processIn(before, is.process)) === leads(is)) return [];
  return [leads(is) ? `takes the lead${tellEpoch(is)}` : "stops leading"];
}

function tellFields(fields: readonly FieldChange[]): readonly string[] {
  const set = fields
    .filter(({ after }) => isShort(after))
    .map((one) => `${nameField(one)} to ${writeValue(one.after)}`);
  const changed = fields.filter(({ after }) => !isShort(after)).map(nameField);
  return [
    ...(set.length === 0 ? [] : [`sets ${listed(set)}`]),
    ...(changed.length === 0 ? [] : [`changes ${listed(changed)}`]),
  ];
}

/** A sentence on the difference between a process before its crash and after its restart. */
function tellLoss(beginning: string, fields: readonly FieldChange[]): readonly string[] {
  const values = fields.map((field) => {
    const { before, after } = field;
    if (!isShort(before) || !isShort(after)) return `another value in ${nameField(field)}`;
    return `${writeValue(after)} instead of ${writeValue(before)} in ${nameField(field)}`;
  });
  return values.length === 0 ? [] : [`${beginning} ${listed(values)}.`];
}

function tellSends(event: StoryEvent, nameMessage: NameMessage): readonly string[] {
  const receivers = new Map<string, Set<ProcessId>>();
  for (const { to, message } of listSends(event)) {
    const name = nameMessage(message);
    receivers.set(name, (receivers.get(name) ?? new Set<ProcessId>()).add(to));
  }
  const sender = "from" in event.action ? event.action.from : undefined;
  return [...receivers].map(([message, to]) => {
    if (to.size === 1 && sender !== undefined && to.has(sender)) return `answers with ${message}`;
    return `sends ${message} to ${escapeText(groupInWords([...to], event.names))}`;
  });
}

function listSends({ action, effects }: StoryEvent): readonly { readonly to: ProcessId; readonly message: unknown }[] {
  const sends = (effects as readonly Effect[]).filter((effect) => effect.type === "send");
  return action.type === "tornStep" ? sends.slice(0, action.sent) : sends;
}

function nameField({ name }: FieldChange): string {
  return name === "" ? "its state" : writeCode(name) || "a field";
}

function isShort(value: unknown): boolean {
  return value !== undefined && inWords(value).length <= mostValueLetters;
}

function writeValue(value: unknown): string {
  return writeCode(inWords(value));
}

/** A sentence, if there are any clauses. These may have an “and” of their own, so a comma stands before the last. */
function writeSentence(subject: string, clauses: readonly string[]): readonly string[] {
  if (clauses.length < 2) return clauses.map((clause) => `${subject} ${clause}.`);
  return [`${subject} ${clauses.slice(0, -1).join(", ")}, and ${clauses.at(-1)}.`];
}
