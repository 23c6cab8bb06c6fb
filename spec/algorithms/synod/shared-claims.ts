/**
 * Claims about a synod. They also apply if it is one of many: each claim gets a function that finds
 * the instance in a state.
 */
import { always, everyStep, type StateClaim, type StepClaim, sometimes } from "../../claim.ts";
import { type Crisis, everythingBut, leaderCrash } from "../../crisis.ts";
import type { History } from "../../history.ts";
import { titled } from "../../titles.ts";
import type { View, World } from "../../world.ts";
import { ownerOf } from "./vocabulary.ts";
import {
  chosenIn,
  type Instance,
  isChosen,
  obeysTheRule,
  proposalsIn,
  type Vote,
  votesIn,
  type WithSynod,
} from "./votes.ts";

/** The premise of Paxos: promises and accepted proposals are not forgotten. */
const whereDisksAreKept: readonly Crisis[] = everythingBut("amnesia", "lost write");

/** Finds an instance of the synod in a local state. */
type Place<V extends WithSynod> = (state: V["State"]) => Instance;

/** The claims about synods, by name. */
export interface SynodClaims<V extends WithSynod> {
  readonly agreement: StateClaim<V>;
  readonly validity: StateClaim<V>;
  readonly oneValuePerBallot: StateClaim<V>;
  readonly chosenStaysChosen: StateClaim<V>;
  readonly valueRule: StateClaim<V>;
  readonly onlyChosenIsLearned: StateClaim<V>;
  readonly promisesAreKept: StepClaim<V>;
  readonly promisesNeverGoBack: StepClaim<V>;
  readonly learnedStaysLearned: StepClaim<V>;
}

/** Lamport's claims about a synod, for the instances that `place` finds. */
export function synodClaimsAt<V extends WithSynod>(place: Place<V>): SynodClaims<V> {
  const history = votesIn<V>(place);
  return {
    ...aboutWhatIsChosen(history, place),
    ...aboutProposals(history),
    ...aboutPromises(place),
    learnedStaysLearned: learnedStaysLearned(place),
  };
}

function aboutWhatIsChosen<V extends WithSynod>(
  history: History<V, readonly Vote[]>,
  place: Place<V>,
): Pick<SynodClaims<V>, "agreement" | "chosenStaysChosen" | "onlyChosenIsLearned"> {
  const somethingIsChosen = sometimes<V, readonly Vote[]>(
    "a value is chosen",
    (world) => chosenIn(world.history, anyOf(world)).length > 0,
    {
      words: "A quorum accepts a proposal.",
      formula: "EF ∃e, b, v: chosen(e, b, v)",
      history,
      relativeEpochs: true,
      mayForget: true,
    },
  );
  const about = { under: whereDisksAreKept, history, witness: somethingIsChosen };
  return {
    agreement: always<V, readonly Vote[]>(
      "agreement",
      (world) => {
        const chosen = chosenIn(world.history, anyOf(world));
        return chosen.every((a) => chosen.every((b) => a.epoch !== b.epoch || a.value === b.value));
      },
      {
        ...about,
        words: "A synod never chooses two different values, whether or not any process has learned them.",
        formula: "□ ∀e, b, c, v, w: chosen(e, b, v) ∧ chosen(e, c, w) ⇒ v = w",
        source: "Lamport 2001, section 2.1",
        relativeEpochs: true,
        mayForget: true,
      },
    ),
    chosenStaysChosen: always<V, readonly Vote[]>(
      "what is chosen stays chosen",
      (world) =>
        chosenIn(world.history, anyOf(world)).every((chosen) =>
          world.history.every(
            ({ epoch, ballot, value }) => epoch !== chosen.epoch || ballot < chosen.ballot || value === chosen.value,
          ),
        ),
      {
        ...about,
        words: "Once a value is chosen, every proposal with a higher number has that value.",
        formula: "□ ∀e, b, c, v, w: chosen(e, b, v) ∧ issued(e, c, w) ∧ c > b ⇒ v = w",
        source: "Lamport 2001, section 2.2, P2b",
        relativeEpochs: true,
        mayForget: true,
      },
    ),
    onlyChosenIsLearned: always<V, readonly Vote[]>(
      "only what is chosen is learned",
      ({ processes, history: votes }) =>
        processes.every(({ state, cluster }) => {
          const { epoch, synod } = state === undefined ? nothing : place(state);
          return synod.role !== "learner" || isChosen(votes, cluster, { epoch, ...synod.chosen });
        }),
      {
        ...about,
        words: "If a process has learned that a proposal is chosen, a quorum has accepted it in its ballot.",
        formula: "□ ∀p, e, b, v: learned(p, e, b, v) ⇒ ∃Q ∈ phase2: ∀q ∈ Q: accepted(q, e, b, v)",
        source: "Lamport 2001, section 2.1",
        relativeEpochs: true,
        mayForget: true,
      },
    ),
  };
}

