/** The properties of logs in figure 3 of Raft's paper, for any protocol. The caller adds witnesses and marks. */
import { always, everyStep, type StateClaim, type StepClaim, sometimes } from "../../claim.ts";
import { type Crisis, everythingBut } from "../../crisis.ts";
import type { Vocabulary } from "../../vocabulary.ts";
import { leads, type World } from "../../world.ts";
import type { Commits, Committed } from "./commits.ts";
import { areAlike, findTerm, hasEntry, lastInCommon, lastIndexOf, type ReadReplica, type Replica } from "./replica.ts";

/** If a disk is wiped or loses its last write, the claims about the log do not hold: see the matrix. */
export function whileDisksKeep(): readonly Crisis[] {
  return everythingBut("amnesia", "lost write");
}

/** Leader Append-Only: a leader never overwrites or deletes entries in its log; it only appends new ones. */
export function leadersOnlyAppend<V extends Vocabulary>(read: ReadReplica<V>): StepClaim<V> {
  return everyStep<V>(
    "leaders only append",
    (before, after) => {
      if (!leads(before) || !leads(after)) return true;
      const was = read(before);
      const is = read(after);
      return was === undefined || was.term !== is?.term || areAlike(was, is, lastIndexOf(was));
    },
    {
      words: "A leader never removes or overwrites an entry of its log, except by moving it into its snapshot.",
      formula: "□[step] ∀p: leader(p) = p = leader′(p) ∧ term(p) = term′(p) ⇒ log(p) ⊑ log′(p)",
      under: everythingBut(),
      source: "Ongaro and Ousterhout 2014, figure 3, Leader Append-Only",
    },
  );
}

/** Shows that a leader appends anything. */
export function aLeaderHasAppended<V extends Vocabulary>(read: ReadReplica<V>): StateClaim<V> {
  return sometimes<V>(
    "a leader has appended",
    (world) => listLeaders(world, read).some((leader) => findTerm(leader, lastIndexOf(leader)) === leader.term),
    {
      words: "A leader's log ends with an entry of its own term.",
      formula: "EF ∃p: leader(p) = p ∧ lastTerm(p) = term(p)",
    },
  );
}

/** Log Matching: if two logs have an entry with the same index and term, they are equal up to this entry. */
export function logsMatch<V extends Vocabulary>(read: ReadReplica<V>): StateClaim<V> {
  return always<V>(
    "logs match",
    (world) => listPairs(world, read).every(([one, other]) => areAlike(one, other, lastInCommon(one, other))),
    {
      words: "If two logs have an entry with the same position and the same term, they are equal up to that entry.",
      formula: "□ ∀p, q, i: term(log(p)[i]) = term(log(q)[i]) ⇒ ∀j ≤ i: log(p)[j] = log(q)[j]",
      under: whileDisksKeep(),
      source: "Ongaro and Ousterhout 2014, figure 3, Log Matching",
    },
  );
}

/** Leader Completeness: an entry that is committed in a term is in the logs of the leaders of all later terms. */
export function leadersHaveCommits<V extends Vocabulary>(read: ReadReplica<V>, commits: Commits<V>): StateClaim<V> {
  return always<V, readonly Committed[]>(
    "leaders have what is committed",
    ({ processes, history }) =>
      listLeaders({ processes }, read).every((leader) =>
        history.every(({ index, entry, by }) => by >= leader.term || hasEntry(leader, index, entry)),
      ),
    {
      words: "An entry that was committed in a term is in the log of every leader of a later term.",
      formula: "□ ∀p, i, e, t: committed(i, e, t) ∧ leader(p) = p ∧ term(p) > t ⇒ log(p)[i] = e",
      under: whileDisksKeep(),
      history: commits,
      source: "Ongaro and Ousterhout 2014, figure 3, Leader Completeness",
      mayForget: true,
    },
  );
}

/**
 * State Machine Safety: two processes never apply different entries at the same index.
 *
 * @param fitsSnapshot - whether the snapshot of a process fits the committed entries
 */
export function stateMachinesAgree<V extends Vocabulary>(
  read: ReadReplica<V>,
  commits: Commits<V>,
  fitsSnapshot: (history: readonly Committed[], index: number, term: number) => boolean,
): StateClaim<V> {
  return always<V, readonly Committed[]>(
    "state machines agree",
    ({ processes, history }) =>
      new Set(history.map(({ index }) => index)).size === history.length &&
      processes.every((view) => {
        const snapshot = read(view)?.snapshot;
        return !snapshot || snapshot.index === 0 || fitsSnapshot(history, snapshot.index, snapshot.term);
      }),
    {
      words: "No two processes ever commit different entries at the same position, including entries in snapshots.",
      formula: "□ ∀i, d, e: committed(i, d) ∧ committed(i, e) ⇒ d = e",
      under: whileDisksKeep(),
      history: commits,
      source: "Ongaro and Ousterhout 2014, figure 3, State Machine Safety",
      mayForget: true,
    },
  );
}

/** The replicas of the processes that believe that they lead. */
export function listLeaders<V extends Vocabulary>(
  { processes }: Pick<World<V>, "processes">,
  read: ReadReplica<V>,
): readonly Replica[] {
  return processes
    .filter(leads)
    .map(read)
    .filter((replica) => replica !== undefined);
}

/** Each pair of replicas, once. */
export function listPairs<V extends Vocabulary>(
  { processes }: World<V>,
  read: ReadReplica<V>,
): readonly (readonly [Replica, Replica])[] {
  const replicas = processes.map(read).filter((replica) => replica !== undefined);
  return replicas.flatMap((one, i) => replicas.slice(i + 1).map((other) => [one, other] as const));
}
