/** Compares the answers in two results of `check --json` or `matrix --json`. A faster search must not say less. */

type Verdicts = readonly { readonly claim: string; readonly verdict: string }[];

interface Cell {
  readonly crisis: string;
  readonly scenario?: { readonly lateTicks?: number; readonly extraTicks: number };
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
  return listAnswers(released, listLongerFaults(released, today)).flatMap(([question, before]) => {
    const after = answers.get(question) ?? "undecided";
    const isWeaker = before !== "undecided" && !refinements[before]?.includes(after);
    return before === after ? [] : [{ question, before, after, isWeaker }];
  });
}

/** The crises that have more ticks today. Their answers are about other questions. */
function listLongerFaults(released: Result, today: Result): readonly string[] {
  const countTicks = ({ scenario }: Cell): number => (scenario?.lateTicks ?? 0) + (scenario?.extraTicks ?? 0);
  const before = new Map(listCells(released).map((cell) => [cell.crisis, countTicks(cell)]));
  return listCells(today)
    .filter((cell) => countTicks(cell) > before.get(cell.crisis)!)
    .map(({ crisis }) => crisis);
}

function listCells(result: Result): readonly Cell[] {
  return "rows" in result ? result.rows.flatMap(({ cells }) => cells) : [];
}

type Answer = readonly [question: string, answer: string];

/** @param longer - the crises of which only the failures count, since a longer fault must still have them */
function listAnswers(result: Result, longer: readonly string[] = []): readonly Answer[] {
  if ("verdicts" in result) return listVerdicts("", result.verdicts);
  return listCells(result).flatMap((cell) =>
    listAnswersOfCell(cell).filter(([, answer]) => !longer.includes(cell.crisis) || !/^(holds|recovers)/.test(answer)),
  );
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
