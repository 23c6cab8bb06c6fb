/** Shows the verdicts that are known while further searches run. These can still change any of them. */
import type { Verdict } from "../../checker/index.ts";
import { columns, padded, wrapped } from "../../output/text/layout.ts";
import { counted } from "../../output/text/words.ts";
import type { Terminal } from "../process/terminal.ts";
import { tally } from "./result.ts";
import { nameOf } from "./verdicts.ts";

/** The milliseconds for which verdicts must stand before a log gets them. Most checks have ended by then. */
const patience = 700;

/** A terminal shows them above the progress line until the report replaces both. A log gets a sentence. */
export class ProvisionalVerdicts {
  readonly #terminal: Pick<Terminal, "log" | "width">;
  /** A later run with more processes may violate what holds so far. */
  readonly #label: string;
  #verdicts: readonly Verdict[] = [];
  #tally = "";
  #due = Number.POSITIVE_INFINITY;

  constructor(terminal: Pick<Terminal, "log" | "width">, nodes: number) {
    this.#terminal = terminal;
    this.#label = `Provisional, for ${counted(nodes, "process", "processes")}`;
  }

  /** Takes the verdicts so far; a claim may have none yet. */
  note(verdicts: readonly Verdict[]): void {
    const decided = verdicts.filter(({ kind, verdict }) => kind !== "sometimes" && verdict !== "undecided");
    // A later search may still reach the witness.
    this.#verdicts = decided.filter(({ notTested }) => notTested === undefined || !("witness" in notTested));
  }

  /** The lines above the progress line. */
  listLines(): readonly string[] {
    if (this.#verdicts.length === 0) return [];
    const width = Math.max(...this.#verdicts.map((one) => columns(nameOf(one)))) + 1;
    const lines = this.#verdicts.map(
      (one) => `  ${padded(`${nameOf(one)}:`, width)} ${one.notTested === undefined ? one.verdict : "not tested"}`,
    );
    return [`${this.#label}, while further searches run:`, ...lines];
  }

  /**
   * Writes the sentence for a log if it is due.
   *
   * @param now - the time, in milliseconds
   */
  log(now: number): void {
    const { log, width } = this.#terminal;
    if (log === undefined) return;
    const text = tally(this.#verdicts);
    if (text !== this.#tally) this.#due = now + patience;
    this.#tally = text;
    if (now < this.#due || text === "") return;
    this.#due = Number.POSITIVE_INFINITY;
    log(wrapped(`${this.#label}: ${text}. Still searching.`, width).join("\n"));
  }
}
