/** Elections in a ring compare the values that messages carry, so their diagrams show them: `id 3`. */
import type { Trace } from "../../../model/checker/index.ts";

/** The fields of messages that hold such a value. */
const fields = ["id", "value", "leader", "identity"] as const;

/** Joins a name and its value in one word, as long as the diagram is drawn. */
const joint = "__";

/** The same trace, with the values in the names of its messages. */
export function withValuesInNames(trace: Trace): Trace {
  return JSON.parse(JSON.stringify(trace), (key, content: unknown) => {
    if (key !== "message" || typeof content !== "object" || content === null) return content;
    const message = content as Readonly<Record<string, unknown>>;
    const value = fields.map((field) => message[field]).find((one) => typeof one === "number");
    return value === undefined ? message : { ...message, type: `${message["type"]}${joint}${value}` };
  }) as Trace;
}

/** The finished drawing, in which names and values are words of their own. */
export function withSeparateValues(drawing: string): string {
  return drawing.replaceAll(joint, " ");
}
