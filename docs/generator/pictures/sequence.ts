/** Sequence diagrams of our own algorithms, whose messages and timers are known. */
import type { Trace } from "../../../model/checker/index.ts";
import { sequenceDiagram } from "../../../model/output/pages/pictures/sequence.ts";
import { timeoutInWords } from "../../../model/output/pages/pictures/words.ts";

/** Elections in a ring compare the values in these fields, so their diagrams show them: `id 3`. */
const ringFields = ["id", "value", "leader", "identity"] as const;

/** Joins a name and its value in one word, as long as the diagram is drawn. */
const joint = "__";

/**
 * Draws a trace.
 *
 * @param fields - a message is shown with the first of these that is a number in it
 */
export function drawSequence(trace: Trace, title: string, fields: readonly string[] = ringFields): string {
  return sequenceDiagram(addValuesToNames(trace, fields), title, nameTimeout).replaceAll(joint, " ");
}

/** Itai and Rodeh's algorithm draws lots by timers: `identity 2` runs out first if 2 is drawn. */
export function nameTimeout(timer: string): string {
  return timer.startsWith("identity") ? timer.replace("identity", "draws") : timeoutInWords(timer);
}

function addValuesToNames(trace: Trace, fields: readonly string[]): Trace {
  return JSON.parse(JSON.stringify(trace), (key, content: unknown) => {
    if (key !== "message" || typeof content !== "object" || content === null) return content;
    const message = content as Readonly<Record<string, unknown>>;
    const value = fields.map((field) => message[field]).find((one) => typeof one === "number");
    return value === undefined ? message : { ...message, type: `${message["type"]}${joint}${value}` };
  }) as Trace;
}
