/** Asks a program one question at a time, and starts it again after a panic. */
import { ProgramError } from "../checker/semantics/foreign.ts";
import { type Answer, readAnswer } from "./answer.ts";
import { Child, type Launch } from "./child.ts";

/** A question, in canonical texts. With neither `durable` nor `state`, the process boots with an empty disk. */
export interface Question {
  readonly cluster: string;
  readonly durable?: string | undefined;
  readonly state?: string | undefined;
  readonly events: readonly string[];
}

/** The version of the questions and answers. */
const version = 1;

/** A program that starts with its first question. */
export class Program {
  readonly #launch: Launch;
  #child: Child | null = null;
  #id = 0;
  #hasAnswered = false;

  constructor(launch: Launch) {
    this.#launch = launch;
  }

  /**
   * A program that fails twice at one question has panicked there, unless it has never answered at all.
   *
   * @throws ProgramError
   */
  async ask(question: Question): Promise<Answer> {
    try {
      const answer = await this.#exchange(question);
      if (answer !== null) return answer;
      const first = this.#child!;
      const { words, isFailure } = first.end!;
      if (isFailure && this.#hasAnswered) {
        await this.stop();
        const isAgain = (await this.#exchange(question)) === null && this.#child!.end!.isFailure;
        const lines = (await this.stop()).map((line) => `\n${line}`).join("");
        if (isAgain) return { panic: `it ended with ${words}${lines}` };
        this.#child = first;
      }
      throw new ProgramError(
        "program-ended",
        `ended with ${words} before it answered\nIt must answer one line after another until its input ends.`,
      );
    } catch (error) {
      if (error instanceof ProgramError) error.message += `\nquestion  ${shorten(this.#format(question))}`;
      throw error;
    }
  }

  /** Ends the program. Returns its last lines of standard error, with a heading. */
  async stop(): Promise<readonly string[]> {
    const child = this.#child;
    this.#child = null;
    await child?.stop();
    const lines = (child?.errors ?? "").split(/\r?\n/).filter((line) => line.trim() !== "");
    // Go and Java name the cause above the stack, Python below it.
    const cause = lines.slice(0, -15).findLast((line) => /^(panic|fatal error|Exception in|thread ')/.test(line));
    const last = [...(cause === undefined ? [] : [cause, "…"]), ...lines.slice(-15)];
    return last.length === 0
      ? []
      : ["standard error", ...last.map((line) => `  ${shorten(line.replaceAll("\t", "  "))}`)];
  }

  async #exchange(question: Question): Promise<Answer | null> {
    const id = ++this.#id;
    const isBoot = question.state === undefined && question.events.length === 0;
    try {
      this.#child ??= new Child(this.#launch);
    } catch (error) {
      throw new ProgramError("program-start", `cannot be started: ${(error as Error).message}\nCheck its path.`);
    }
    const answer = await this.#child.exchange(this.#format(question), (line) => readAnswer(line, id, isBoot));
    this.#hasAnswered ||= answer !== null;
    return answer;
  }

  /** Only ASCII, so that the program's locale does not matter. */
  #format({ cluster, durable, state, events }: Question): string {
    const from = state !== undefined ? `"state":${state},` : durable !== undefined ? `"durable":${durable},` : "";
    const line = `{"version":${version},"id":${this.#id},"cluster":${cluster},${from}"events":[${events.join(",")}]}`;
    return line.replaceAll(/[\u007f-\uffff]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
  }
}

/** A text for one line of a message. */
export function shorten(text: string): string {
  return text.length <= 500 ? text : `${text.slice(0, 250)} … ${text.slice(-250)}`;
}
