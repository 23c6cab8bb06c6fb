/** Writes statements as claims: under any names, and with shared or copied parts. */
import { type Claim, isLiveness, type StateClaim } from "../../../../spec/claim.ts";
import { everythingBut } from "../../../../spec/crisis.ts";
import { fair } from "../../../../spec/fairness.ts";
import type { View } from "../../../../spec/world.ts";
import { isAboutSteps } from "../../state-space/claims.ts";
import {
  type AnyWorld,
  isTrueIn,
  isTrueOfStep,
  listMarks,
  type Modal,
  type Predicate,
  type Statement,
  variables,
} from "./statements.ts";

/**
 * What claims have in common.
 *
 * - `copied`: nothing. Each claim has its own functions, history variable and witness.
 * - `shared`: equal predicates, history variables and witnesses are one object.
 * - `spread`: the same, but each claim has a shallow copy of the witness, under the same name.
 * - `method`: all claims have one function, which finds its predicate through `this`.
 */
export const sharings = ["copied", "shared", "spread", "method"] as const;

export type Sharing = (typeof sharings)[number];

/** The statements of a case. */
export interface Statements {
  readonly predicates: readonly [Predicate, Predicate];
  readonly statements: readonly Statement[];
  /** The history variable of the witness, which says that the second predicate is sometimes true. */
  readonly witnessHistory: Statement["history"];
}

/** The key of all copies of the witness. */
export const witnessKey = "the witness";

/** The claims in the order of their statements. Their `words` are a key that no name or copy changes. */
export function writeClaims(given: Statements, sharing: Sharing, names: readonly string[] = []): readonly Claim[] {
  const { predicates, statements, witnessHistory } = given;
  const shared = predicates.map(writeFunctions);
  const predicateByKey = new Map<string, Predicate>();
  const methods = writeMethods(predicateByKey);

  const write = (statement: Statement, name: string, key: string): Claim => {
    const { kind, predicate, history, fairness } = statement;
    const own = predicates[predicate];
    const other = predicates[1 - predicate]!;
    predicateByKey.set(key, own);
    const functions = sharing === "copied" ? writeFunctions(own) : sharing === "method" ? methods : shared[predicate]!;
    const condition = sharing === "copied" ? writeFunctions(other) : shared[1 - predicate]!;
    const variable = history === null ? null : variables[history];
    const copy = variable && { ...variable, name: `${variable.name} of ${name}` };
    const claim = {
      ...{ kind, name, words: key, formula: key },
      under: key === witnessKey ? [] : everythingBut(),
      holds: isAboutSteps(statement) ? functions.ofStep : functions.ofState,
      ...(kind === "leadsTo" && { calls: condition.ofState }),
      ...(variable && { history: sharing === "copied" ? copy : variable }),
      ...listMarks(statement, kind === "leadsTo" ? [own, other] : [own]),
    } as unknown as Claim;
    return isLiveness(claim) ? { ...claim, fairness } : claim;
  };

  const seen = { kind: "sometimes", predicate: 1, history: witnessHistory, fairness: fair } as const;
  const writeWitness = (name: string): StateClaim =>
    write({ ...seen, hasWitness: false, isMarked: true }, name, witnessKey) as StateClaim;
  const witness = writeWitness("seen");
  return statements.map((statement, i) => {
    const key = `claim ${i}`;
    const claim = write(statement, names[i] ?? key, key);
    if (!statement.hasWitness) return claim;
    if (sharing === "copied") return { ...claim, witness: writeWitness(`seen by ${key}`) };
    return { ...claim, witness: sharing === "spread" ? { ...witness } : witness };
  });
}

interface Functions {
  ofState(world: AnyWorld): boolean;
  ofStep(before: View<Modal>, after: View<Modal>, world: AnyWorld): boolean;
}

function writeFunctions(predicate: Predicate): Functions {
  return {
    ofState: (world) => isTrueIn(predicate, world),
    ofStep: (before, after, world) => isTrueOfStep(predicate, before, after, world),
  };
}

function writeMethods(predicateByKey: ReadonlyMap<string, Predicate>): Functions {
  return {
    ofState(this: Claim, world) {
      return isTrueIn(predicateByKey.get(this.words)!, world);
    },
    ofStep(this: Claim, before, after, world) {
      return isTrueOfStep(predicateByKey.get(this.words)!, before, after, world);
    },
  };
}
