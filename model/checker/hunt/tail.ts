/**
 * Continues a run fairly and without faults, and says which claims about infinite runs it seems to miss.
 *
 * That is only a suspicion: a run that has had no leader for a long time may still get one.
 */
import { readPart } from "../../../spec/answers.ts";
import type { LivenessClaim } from "../../../spec/claim.ts";
import { hasFailingLinks } from "../semantics/cuts.ts";
import { chooseMove, type Weights } from "./choose.ts";
import type { Dice } from "./dice.ts";
import type { Run } from "./run.ts";

/**
 * A claim is met once it has lasted this many of the longest timers. The least ticks are for a timeout that counts
 * short timers. Without time, timeouts are counted instead.
 */
const lasting = { timers: 4, leastTicks: 30 } as const;

/** A lease that is never renewed may count many short timers. So in some tails a leader must last far longer. */
const patient = { share: 1 / 30, times: 10 } as const;

/** A claim is missed after this many times as long as a leader has to last. */
export const usualPatience = 25;

/** A tail also ends after this many moves, or with this many messages in flight for each process: time may stand still. */
const mostMoves = 50_000;
const mostInFlight = 100;

/** A tail prefers timeouts or messages only for this many moves for each process after a tick. More would be unfair. */
const biasedMoves = 20;

/** While time stands still, as without timers, a claim is met once it has lasted this many moves for each process. */
const lastingMoves = 200;

/** What is known about one claim in a run. */
class Goal {
  readonly claim: LivenessClaim;
  /** Whether the run still waits for a state in which the predicate is true. */
  waits: boolean;
  /** The time and the move at which it last waited, and the move at which it last did not. */
  lastMissed = { time: 0, move: 0 };
  lastMet = 0;

  constructor(claim: LivenessClaim) {
    this.claim = claim;
    this.waits = claim.kind === "eventually";
  }

  look({ watch }: Run): void {
    const { claim } = this;
    const world = watch.worldOf(claim);
    const begins = claim.kind === "leadsTo" ? readPart(claim.name, claim.calls!(world)) : claim.kind !== "eventually";
    this.waits = !readPart(claim.name, claim.holds(world)) && (this.waits || begins);
  }
}

/** The claims about infinite runs of one run. They must see each of its states, since a request for a leader may be old. */
export class Goals {
  readonly #run: Run;
  readonly #goals: readonly Goal[];
  #version = -1;

  constructor(run: Run, claims: readonly LivenessClaim[]) {
    this.#run = run;
    this.#goals = claims.map((claim) => new Goal(claim));
    this.look();
  }

