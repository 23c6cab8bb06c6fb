/**
 * Generates a random run.
 *
 * @remarks
 * If all possible moves were equally likely, every fault would strike in the first steps, and no message would be
 * overtaken by a whole election. So each run draws its length, the rate of each fault, and a *mood*: how hasty timers
 * are, and which processes and links are slow. A long run changes its mood a few times.
 *
 * A pause, a fast clock and late messages come as a *spell* of several ticks with one victim, since a single tick of
 * these rarely changes anything. A spell of another kind often follows at once. A run that continues an earlier one
 * often begins with a fault.
 */
import { leads } from "../../../spec/world.ts";
import { type BudgetName, budgetIn } from "../semantics/scenario.ts";
import { chooseMove, type Weights } from "./choose.ts";
import type { Dice } from "./dice.ts";
import { drawCut, drawSpell, isIgnored, type Spell } from "./faults.ts";
import { drawMood, drawWeight, type Mood, weighLink } from "./mood.ts";
import type { Move, Packet } from "./moves.ts";
import { Run } from "./run.ts";
import type { Setting } from "./setting.ts";

/** The most moves of a run, for each process. */
const mostMoves = 1_000;

/** After this many impossible moves in a row, nothing can happen any more. */
const mostRefusals = 12;

const faultNames = [
  ...["crashes", "restarts", "amnesia", "tornSteps", "lostWrites", "losses", "duplicates", "partitions", "requests"],
  ...["missedTicks", "extraTicks", "lateTicks"],
] as const;

/** A run that has only begun. */
export function beginRun(setting: Setting, dice: Dice): Run {
  // Timers that end in the same tick cause races.
  const areEqual = dice.chance(0.4);
  const draws = Array.from({ length: setting.scenario.nodes }, () => (areEqual ? 0 : dice.drawDurations()));
  return new Run(setting, {
    team: dice.below(setting.teams.configurations.length),
    states: dice.drawDurations(),
    draws,
  });
}

/** The number of moves of a run. One that is twice as long is about a third as likely. */
export function drawLength({ scenario }: Setting, dice: Dice): number {
  const { nodes, missedTicks, extraTicks, lateTicks = 0, network } = scenario;
  const shortest = nodes * (10 + Math.max(missedTicks, extraTicks, lateTicks));
  // This network keeps every message, so each move is slower than the one before.
  const longest = nodes * (network === "duplicating" ? mostMoves / 10 : mostMoves);
  return Math.ceil(Math.min(longest, shortest / (1 - dice.fraction()) ** 0.6));
}

/** Adds random moves to a run. */
export class Driver implements Weights {
  readonly ofTick: number;
  readonly #run: Run;
  readonly #dice: Dice;
  readonly #length: number;
  readonly #faults: readonly BudgetName[];
  /** By fault: the probability that it strikes in a move. */
  readonly #rates: readonly number[];
  readonly #anyRate: number;
  /** Faults wait for this move, and perhaps for a leader. */
  readonly #firstFault: number;
  #waitsForLeader: boolean;
  /** Whether faults strike in races above all. */
  readonly #seeksRaces: boolean;
  readonly #healing: number;
  /** The probability that a process returns right after its crash. */
  readonly #comeback: number;
  readonly #paces = new Map<unknown, { weight: number }>();
  #mood!: Mood;
  #spell: Spell | null = null;
  /** The process that has taken the last step. */
  #last: number;
  /** Whether the next move is a fault of that process. */
  #strikesAtOnce: boolean;

