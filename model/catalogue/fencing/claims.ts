/** What the fence promises about your data, and why. */
import { always, type Claim, everyStep, type StateClaim, sometimes } from "../../../spec/claim.ts";
import { type Crisis, everythingBut } from "../../../spec/crisis.ts";
import type { History } from "../../../spec/history.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { leads, type View } from "../../../spec/world.ts";
import type { Data, Fencing } from "./vocabulary.ts";

/** The state of your data, if this process is your data. */
function dataIn({ state }: View<Fencing>): Data | undefined {
  return state !== undefined && "fence" in state ? state : undefined;
}

/** The witnesses need a leader that is held back until another one leads. */
const heldBack: Crisis = {
  name: "held back",
  words: "a process or a message is held back for any time",
  hazards: ["asynchrony"],
  times: "any number of times",
};

type Reigns = readonly { readonly epoch: number; readonly leader: ProcessId }[];

/** History variable: unlike `leadersOfEpochs`, it notices a process that leads twice in one epoch. */
const reignsSoFar: History<Fencing, Reigns> = {
  name: "reigns so far",
  words: "the epoch and the leader of each reign that has begun",
  initial: [],
  next(reigns, before, after) {
    const { epoch = 0 } = after.leadership;
    const isSameReign = leads(before) && before.leadership.epoch === epoch;
    if (!leads(after) || isSameReign) return reigns;
    return [...reigns, { epoch, leader: after.process }].sort((a, b) => a.epoch - b.epoch || a.leader - b.leader);
  },
};

/** Whether one process has led in the first epoch, and another one in the second. */
function haveTwoLeaders(reigns: Reigns, first: number, second: number): boolean {
  const leadersIn = (epoch: number): readonly ProcessId[] =>
    reigns.filter((one) => one.epoch === epoch).map(({ leader }) => leader);
  return first !== second && leadersIn(first).some((one) => leadersIn(second).some((other) => other !== one));
}

const lateWriteIsRefused: StateClaim<Fencing> = sometimes<Fencing, Reigns>(
  "a late write is refused",
  ({ processes, history }) => {
    const late = dataIn(processes.at(-1)!)?.refusedAfterRead ?? null;
    return late !== null && haveTwoLeaders(history, late.epoch, late.readIn);
  },
  {
    words:
      "The write of an old leader arrives after another process has read in a later epoch, and your data refuses it.",
    under: [heldBack],
    history: reignsSoFar,
  },
);

const twoLeadersAdd: StateClaim<Fencing> = sometimes<Fencing, Reigns>(
  "two leaders add",
  ({ processes, history }) => {
    const epochs = dataIn(processes.at(-1)!)?.accepted ?? [];
    return epochs.some((first) => epochs.some((second) => haveTwoLeaders(history, first, second)));
  },
  {
    words: "Your data has accepted additions of two processes, in two epochs.",
    under: [heldBack],
    history: reignsSoFar,
  },
);

const noEarlierWrite: Claim<Fencing> = everyStep<Fencing>(
  "no earlier epoch writes after a read",
  (before, after) => {
    const was = dataIn(before);
    const is = dataIn(after);
    if (was === undefined || is === undefined) return true;
    const acceptedNow = is.accepted.slice(was.accepted.length);
    return acceptedNow.every((epoch) => epoch >= was.readIn);
  },
  {
    words: "Once a leader has read, no write of an earlier epoch is accepted.",
    formula: "□[step] ∀e, f: read(e) ∧ accepts(f) ⇒ f ≥ e",
    reason:
      "A leader reads only after your data has answered its raise, so the fence is then at least as high as its epoch. The fence never goes down. Your data compares the epoch of a write with the fence in the same atomic step in which it writes, and refuses a lower one. This argument needs nothing from the election, only that your data keeps its fence. In the code, `readIn` is the highest epoch that has read, and `accepted` lists the epoch of each accepted write.",
    under: everythingBut("amnesia", "lost write"),
    witness: lateWriteIsRefused,
  },
);

const noAdditionIsLost: Claim<Fencing> = always<Fencing>(
  "no accepted addition is lost",
  ({ processes }) => processes.map(dataIn).every((data) => data === undefined || data.total === data.accepted.length),
  {
    words: "The counter equals the number of additions that your data has accepted.",
    formula: "□ total = |{accepted writes}|",
    reason:
      "An addition is lost only if another write is accepted between its read and its write. That other write cannot have an earlier epoch, since “no earlier epoch writes after a read”. If it has a later epoch, the fence is higher, and the addition is refused. It cannot have the same epoch either: there is “one reign per epoch”, a leader waits for the answer to each write before it reads again, and no write arrives twice.",
    under: [
      ...everythingBut("amnesia", "lost write", "duplication", "restart"),
      ...everythingBut("amnesia", "lost write", "duplication", "reordering"),
    ],
    witness: twoLeadersAdd,
  },
);

const oneReignPerEpoch: Claim<Fencing> = always<Fencing, Reigns>(
  "one reign per epoch",
  ({ history }) => new Set(history.map(({ epoch }) => epoch)).size === history.length,
  {
    words: "No two leaders have one epoch, and no process leads twice in one epoch.",
    formula: "□ ∀e: reigns(e) ≤ 1",
    reason:
      "This is all that the counter needs from the election. Both elections give an epoch to one process at most, as long as their disks keep what was written. A process that restarts leads again only in a later epoch. For the lease over a record, this assumes that a process gets no outdated answer of the store after its restart, which reordered messages would allow. In `interregnum/hosts/store` it gets none, since answers end with the program that asked.",
    under: [
      ...everythingBut("amnesia", "lost write", "restart"),
      ...everythingBut("amnesia", "lost write", "reordering"),
    ],
    history: reignsSoFar,
    witness: twoLeadersAdd,
  },
);

/** The claim about the fence, its consequence for a counter, and the premise of that consequence. */
export const fencingClaims: readonly Claim<Fencing>[] = [noEarlierWrite, noAdditionIsLost, oneReignPerEpoch];
