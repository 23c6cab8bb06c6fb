/** Parts of `matrix` up to version 0.6.0 keep the searches of other scenarios beside the verdicts. Today each verdict has its own. */
import type { RecoveryEvidence } from "../../../catalogue/recoveries.ts";
import { addEvidence, asDecided } from "../../../checker/decide/index.ts";
import type { Decision, Exploration, Trial, Verdict } from "../../../checker/index.ts";
import type { RowAnswer } from "./matrix-task.ts";

/** The results for a row, as those parts have them. */
export interface EarlierAnswer extends Omit<RowAnswer, "safety" | "recovery" | "own"> {
  readonly safety?: { readonly exploration: Exploration; readonly onFifo: Exploration | null };
  readonly recovery?: Omit<RecoveryEvidence, "entry" | "exploration"> & { readonly exploration: Exploration };
  readonly own?: Exploration & { readonly trial?: Trial };
  readonly trial?: Pick<Trial, "refutations"> & { readonly isUnearned: boolean; readonly runs: readonly Exploration[] };
}

export function restoreEvidence({ safety, recovery, own, trial, ...rest }: EarlierAnswer): RowAnswer {
  const { isUnearned = false, refutations = [], runs = [] } = trial ?? {};
  return {
    ...rest,
    ...(safety && { safety: { ...safety, exploration: merge(safety.exploration, refutations, isUnearned) } }),
    ...(recovery && { recovery: { ...recovery, exploration: asDecided(recovery.exploration) } }),
    ...(own && { own: restoreOwn(own) }),
    ...(isUnearned && { isUnearned }),
    ...(runs.length > 0 && { stepping: runs.map(asDecided) }),
  };
}

/** A verdict of a further search takes the place of the first one, which it has refuted or confirmed without bounds. */
function merge(first: Exploration, further: readonly Exploration[], isUnearned: boolean): Decision {
  const others = further.flatMap((search) => asDecided(search).verdicts);
  const verdicts = first.verdicts.map((own) => {
    const found = [...others, addEvidence(own, first)].filter(({ claim }) => claim === own.claim);
    const best = found.find(({ verdict }) => verdict === "violated") ?? found[0]!;
    const isOpen = isUnearned && best.verdict === "holds within bounds";
    return isOpen ? addEvidence({ ...own, verdict: "undecided" }, first) : best;
  });
  return { ...first, verdicts };
}

/** These verdicts are final already. */
function restoreOwn({ trial, ...first }: NonNullable<EarlierAnswer["own"]>): Decision {
  const further = [...(trial?.refutations ?? []), trial?.recorded, trial?.inAllEpochs, trial?.raised];
  const findSearch = ({ claim, bounds }: Verdict): Exploration =>
    further.find((search) => search?.verdicts.some((one) => one.claim === claim)) ?? {
      ...first,
      scenario: { ...first.scenario, bounds: { ...first.scenario.bounds, ...bounds } },
    };
  return { ...first, verdicts: first.verdicts.map((verdict) => addEvidence(verdict, findSearch(verdict))) };
}
