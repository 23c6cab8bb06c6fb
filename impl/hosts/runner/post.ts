/** Sends and reads the letters of one runner. Whatever fails here is a lost message, and gives a warning. */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { HostError } from "../error.ts";
import { RefusedMessages, showForeignText } from "../refused-messages.ts";
import { warn } from "../warnings.ts";
import { formatLetter, type Letter, parseLetter } from "./letters.ts";
import type { Settings } from "./options.ts";

export class Post {
  readonly #settings: Settings;
  /** The processes to which the last `send` has failed. An outage gives one warning, and not one for each tick. */
  readonly #unreachable: Set<ProcessId> = new Set();
  /** The remedies for ignored texts that a warning has named. */
  readonly #advised: Set<string> = new Set();
  readonly #refused: RefusedMessages;
  readonly #meetStranger: (letter: Letter) => void;

  /** @param meetStranger - gets each letter from a process of this protocol that is not in the list */
  constructor(settings: Settings, meetStranger: (letter: Letter) => void) {
    this.#settings = settings;
    this.#meetStranger = meetStranger;
    this.#refused = new RefusedMessages({
      self: settings.cluster.self,
      listed: settings.cluster.processes,
      nameOf: String,
      warn: (warning) => warn(settings.onWarning, warning),
    });
  }

  send(letter: Omit<Letter, "protocol" | "from">): void {
    const { protocol, cluster } = this.#settings;
    void this.#transmit(letter.to, formatLetter({ protocol: protocol.name, from: cluster.self, ...letter }));
  }

  /** The letter in a text; `null` if it is none for this process. */
  read(text: unknown): Letter | null {
    const { protocol, cluster } = this.#settings;
    const letter = parseLetter(text);
    if (letter === null) {
      return this.#ignore("what is no text of a runner", "Give receive each text of send, unchanged and as a string.");
    }
    // A network may deliver each text to all processes.
    if (letter.to !== cluster.self) return null;
    if (!cluster.processes.includes(letter.from)) {
      if (letter.protocol === protocol.name) this.#meetStranger(letter);
      const stranger = showForeignText(String(letter.from));
      return this.#ignore(`process ${stranger}, which is not in its list`, "Give all processes the same list.");
    }
    if (letter.protocol !== protocol.name) return this.#refuseProtocol(letter);
    return letter;
  }

  async #transmit(to: ProcessId, text: string): Promise<void> {
    const { send, cluster, onWarning } = this.#settings;
    try {
      await send(to, text);
      this.#unreachable.delete(to);
    } catch (cause) {
      if (this.#unreachable.has(to)) return;
      this.#unreachable.add(to);
      const what = `process ${cluster.self} cannot send to process ${to}: ${String(cause)}`;
      warn(onWarning, new HostError("transport", `${what}\nMessages are lost until send works again.`, { cause }));
    }
  }

  #refuseProtocol({ from, protocol, message }: Letter): null {
    this.#refused.note(from, message, {
      code: "transport",
      reason: `it runs the protocol ${showForeignText(String(protocol))}`,
      remedy: "Run the same protocol in all processes.",
    });
    return null;
  }

  #ignore(what: string, remedy: string): null {
    if (this.#advised.has(remedy)) return null;
    this.#advised.add(remedy);
    const { cluster, onWarning } = this.#settings;
    warn(onWarning, new HostError("transport", `process ${cluster.self} ignores ${what}\n${remedy}`));
    return null;
  }
}
