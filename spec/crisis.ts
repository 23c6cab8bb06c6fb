/** One kind of thing that can go wrong. */
export type Hazard =
  | "crash"
  | "restart"
  | "amnesia"
  | "loss"
  | "duplication"
  | "reordering"
  | "asynchrony"
  | "partition"
  | "pause"
  | "fast clock"
  | "torn step"
  | "lost write"
  | "missing link"
  | "delay";

/** The hazards whose fault has another name in reports, in the matrix and for `--crisis`. */
const faultNames = {
  crash: "leader crash",
  restart: "crash and return",
  loss: "lost message",
  duplication: "duplicated message",
  reordering: "reordered messages",
  asynchrony: "slow network",
  pause: "paused process",
  delay: "late messages",
} as const;

/** A fault as a report prints it (`"slow network"`), as `--crisis` takes it (`"slow-network"`), or as a {@link Hazard}. */
export type FaultName =
  | Hazard
  | "leader crash"
  | "crash and return"
  | "lost message"
  | "duplicated message"
  | "reordered messages"
  | "slow network"
  | "paused process"
  | "late messages"
  | "leader-crash"
  | "crash-and-return"
  | "lost-message"
  | "duplicated-message"
  | "reordered-messages"
  | "slow-network"
  | "paused-process"
  | "late-messages"
  | "fast-clock"
  | "torn-step"
  | "lost-write"
  | "missing-link";

/** The name under which reports print a hazard. It is that of its mildest crisis. */
export function nameHazard(hazard: Hazard): string {
  return (faultNames as Partial<Record<Hazard, string>>)[hazard] ?? hazard;
}

/** A named crisis: the hazards that occur together in it. */
export interface Crisis {
  readonly name: string;
  readonly words: string;
  readonly hazards: readonly Hazard[];
  /** How often each of its hazards can happen: once at most, or any number of times. */
  readonly times: "once" | "any number of times";
  /** Set if a claim about infinite runs is made only while a majority of the processes runs, and the store. */
  readonly needsMajority?: true;
}

/** What can go wrong in a scenario: the hazards, and the highest number of times that one of them can happen. */
export interface Circumstances {
  readonly hazards: readonly Hazard[];
  /** An integer of at least 0. */
  readonly times: number;
  /** The processes that may crash, if not all of them may. */
  readonly crashing?: readonly number[];
  /** The process that is the store of the model, if it has one. */
  readonly store?: number;
  /** Set if clients may make requests. */
  readonly hasRequests?: true;
  /** Set if so many processes may crash that no majority runs. The outage is `brief` if each of them can restart. */
  readonly outage?: "brief" | "lasting";
}

/** Nothing goes wrong. */
export const calm: Crisis = { name: "calm", words: "nothing goes wrong", hazards: [], times: "once" };

/**
 * The leader, or any other process, stops forever.
 *
 * @remarks
 * The scenario of this crisis spares a store. As the premise of a safety claim, it also covers a crash of the store.
 */
export const leaderCrash: Crisis = {
  name: "leader crash",
  words: "a process stops forever",
  hazards: ["crash"],
  times: "once",
};

/** The store of a model stops forever. Only models with a store have this case, so it is not one of `crises`. */
export const storeCrash: Crisis = {
  name: "store crash",
  words: "the store stops forever",
  hazards: ["crash"],
  times: "once",
};

/** A process stops and restarts with the content of its disk. */
export const crashAndReturn: Crisis = {
  name: "crash and return",
  words: "a process stops and comes back with what it had made durable",
  hazards: ["crash", "restart"],
  times: "once",
};

/** A process stops and restarts with an empty disk. */
export const amnesia: Crisis = {
  name: "amnesia",
  words: "a process stops and comes back with an empty disk",
  hazards: ["crash", "amnesia"],
  times: "once",
};

/** A message never arrives. */
export const lostMessage: Crisis = {
  name: "lost message",
  words: "a message never arrives",
  hazards: ["loss"],
  times: "once",
};

/** A message arrives twice. */
export const duplicatedMessage: Crisis = {
  name: "duplicated message",
  words: "a message arrives twice",
  hazards: ["duplication"],
  times: "once",
};

/** Messages overtake each other. */
export const reorderedMessages: Crisis = {
  name: "reordered messages",
  words: "messages overtake each other",
  hazards: ["reordering"],
  times: "any number of times",
};

/** Messages and timers can take any time, so a slow process looks like a crashed one. */
export const slowNetwork: Crisis = {
  name: "slow network",
  words: "messages take any time, timers expire at any moment",
  hazards: ["asynchrony", "loss", "duplication", "reordering"],
  times: "any number of times",
};

/** Some processes cannot reach the others for a while. */
export const partition: Crisis = {
  name: "partition",
  words: "some processes cannot reach the others, for a while",
  hazards: ["partition"],
  times: "once",
};

/** A process is paused while time passes for the others. It does not notice, and keeps its old beliefs. */
export const pausedProcess: Crisis = {
  name: "paused process",
  words: "a process is paused for a while and does not notice",
  hazards: ["pause"],
  times: "any number of times",
};

/** The clock of a process is faster than those of the others. */
export const fastClock: Crisis = {
  name: "fast clock",
  words: "the timers of a process expire too early",
  hazards: ["fast clock"],
  times: "any number of times",
};

/** A process crashes in the middle of a step, and restarts. */
export const tornStep: Crisis = {
  name: "torn step",
  words: "a process stops when only some of a step's messages are sent, and comes back with the step on its disk",
  hazards: ["crash", "restart", "torn step"],
  times: "once",
};