  /** @param length - the number of moves among which the faults are spread */
  constructor(run: Run, dice: Dice, length: number) {
    const { scenario } = run;
    this.#run = run;
    this.#dice = dice;
    this.#length = length;
    this.#last = Math.max(0, run.moves.at(-1)?.position ?? 0);
    this.#faults = faultNames.filter((name) => budgetIn(scenario, name) > 0);
    this.#seeksRaces = this.#faults.length > 0 && dice.chance(0.3);
    const rates = this.#seeksRaces ? [0.5 / length] : [2 / length, 0.04, 0.04, 0.15, 0.3];
    this.#rates = this.#faults.map((name) => {
      // One spell spends many ticks of its budget.
      const often = name.endsWith("Ticks") ? 1 : Math.sqrt(budgetIn(scenario, name));
      return Math.min(0.5, (dice.pick(rates) * often) / Math.max(1, scenario.nodes / 3));
    });
    this.#anyRate = this.#rates.reduce((sum, rate) => sum + rate, 0);
    this.#firstFault = dice.chance(0.7) ? 0 : run.moves.length + Math.floor(0.8 * length * dice.fraction());
    this.#waitsForLeader = dice.chance(0.3);
    this.#strikesAtOnce = this.#faults.length > 0 && run.moves.length > 0 && dice.chance(0.4);
    this.#healing = dice.pick([0, 1 / length, 0.02, 0.1, 0.3]) / Math.max(1, scenario.nodes / 3);
    this.#comeback = dice.pick([0, 0.5, 1]);
    // Otherwise no tick would pass before all have started, and all messages on a cut link are lost.
    this.ofTick = scenario.start === "staggered" || scenario.cutMessages === "wait" ? dice.pick([0.3, 3]) : 0;
    this.#changeMood();
  }

  /** Takes a move. Returns `false` if the run is over. */
  step(): boolean {
    const run = this.#run;
    const dice = this.#dice;
    if (run.error !== null) return false;
    if (dice.chance(1 / this.#length)) this.#changeMood();
    if (run.isCut && dice.chance(this.#healing)) return run.take({ type: "heal", position: -1 });
    const isAimed = this.#strikesAtOnce || (this.#seeksRaces && this.#isInRace() && dice.chance(0.4));
    this.#strikesAtOnce = false;
    if (isAimed && this.#strike(this.#drawFault(), this.#last)) return true;
    const isFaultDue = this.#faults.length > 0 && dice.chance(this.#anyRate) && this.#mayStrike();
    if (isFaultDue && this.#strike(this.#drawFault())) return true;
    for (let refusals = 0; refusals < mostRefusals; refusals++) if (this.#advance()) return true;
    return this.#faults.some((fault) => this.#strike(fault)) || run.take({ type: "heal", position: -1 });
  }

  ofPacket(packet: Packet, position: number): number {
    const run = this.#run;
    if (run.isStopped(packet, position)) {
      const isHeld = this.#isHeld(packet, position) || run.scenario.network === "duplicating";
      return isHeld ? 0 : run.mayWait(packet, position) ? this.#mood.slowness : 1;
    }
    if (this.#isHeld(packet, position)) return 0;
    packet.pace ??= this.#drawPace(packet, position);
    return packet.pace.weight * weighLink(this.#mood, packet.from, position);
  }

  ofTimeout(position: number): number {
    if (this.#spell?.type === "missedTick" && this.#spell.victim === position) return 0;
    const isRival = this.#last !== position && this.#run.moves.at(-1)?.type === "timeout";
    if (isRival && this.#mood.hasRivals) return 1;
    return this.#mood.hastes[position]! * (position === this.#mood.slowProcess ? this.#mood.slowness : 1);
  }

  #isHeld({ from }: Packet, position: number): boolean {
    const spell = this.#spell;
    if (spell === null || spell.type === "extraTick") return false;
    if (spell.type === "missedTick" || spell.holds === "to it") return position === spell.victim;
    return spell.holds === "all" || from === spell.victim;
  }

  /** A link, a kind of message on it, or a single message is fast or slow, and stays so until the mood changes. */
  #drawPace({ from, message }: Packet, position: number): { weight: number } {
    const { scope } = this.#mood;
    const link = from * this.#run.nodes.length + position;
    const key = scope === "kind" ? `${link} ${(message as { type?: unknown } | null)?.type}` : link;
    const known = scope === "message" ? undefined : this.#paces.get(key);
    if (known !== undefined) return known;
    const pace = { weight: drawWeight(this.#mood, this.#dice) };
    if (scope !== "message") this.#paces.set(key, pace);
    return pace;
  }

  #changeMood(): void {
    this.#mood = drawMood(this.#run, this.#dice);
    for (const pace of this.#paces.values()) pace.weight = drawWeight(this.#mood, this.#dice);
  }

  #drawDurations(): number {
    return this.#dice.chance(this.#mood.equalTimers) ? 0 : this.#dice.drawDurations();
  }

  #choose(): Move {
    return chooseMove(this.#run, this, this.#dice, this.#drawDurations());
  }

  #advance(): boolean {
    const run = this.#run;
    const move = this.#choose();
    const spell = this.#spell;
    if (move.type === "tick" && spell !== null) {
      const position = spell.type === "lateTick" ? -1 : spell.victim;
      const isTaken = run.take({ type: spell.type, position });
      const isOver = isTaken ? --spell.ticks === 0 : !run.has(`${spell.type}s` as BudgetName) || !run.take(move);
      if (isOver) this.#spell = this.#drawSequel(spell);
      return isTaken || !isOver;
    }
    return this.#take(move);
  }

  /** The errors of two clocks add up only if they fall into the time of one timer. `null` if no spell follows. */
  #drawSequel({ type, victim }: Spell): Spell | null {
    const others = this.#faults.filter((name) => name.endsWith("Ticks") && name !== `${type}s` && this.#run.has(name));
    if (others.length === 0 || this.#dice.chance(0.25)) return null;
    return drawSpell(this.#run, this.#dice.pick(others), this.#dice.pick([victim, this.#drawVictim()]), this.#dice);
  }

  #take(move: Move): boolean {
    if (!this.#run.take(move)) return false;
    if (move.position >= 0) this.#last = move.position;
    if (move.type === "deliver" && this.#run.scenario.network === "duplicating")
      move.packet!.pace = { weight: this.#mood.repeats };
    return true;
  }

  #mayStrike(): boolean {
    const { moves, watch } = this.#run;
    this.#waitsForLeader &&= !watch.views.some(leads) && 2 * moves.length < this.#length;
    return moves.length >= this.#firstFault && !this.#waitsForLeader;
  }

  #drawFault(): BudgetName {
    let rest = this.#dice.fraction() * this.#anyRate;
    const index = this.#rates.findIndex((rate) => {
      rest -= rate;
      return rest < 0;
    });
    return this.#faults.at(index)!;
  }

  /** The leader, the process that has just taken a step, or any. */
  #drawVictim(): number {
    const leader = this.#run.watch.views.findIndex(leads);
    const any = this.#dice.below(this.#run.nodes.length);
    return this.#dice.pick([leader < 0 ? any : leader, this.#last, any]);
  }

  /** Whether a process has just answered a message, and another message is on its way to it. */
  #isInRace(): boolean {
    const { moves, sends, nodes } = this.#run;
    return moves.at(-1)?.type === "deliver" && sends > 0 && nodes[this.#last]!.inbox.length > 0;
  }

  #strike(fault: BudgetName, chosen?: number): boolean {
    const run = this.#run;
    const dice = this.#dice;
    if (!run.has(fault)) return false;
    const victim = chosen ?? this.#drawVictim();
    switch (fault) {
      case "crashes":
      case "lostWrites":
        return (
          run.take({ type: fault === "crashes" ? "crash" : "lostWrite", position: victim }) && this.#mayReturn(victim)
        );
      case "tornSteps": {
        const move = this.#choose();
        const isStep = move.type !== "tick" && move.type !== "drop";
        return isStep && run.take({ ...move, torn: dice.below(run.nodes.length) }) && this.#mayReturn(move.position);
      }
      case "restarts":
      case "amnesia":
        return run.nodes.some((_, i) => this.#return(fault, (victim + i) % run.nodes.length));
      case "losses":
      case "duplicates": {
        const move = this.#choose();
        return move.type === "deliver" && this.#take({ ...move, type: fault === "losses" ? "loss" : "duplicate" });
      }
      case "requests": {
        const requests = run.team.listRequests(victim);
        if (requests.length === 0 || !run.isUp(victim)) return false;
        const content = dice.pick(requests);
        // A request that is ignored would mostly waste the budget.
        if (isIgnored(run, victim, content) && dice.chance(0.9)) return false;
        return this.#take({ type: "request", position: victim, content, draw: this.#drawDurations() });
      }
      case "partitions":
        return run.take({ type: "cut", position: -1, content: drawCut(run, victim, dice) });
      default:
        this.#spell ??= drawSpell(run, fault, victim, dice);
        return false;
    }
  }

  /** What a process has forgotten matters most while the messages of the same election are in flight. */
  #mayReturn(position: number): true {
    const first = this.#dice.pick(["restarts", "amnesia"] as const);
    if (this.#dice.chance(this.#comeback) && !this.#return(first, position))
      this.#return(first === "restarts" ? "amnesia" : "restarts", position);
    return true;
  }

  #return(fault: "restarts" | "amnesia", position: number): boolean {
    return this.#take({ type: fault === "restarts" ? "restart" : "amnesia", position, draw: this.#drawDurations() });
  }
}