  /** To be called after each move. */
  look(): void {
    const run = this.#run;
    if (run.error !== null || this.#version === run.watch.version) return;
    this.#version = run.watch.version;
    try {
      for (const goal of this.#goals) goal.look(run);
    } catch (thrown) {
      run.error = { thrown };
    }
  }

  /** Ends the faults. A cut heals and a crashed process returns if some claim's fairness requires that, or by chance. */
  repair(dice: Dice): void {
    const run = this.#run;
    const claims = listClaims(this.#goals);
    const mayStayCut = claims.some((claim) => !needsHealing(run, claim));
    if (!mayStayCut || dice.chance(hasFailingLinks(run.scenario) ? 0.25 : 0.5))
      run.take({ type: "heal", position: -1 });
    this.look();
    if (!claims.every(needsReturns) && dice.chance(0.5)) return;
    for (const position of run.nodes.keys()) {
      const draw = dice.drawDurations();
      if (!run.take({ type: "restart", position, draw })) run.take({ type: "amnesia", position, draw });
      this.look();
    }
  }

  /** Takes the tail. Returns the claims that it has missed, among those for which it is fair. */
  follow(dice: Dice, patience: number = usualPatience): readonly LivenessClaim[] {
    const run = this.#run;
    const fair = this.#goals.filter(({ claim }) => isFair(run, claim));
    if (fair.length === 0 || run.error !== null) return [];
    // An adversary who chooses the durations keeps timers in step.
    const isAdverse = fair.some(allowsAnyDurations) && dice.chance(0.5);
    const bias = drawBias(run, dice);
    const even = weigh(1);
    const unit = run.scenario.timing === "timely" ? "tick" : "timeout";
    const longest = Math.max(0, ...run.nodes.flatMap(({ durations }) => durations.flat()));
    const usual = Math.max(lasting.leastTicks, lasting.timers * longest);
    const reign = dice.chance(patient.share) ? patient.times * usual : usual;
    const first = run.moves.length;
    let open = isAdverse ? fair.filter(allowsAnyDurations) : fair;
    let time = 0;
    let lastTick = 0;
    let moves = 0;
    const isMet = (goal: Goal): boolean => {
      if (goal.claim.kind === "eventually") return !goal.waits;
      const mustLast = goal.claim.kind === "eventuallyAlways";
      const timeless = moves - Math.max(lastTick, mustLast ? goal.lastMissed.move : 0);
      const hasLasted = time - (mustLast ? goal.lastMissed.time : 0) >= reign;
      return !goal.waits && (hasLasted || timeless >= lastingMoves * run.nodes.length);
    };
    while (
      moves < mostMoves * Math.max(1, patience / usualPatience) &&
      run.inFlight <= mostInFlight * run.nodes.length
    ) {
      const weights = moves - lastTick < biasedMoves * run.nodes.length ? bias : even;
      const move = chooseMove(run, weights, dice, isAdverse ? 0 : dice.drawDurations());
      if (!run.take(move)) return isAtBound(run) ? [] : listClaims(open.filter(({ waits }) => waits));
      this.look();
      if (run.error !== null) return [];
      moves = run.moves.length - first;
      if (move.type === unit) {
        time++;
        lastTick = moves;
      }
      for (const goal of open) {
        if (goal.waits) goal.lastMissed = { time, move: moves };
        else goal.lastMet = moves;
      }
      if (open.some(isMet)) open = open.filter((goal) => !isMet(goal));
      if (open.length === 0) return [];
      if (time > patience * usual && open.some(({ waits }) => waits)) break;
    }
    const isMissed = ({ claim, lastMissed, lastMet }: Goal): boolean =>
      claim.kind === "eventuallyAlways" ? lastMissed.move > moves / 2 : lastMet < moves / 2;
    return listClaims(open.filter(isMissed));
  }
}

function listClaims(goals: readonly Goal[]): readonly LivenessClaim[] {
  return goals.map(({ claim }) => claim);
}

/** Whether a run that takes no move could go on beyond a bound. Otherwise it is a deadlock. */
function isAtBound({ inFlight, nodes, watch }: Run): boolean {
  const isWaiting = watch.views.some(({ status }) => status === "waiting");
  return isWaiting || inFlight > 0 || nodes.some(({ timers }) => timers.some((left) => left >= 0));
}

function needsHealing({ scenario }: Run, { kind, fairness }: LivenessClaim): boolean {
  // A partition may heal on the way back that a `recoverable` claim asks for.
  return !hasFailingLinks(scenario) && (kind === "recoverable" || fairness.healing !== "none");
}

function needsReturns({ kind, fairness }: LivenessClaim): boolean {
  return kind === "recoverable" || (fairness.returns ?? "none") !== "none";
}

function allowsAnyDurations({ claim }: Goal): boolean {
  return claim.kind !== "recoverable" && claim.fairness.durations === "none";
}

/** Whether a run can go on fairly without another repair. */
function isFair(run: Run, claim: LivenessClaim): boolean {
  const canReturn = run.has("restarts") && run.watch.views.some(({ status }) => status === "down");
  return !(canReturn && needsReturns(claim)) && !(run.isCut && needsHealing(run, claim));
}

/** The order of events may be unlucky: timeouts come before messages, or after them. */
function drawBias(run: Run, dice: Dice): Weights {
  const { nodes, timing } = run.scenario;
  if (timing === "timely") return weigh(dice.pick([1e6, 1e-6, 1]));
  // Without time, a timer can always run out. Messages must still arrive.
  const haste = dice.pick([0.03, 0.3, 3]);
  return { ...weigh(1), ofTimeout: () => (run.inFlight > nodes * nodes ? haste / 100 : haste) };
}

function weigh(timeouts: number): Weights {
  return { ofTick: 0, ofPacket: () => 1, ofTimeout: () => timeouts };
}