function aboutProposals<V extends WithSynod>(
  history: History<V, readonly Vote[]>,
): Pick<SynodClaims<V>, "validity" | "oneValuePerBallot" | "valueRule"> {
  const somebodyProposes = sometimes<V, readonly Vote[]>(
    "a value is proposed",
    ({ history: votes }) => votes.length > 0,
    {
      words: "A process issues a proposal.",
      formula: "EF ∃e, b, v: issued(e, b, v)",
      history,
      relativeEpochs: true,
      mayForget: true,
    },
  );
  const somebodyTakesOver = sometimes<V, readonly Vote[]>(
    "a value is taken over",
    (world) => world.history.some(({ ballot, value }) => ownerOf(anyOf(world).processes, ballot) !== value),
    {
      words: "A process proposes the value of another process, because that value was accepted already.",
      formula: "EF ∃e, b, v: issued(e, b, v) ∧ owner(b) ≠ v",
      under: [leaderCrash],
      history,
      relativeEpochs: true,
      mayForget: true,
    },
  );
  return {
    validity: always<V, readonly Vote[]>(
      "validity",
      (world) =>
        world.history.every(({ epoch, value }) =>
          world.history.some((vote) => {
            const isOwn = ownerOf(anyOf(world).processes, vote.ballot) === value && vote.acceptor === value;
            return vote.epoch === epoch && vote.value === value && isOwn;
          }),
        ),
      {
        words: "Every accepted value was first proposed by the process that it names, and so was every chosen value.",
        formula: "□ ∀p, e, b, v: accepted(p, e, b, v) ⇒ ∃c: issued(e, c, v) ∧ owner(c) = v",
        under: everythingBut(),
        history,
        witness: somebodyProposes,
        source: "Lamport 2001, section 2.1",
        relativeEpochs: true,
        mayForget: true,
      },
    ),
    oneValuePerBallot: always<V, readonly Vote[]>(
      "one value per ballot",
      ({ history: votes }) =>
        votes.every((a) => votes.every((b) => a.epoch !== b.epoch || a.ballot !== b.ballot || a.value === b.value)),
      {
        words: "No ballot ever has proposals with two values.",
        formula: "□ ∀e, b, v, w: issued(e, b, v) ∧ issued(e, b, w) ⇒ v = w",
        under: whereDisksAreKept,
        history,
        witness: somebodyProposes,
        source: "Lamport 1998, section 2.1, B1",
        relativeEpochs: true,
        mayForget: true,
      },
    ),
    valueRule: always<V, readonly Vote[]>(
      "proposals obey the rule",
      (world) => proposalsIn(world.history).every((proposal) => obeysTheRule(world.history, anyOf(world), proposal)),
      {
        ...titled("proposals obey the rule", "a proposal keeps the latest value of a quorum"),
        words:
          "For every proposal, some phase 1 quorum has either accepted nothing in a lower ballot or accepted the same value in the highest of its lower ballots.",
        formula:
          "□ ∀e, b, v: issued(e, b, v) ⇒ ∃Q ∈ phase1: accepted(Q, e, <b) = ∅ ∨ value(max accepted(Q, e, <b)) = v",
        under: whereDisksAreKept,
        history,
        witness: somebodyTakesOver,
        source: "Lamport 2001, section 2.2, P2c; Lamport 1998, section 2.1, B3",
        relativeEpochs: true,
        mayForget: true,
      },
    ),
  };
}

