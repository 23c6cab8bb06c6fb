/** Compares the answers in two results of `check --json` or `matrix --json`. A faster search must not say less. */
import type { Scenario } from "../../../model/checker/index.ts";

type Verdicts = readonly { readonly claim: string; readonly verdict: string; readonly bounds?: Scenario["bounds"] }[];

interface Cell {
  readonly crisis: string;
  readonly scenario?: Scenario;
  readonly verdicts: Verdicts;
  readonly own?: Verdicts;
  readonly answers: { readonly recovery?: { readonly word: string; readonly isWithinBounds: boolean } | null };
  readonly requests?: { readonly explored: number; readonly tried: number };
  readonly table?: readonly { readonly column: string; readonly claim?: string; readonly bounds: Scenario["bounds"] }[];
}

export type Result =
  | { readonly verdicts: Verdicts; readonly scenario?: Scenario }
  | { readonly rows: readonly { readonly cells: readonly Cell[] }[] };

export interface Change {
  readonly question: string;
  readonly before: string;
  readonly after: string;
  /** Whether the new answer says less than the old one, or contradicts it. */
  readonly isWeaker: boolean;
}

/** Whether the bound on messages of a scenario has room for its faults. */
export type HasRoom = (scenario: Scenario) => boolean;

/** The checker must not choose such a bound, since the fault is then not really tried. */
const cutShort = "holds within a bound that cuts the faults short";

/** Such a cell has the sign ≤, and names no bound. */
const withoutRequests = "holds without requests";

const boundedWithoutRequests = "holds within bounds and without requests";

/** What a further search can make of an answer that is decided. */
const refinements: Readonly<Record<string, readonly string[]>> = {
  [boundedWithoutRequests]: ["holds within bounds", withoutRequests, "holds", "violated"],
  "holds within bounds": ["holds", "violated"],
  [withoutRequests]: ["holds", "violated"],
  "recovers within bounds": ["recovers", "loops", "refused", "stuck"],
  loops: ["refused", "stuck"],
  refused: ["stuck"],
};

export function listChanges(released: Result, today: Result, hasRoom: HasRoom): readonly Change[] {
  const answers = new Map(listAnswers(today, hasRoom));
  return listAnswers(released, hasRoom).flatMap(([question, before]) => {
    const after = answers.get(question) ?? "undecided";
    const isWeaker = before !== "undecided" && !refinements[before]?.includes(after);
    return before === after ? [] : [{ question, before, after, isWeaker }];
  });
}

type Answer = readonly [question: string, answer: string];

function listAnswers(result: Result, hasRoom: HasRoom): readonly Answer[] {
  if ("verdicts" in result) return listVerdicts("", result, hasRoom);
  return result.rows.flatMap(({ cells }) => cells).flatMap((cell) => listAnswersOfCell(cell, hasRoom));
}

function listAnswersOfCell(cell: Cell, hasRoom: HasRoom): readonly Answer[] {
  const { crisis, answers } = cell;
  const verdicts = markWithoutRequests(cell.verdicts, cell, "leaders");
  const own = markWithoutRequests(cell.own ?? [], cell, "claim");
  const { word = "undecided", isWithinBounds = false } = answers.recovery ?? {};
  return [
    ...listVerdicts(`${crisis}, `, { ...cell, verdicts }, hasRoom),
    ...listVerdicts(`${crisis}, its claim `, { ...cell, verdicts: own }, hasRoom),
    [`${crisis}, recovery`, word === "recovers" && isWithinBounds ? "recovers within bounds" : word],
  ];
}

/** Renames the good verdicts of a row in which no search with a request has ended. */
function markWithoutRequests(verdicts: Verdicts, { requests, table = [] }: Cell, column: string): Verdicts {
  if (requests?.explored !== 0 || requests.tried === 0) return verdicts;
  return verdicts.map((one) => {
    if (one.verdict !== "holds within bounds") return one;
    const shown = table.find((record) => record.column === column && (record.claim ?? one.claim) === one.claim);
    const namesNoBound = shown !== undefined && Object.keys(shown.bounds).length === 0;
    return { ...one, verdict: namesNoBound ? withoutRequests : boundedWithoutRequests };
  });
}

/** A verdict has `bounds` only if the checker has chosen them. */
function listVerdicts(
  where: string,
  { verdicts, scenario }: Pick<Cell, "verdicts" | "scenario">,
  hasRoom: HasRoom,
): readonly Answer[] {
  return verdicts.map(({ claim, verdict, bounds }) => {
    const isBounded = verdict === "holds within bounds" || verdict === boundedWithoutRequests;
    const isChosen = isBounded && bounds?.["inflight"] !== undefined;
    const isCutShort = isChosen && !hasRoom({ ...scenario!, bounds: { ...scenario!.bounds, ...bounds } });
    return [`${where}“${claim}”`, isCutShort ? cutShort : verdict];
  });
}
