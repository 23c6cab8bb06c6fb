/**
 * Generates a run whose faults wait for the right moment.
 *
 * @remarks
 * With a leader in place, most steps are heartbeats, and a fault among them changes nothing. The longer the timers, the
 * less likely a random fault is to hit the one step that matters. An ambush waits for that step:
 *
 * 1. Once there is a leader, one process is cut off, or loses its messages.
 * 2. The cut may heal just as a process times out, so that its messages arrive.
 * 3. A process may restart just before it gets *news*: another type of message than its last one. In some runs, one
 *    restarts a few ticks before the victim's timeout instead.
 *
 * **Example.** A follower has promised its leader to refuse all votes, and a restart forgets that. The third process is cut
 * off until it stands. The follower restarts just before its request arrives, and votes. Now two processes lead.
 */
import { leads } from "../../../spec/world.ts";
import { chooseMove, type Weights } from "./choose.ts";
import type { Dice } from "./dice.ts";
import { drawCut } from "./faults.ts";
import type { Move } from "./moves.ts";
import type { Run } from "./run.ts";

/** After this many impossible moves in a row, nothing can happen any more. */
const mostRefusals = 12;

/** A timeout may be a count of ticks that no timer shows. So a run may last this many more. */
const mostFurtherTicks = 20;

/** Adds the moves of an ambush to a run. */
export class Ambush implements Weights {
  readonly ofTick: number = 0;
  readonly #run: Run;
  readonly #dice: Dice;
  /** The weight of a timeout. A message has 1. */
  readonly #haste: number;
  readonly #hasteOfLeader: number;
  /** The ticks of the longest timer. */
  readonly #longest: number;
  /** By position: the type of the last message that has arrived. */
  readonly #heard: unknown[] = [];
  /** The position of the process that is cut off or deaf; -1 before the first fault. */
  #victim = -1;
  /** Whether it loses its messages. */
  #isDeaf = false;
  /** Another process restarts when a timer of the victim has this many ticks left; 0 after that, and -1 if it waits for news. */
  #advance = -1;
  /** The ticks until the run ends. They are counted again from the first fault on. */
  #ticks: number;

  constructor(run: Run, dice: Dice) {
    this.#run = run;
    this.#dice = dice;
    this.#haste = dice.pick([0.03, 1, 30]);
    this.#hasteOfLeader = dice.pick([0.001, 0.001, this.#haste]);
    this.#longest = Math.max(1, ...run.nodes.flatMap(({ durations }) => durations.flat()));
    this.#ticks = this.#drawTicks();
  }

  ofPacket(): number {
    return 1;
  }

  /** A leader is mostly the last to time out, since its heartbeats would repair what the faults have done. */
  ofTimeout(position: number): number {
    return leads(this.#run.watch.views[position]!) ? this.#hasteOfLeader : this.#haste;
  }

  /** Takes a move, and the faults before it. Returns `false` if the run is over. */
  step(): boolean {
    if (this.#run.error !== null || this.#ticks <= 0) return false;
    for (let refusals = 0; refusals < mostRefusals; refusals++) {
      const move = chooseMove(this.#run, this, this.#dice, this.#dice.drawDurations());
      if (this.#take(move)) return true;
    }
    return false;
  }

  #drawTicks(): number {
    return 2 * this.#longest + this.#dice.below(mostFurtherTicks) + 1;
  }

  #take(move: Move): boolean {
    const run = this.#run;
    const { type, position } = move;
    if (type === "tick") {
      this.#ticks--;
      if (this.#victim < 0 && run.watch.views.some(leads) && this.#dice.chance(0.5)) this.#begin();
      if (this.#advance > 0 && run.nodes[this.#victim]!.timers.includes(this.#advance) && this.#dice.chance(0.7)) {
        // The messages of its start must arrive before the tick.
        this.#restart(this.#dice.pick([...run.nodes.keys()].filter((other) => other !== this.#victim)));
        this.#advance = 0;
        return true;
      }
    }
    if (type === "timeout" && run.isCut && !leads(run.watch.views[position]!) && this.#dice.chance(0.4))
      run.take({ type: "heal", position: -1 });
    if (type !== "deliver") return run.take(move);
    if (this.#isDeaf && position === this.#victim && run.take({ ...move, type: "loss" })) return true;
    const { message } = move.packet!;
    const kind = typeof message === "object" ? (message as { type?: unknown } | null)?.type : message;
    const heard = kind ?? move.packet!.from;
    if (this.#victim >= 0 && this.#advance < 0 && heard !== this.#heard[position] && this.#dice.chance(0.4))
      this.#restart(position);
    this.#heard[position] = heard;
    return run.take(move);
  }

  #begin(): void {
    const run = this.#run;
    const victim = this.#dice.below(run.nodes.length);
    this.#victim = victim;
    if (run.nodes.length > 1 && this.#dice.chance(0.4))
      this.#advance = this.#dice.pick([1, 1 + this.#dice.below(this.#longest)]);
    this.#ticks = this.#drawTicks();
    if (run.has("partitions") && (!run.has("losses") || this.#dice.chance(0.7)))
      run.take({ type: "cut", position: -1, content: drawCut(run, victim, this.#dice) });
    else this.#isDeaf = true;
  }

  /** A request may come first, since one may announce a shutdown. */
  #restart(position: number): void {
    const run = this.#run;
    const dice = this.#dice;
    const requests = run.has("requests") ? run.team.listRequests(position) : [];
    if (requests.length > 0 && dice.chance(0.4))
      run.take({ type: "request", position, content: dice.pick(requests), draw: dice.drawDurations() });
    if (run.has("restarts") && run.take({ type: "crash", position }))
      run.take({ type: "restart", position, draw: dice.drawDurations() });
  }
}
