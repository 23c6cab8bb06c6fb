import type { JSX } from "preact";
import { type Answers, answerFromStart, type Wording } from "../play/answers.ts";
import { findIn } from "../play/question.ts";

interface FromStartProps {
  readonly answers: Answers;
  readonly claim: string;
  readonly wording?: Wording;
}

/** The answer for all runs, below one that is only about the current state. */
export function FromStart({ answers, claim, wording = ["violated", "holds"] }: FromStartProps): JSX.Element | null {
  const text = answerFromStart(answers, claim, wording);
  if (text === null) return null;
  const address = findIn(answers.start, claim)?.address;
  return (
    <p class={`from-start ${address === undefined ? "faint" : "answer bad"}`}>
      {text} {address !== undefined && <a href={`#${encodeURI(address)}`}>Play that run</a>}
    </p>
  );
}