/** A process restarts without its last write. */
export const lostWrite: Crisis = {
  name: "lost write",
  words: "a process stops and comes back without its last write, which others may have seen",
  hazards: ["crash", "restart", "lost write"],
  times: "once",
};

/** Two processes can never reach each other, but a third one reaches both. */
export const missingLink: Crisis = {
  name: "missing link",
  words: "two processes never reach each other, though both reach a third one",
  hazards: ["missing link"],
  times: "any number of times",
};

/** Messages take longer than a tick. The number of ticks that pass while messages are in flight is limited. */
export const lateMessages: Crisis = {
  name: "late messages",
  words: "messages arrive a few ticks late",
  hazards: ["delay"],
  times: "any number of times",
};

/** The faults after which every election should have a leader again. They are the default premise of `oneLeadsForGood`. */
export const transientFaults: Crisis = {
  name: "transient faults",
  words:
    "crashes, restarts, lost, duplicated or reordered messages, pauses, and partitions that heal, while a majority runs",
  hazards: ["crash", "restart", "loss", "duplication", "reordering", "partition", "pause"],
  times: "any number of times",
  needsMajority: true,
};

/** Every crisis of the matrix, in the order of its columns. */
export const crises: readonly Crisis[] = [
  calm,
  leaderCrash,
  crashAndReturn,
  amnesia,
  lostMessage,
  duplicatedMessage,
  reorderedMessages,
  slowNetwork,
  partition,
  tornStep,
  lostWrite,
  pausedProcess,
  fastClock,
  missingLink,
  lateMessages,
];

/**
 * The crisis in which everything can go wrong except the given faults. Use it for `under`.
 *
 * @remarks
 * A slow network and late messages are left out together. Without a leader crash no process crashes at all.
 *
 * @throws TypeError if there is no such fault
 */
export function everythingBut(...names: readonly FaultName[]): readonly Crisis[] {
  const all: readonly Hazard[] = [
    "crash",
    "restart",
    "amnesia",
    "loss",
    "duplication",
    "reordering",
    "asynchrony",
    "partition",
    "pause",
    "fast clock",
    "torn step",
    "lost write",
    "missing link",
    "delay",
  ];
  const spared = names.map((name) => {
    const spaced = String(name).replaceAll("-", " ");
    const found = all.find((hazard) => hazard === spaced || nameHazard(hazard) === spaced);
    if (found !== undefined) return found;
    throw new TypeError(`everythingBut has no fault "${name}". Choose among: ${all.map(nameHazard).join(", ")}`);
  });
  const exceptions = spared.length === 0 ? "" : ` but ${spared.map(nameHazard).join(", ")}`;
  const words = `everything that can go wrong${exceptions}`;
  const overlaps = (hazard: Hazard): boolean =>
    hasHazard(spared, hazard) || spared.some((one) => hasHazard([hazard], one));
  return [{ name: words, words, hazards: all.filter((hazard) => !overlaps(hazard)), times: "any number of times" }];
}

/** Whether `hazards` contains a hazard. Asynchrony includes delay, since messages can then take any time. */
export function hasHazard(hazards: readonly Hazard[], hazard: Hazard): boolean {
  return hazards.includes(hazard) || (hazard === "delay" && hazards.includes("asynchrony"));
}

/**
 * Whether a crisis is at least as bad as the circumstances: everything that can go wrong in them
 * can go wrong in it.
 *
 * @remarks
 * A leader crash covers the crash of any process, even of a store. A crash of the store covers only that.
 */
export function covers(crisis: Crisis, circumstances: Circumstances): boolean {
  const { hazards, times } = circumstances;
  if (crisis.name === storeCrash.name && hazards.includes("crash") && isOtherCrash(crisis, circumstances)) return false;
  return hazards.every((hazard) => hasHazard(crisis.hazards, hazard)) && (crisis.times !== "once" || times <= 1);
}

/**
 * Whether the circumstances are at least as bad as a crisis: everything that can happen in it can
 * happen in them.
 *
 * @remarks
 * Additional faults make no state unreachable, since they can also not happen. A missing link does:
 * it is missing all the time.
 */
export function include(circumstances: Circumstances, crisis: Crisis): boolean {
  const { hazards, times } = circumstances;
  if (isOtherCrash(crisis, circumstances)) return false;
  if (hazards.includes("missing link") && !crisis.hazards.includes("missing link")) return false;
  const isCounted = crisis.hazards.length > 0 && crisis.times === "once";
  return crisis.hazards.every((hazard) => hasHazard(hazards, hazard)) && (!isCounted || times >= 1);
}

/** Whether a crisis is the crash of a leader where only the store may crash, or the other way round. */
function isOtherCrash({ name }: Crisis, { crashing, store }: Circumstances): boolean {
  if (store === undefined || crashing === undefined) return false;
  if (name === leaderCrash.name) return crashing.every((process) => process === store);
  return name === storeCrash.name && !crashing.includes(store);
}

/**
 * Whether the store may stop for good in the circumstances, but not in a crisis. A leader crash spares the store, and
 * in a crisis such as *crash and return* it comes back.
 */
export function losesStoreBeyond(crisis: Crisis, { hazards, crashing, store }: Circumstances): boolean {
  const hasReturn = (some: readonly Hazard[]): boolean => some.includes("restart") || some.includes("amnesia");
  const mayCrash = store !== undefined && hazards.includes("crash") && (crashing?.includes(store) ?? true);
  if (!mayCrash || hasReturn(hazards)) return false;
  if (crisis.name === leaderCrash.name || crisis.needsMajority === true) return true;
  return crisis.times === "once" && hasReturn(crisis.hazards);
}
