/** Compares the answers in two results of `check --json` or `matrix --json`. A faster search must not say less. */

type Verdicts = readonly { readonly claim: string; readonly verdict: string }[];

interface Cell {
  readonly crisis: string;
  readonly verdicts: Verdicts;
  readonly own?: Verdicts;
  readonly answers: { readonly recovery?: { readonly word: string; readonly isWithinBounds: boolean } | null };
}

export type Result =
  | { readonly verdicts: Verdicts }
  | { readonly rows: readonly { readonly cells: readonly Cell[] }[] };

export interface Change {
  readonly question: string;
  readonly before: string;
  readonly after: string;
  /** Whether the new answer says less than the old one, or contradicts it. */
  readonly isWeaker: boolean;
}

/** What a further search can make of an answer that is decided. */
const refinements: Readonly<Record<string, readonly string[]>> = {
  "holds within bounds": ["holds", "violated"],
  "recovers within bounds": ["recovers", "loops", "refused", "stuck"],
  loops: ["refused", "stuck"],
  refused: ["stuck"],
};

export function listChanges(released: Result, today: Result): readonly Change[] {
  const answers = new Map(listAnswers(today));
  return listAnswers(released).flatMap(([question, before]) => {
    const after = answers.get(question) ?? "undecided";
    const isWeaker = before !== "undecided" && !refinements[before]?.includes(after);
    return before === after ? [] : [{ question, before, after, isWeaker }];
  });
}

type Answer = readonly [question: string, answer: string];

function listAnswers(result: Result): readonly Answer[] {
  if ("verdicts" in result) return listVerdicts("", result.verdicts);
  return result.rows.flatMap(({ cells }) => cells).flatMap(listAnswersOfCell);
}

function listAnswersOfCell({ crisis, verdicts, own = [], answers: { recovery } }: Cell): readonly Answer[] {
  const { word = "undecided", isWithinBounds = false } = recovery ?? {};
  return [
    ...listVerdicts(`${crisis}, `, verdicts),
    ...listVerdicts(`${crisis}, its claim `, own),
    [`${crisis}, recovery`, word === "recovers" && isWithinBounds ? "recovers within bounds" : word],
  ];
}

function listVerdicts(where: string, verdicts: Verdicts): readonly Answer[] {
  return verdicts.map(({ claim, verdict }) => [`${where}“${claim}”`, verdict]);
}
