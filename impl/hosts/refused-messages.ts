/**
 * The warning that a host refuses the messages of a process in its list. To the algorithm such a message is lost, so
 * without the warning a user would only see that the leader keeps changing.
 */
import type { ProcessId } from "../../spec/vocabulary.ts";
import { HostError } from "./error.ts";

/** Why a host refuses a message. */
export interface Objection {
  readonly code: string;
  readonly reason: string;
  readonly remedy: string;
}

/** The process that refuses. */
export interface Receiver {
  readonly self: ProcessId;
  /** The processes in its options, itself included. */
  readonly listed: readonly ProcessId[];
  nameOf(process: ProcessId): string;
  warn(warning: HostError): void;
}

export class RefusedMessages {
  readonly #receiver: Receiver;
  #hasWarned = false;

  constructor(receiver: Receiver) {
    this.#receiver = receiver;
  }

  /**
   * Warns of the first refused message of a listed process. A stranger must not use up that warning.
   *
   * @param message - any value from the network
   */
  note(from: ProcessId, message: unknown, { code, reason, remedy }: Objection): void {
    const { self, listed, nameOf, warn } = this.#receiver;
    if (this.#hasWarned || !listed.includes(from)) return;
    this.#hasWarned = true;
    const { type } = Object(message);
    const example = typeof type === "string" ? `, such as one of type ${showForeignText(type)}` : "";
    const what = `process ${nameOf(self)} refuses messages of process ${nameOf(from)}${example}`;
    warn(new HostError(code, `${what}: ${reason}\n${remedy}`));
  }
}

const mostCharacters = 60;

/**
 * A text from the network, for a warning. Anything but a short word is cut, quoted and escaped, so that it can neither
 * add a line to a log nor control a terminal.
 */
export function showForeignText(text: string): string {
  const shown = text.slice(0, mostCharacters);
  if (shown === text && /^[\w.-]+$/.test(text)) return text;
  const quoted = JSON.stringify(shown).replace(/[^ -~]/g, escapeCharacter);
  return shown === text ? quoted : `${quoted}...`;
}

function escapeCharacter(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}
