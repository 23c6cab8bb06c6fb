/** The words and signs of all verdicts: in the terminal, the manual, the generated pages and the explorer. */

/** Fourteen words and four signs, each with its one meaning. */
export const vocabulary = {
  holds: "true in every state or run that the checker can reach",
  violated: "false: the checker has a counterexample",
  one: "two processes never lead at once",
  fenced:
    "two may lead, but writes are safe if each leader writes its epoch to your data before its first read, and your data refuses every write of a lower epoch",
  two: "two can lead, and epochs do not protect your data",
  recovers: "after the last fault one leader stays; if the algorithm has epochs, your data accepts that leader's epoch",
  "can recover":
    "a way to one leader exists from every state within the bounds, but it is not shown that every run takes it",
  "may loop": "a suspected livelock: a long run never kept one leader, or never met your claim, but it may end later",
  loops: "elections can go on forever without a lasting leader",
  stuck: "it can reach a state after which there is never exactly one leader again",
  refused: "a leader can stay whose epoch is below that of an earlier one, so your data refuses it permanently",
  proved: "for any number of processes and epochs; the link from the proof to the code is tested",
  undecided: "too little was explored to say",
  "not tested": "it says nothing here, for example because nobody ever leads",
  "✓": "holds",
  "✗": "violated",
  "≤": "within bounds, such as on epochs or messages in flight; beyond them it may be worse",
  "( )": "outside the fault model, so not promised: further faults of this kind may break a good result",
} as const;

/** The same in a few words, below a table that must fit a screen. Words that explain themselves are left out. */
export const glosses: Readonly<Partial<Record<string, string>>> = {
  one: "never two leaders",
  fenced: "two may lead, but epochs can protect your data",
  two: "epochs do not protect your data from two leaders",
  recovers: "one leader stays after the fault",
  "can recover": "a way to one leader was found from each state",
  "may loop": "a suspected livelock, or a long run that never met your claim",
  loops: "a run can lack a lasting leader forever",
  stuck: "no way back to one leader",
  refused: "a leader with an old epoch can stay",
  "≤": "within the bounds",
  "( )": "not promised",
} satisfies Partial<Record<keyof typeof vocabulary, string>>;

/** A verdict in brackets, unless it is promised. */
export function bracket(verdict: string, isPromised: boolean): string {
  return isPromised ? verdict : `(${verdict})`;
}

/** The words and signs that occur in these verdicts, with their meanings. */
export function explainWords(verdicts: readonly string[]): readonly (readonly [word: string, meaning: string])[] {
  const text = verdicts.join(" ");
  return Object.entries(vocabulary).filter(([word]) => text.includes(word === "( )" ? "(" : word));
}