function aboutPromises<V extends WithSynod>(
  place: Place<V>,
): Pick<SynodClaims<V>, "promisesAreKept" | "promisesNeverGoBack"> {
  const promised = ({ state }: View<V>): number | null => {
    const { synod } = state === undefined ? nothing : place(state);
    return synod.role === "learner" ? null : synod.promised;
  };
  const somebodyPromises = sometimes<V>(
    "a promise is given",
    ({ processes }) =>
      processes.some((view) => {
        const ballot = promised(view) ?? 0;
        return ballot > 0 && ownerOf(view.cluster.processes, ballot) !== view.process;
      }),
    {
      words: "An acceptor promises a ballot of another process.",
      formula: "EF ∃p: owner(promised(p)) ≠ p",
      relativeEpochs: true,
    },
  );
  return {
    promisesAreKept: everyStep<V>(
      "promises are kept",
      (before, after) => {
        const [old, now] = [before, after].map(({ state }) => (state === undefined ? nothing : place(state)));
        // A proposal that is restored from the disk was not accepted in this step.
        if (before.status !== "up" || after.status !== "up" || old!.epoch !== now!.epoch) return true;
        if (old!.synod.role === "learner" || now!.synod.role === "learner") return true;
        const isNew = now!.synod.accepted?.ballot !== old!.synod.accepted?.ballot;
        return !isNew || now!.synod.accepted === null || now!.synod.accepted.ballot >= old!.synod.promised;
      },
      {
        words: "No acceptor accepts a proposal with a number lower than one that it has promised.",
        formula: "□[step] ∀p: accepted′(p) ≠ accepted(p) ⇒ ballot(accepted′(p)) ≥ promised(p)",
        under: everythingBut(),
        witness: somebodyPromises,
        source: "Lamport 2001, section 2.2, P1a",
        relativeEpochs: true,
      },
    ),
    promisesNeverGoBack: everyStep<V>(
      "promises never go back",
      (before, after) => {
        if (before.state === undefined || after.state === undefined) return true;
        if (place(before.state).epoch < place(after.state).epoch) return true;
        const [old, now] = [promised(before), promised(after)];
        return old === null || now === null || now >= old;
      },
      {
        words: "Within an epoch, an acceptor never takes back a promise, not even after a crash.",
        formula: "□[step] ∀p: epoch′(p) = epoch(p) ⇒ promised′(p) ≥ promised(p)",
        under: whereDisksAreKept,
        witness: somebodyPromises,
        source: "Lamport 2001, section 2.2",
        relativeEpochs: true,
      },
    ),
  };
}

function learnedStaysLearned<V extends WithSynod>(place: Place<V>): StepClaim<V> {
  return everyStep<V>(
    "what is learned stays learned",
    (before, after) => {
      if (before.state === undefined || after.state === undefined) return true;
      const [old, now] = [place(before.state), place(after.state)];
      if (old.synod.role !== "learner" || now.epoch > old.epoch) return true;
      return now.synod.role === "learner" && now.synod.chosen.value === old.synod.chosen.value;
    },
    {
      words: "A process never forgets or changes the value that it has learned while it stays in the same epoch.",
      formula: "□[step] ∀p, v: learned(p, v) ∧ epoch′(p) = epoch(p) ⇒ learned′(p, v)",
      under: whereDisksAreKept,
      witness: sometimes<V>(
        "a value is learned",
        ({ processes }) => processes.some(({ state }) => state !== undefined && place(state).synod.role === "learner"),
        { words: "A process learns which value is chosen.", formula: "EF ∃p, v: learned(p, v)" },
      ),
      source: "Lamport 1998, section 2.3, step 6",
      relativeEpochs: true,
    },
  );
}

/** The state of a process that can never restart, since it is not known. */
const nothing: Instance = { epoch: 0, synod: { role: "acceptor", promised: 0, accepted: null } };

/** A cluster with the processes and parameters, which are the same for all. */
function anyOf<V extends WithSynod>({ processes }: World<V>): View<V>["cluster"] {
  return processes[0]!.cluster;
}
