/** Chooses the next move that needs no budget: a start, an arrival, a timeout or a tick. */
import type { Dice } from "./dice.ts";
import type { Move, Packet } from "./moves.ts";
import type { Run } from "./run.ts";

/** How likely each kind of move is. A move with the weight 0 is not chosen. */
export interface Weights {
  ofPacket(packet: Packet, position: number): number;
  ofTimeout(position: number): number;
  /** Of a tick while other moves are possible. Without any, the tick is chosen. */
  readonly ofTick: number;
}

const tick: Move = { type: "tick", position: -1 };

/** Scratch space, by sender: whether an earlier message of that link is in flight. */
const isBehind = new Uint8Array(128);

/** Whether a move replaces the one that was chosen so far. `total` includes its weight. */
function wins(weight: number, total: number, dice: Dice): boolean {
  return weight > 0 && (weight === total || dice.fraction() * total < weight);
}

/** A move by weight. It may still be impossible: it can lead beyond a bound, and a tick may have to wait. */
export function chooseMove(run: Run, weights: Weights, dice: Dice, draw: number): Move {
  const { nodes, scenario, watch } = run;
  const isOrdered = scenario.network === "fifo";
  let total = weights.ofTick;
  let chosenAt = -1;
  let chosenPacket: Packet | undefined;
  let chosenTimer = -1;
  for (let position = 0; position < nodes.length; position++) {
    const { inbox, timers } = nodes[position]!;
    const isWaiting = watch.views[position]!.status === "waiting";
    for (let timer = isWaiting ? -1 : 0; timer < timers.length; timer++) {
      if (timer >= 0 && timers[timer] !== 0) continue;
      const weight = weights.ofTimeout(position);
      total += weight;
      if (!wins(weight, total, dice)) continue;
      chosenAt = position;
      chosenPacket = undefined;
      chosenTimer = timer;
    }
    if (isWaiting || inbox.length === 0) continue;
    for (let from = 0; from < nodes.length; from++) isBehind[from] = 0;
    for (const packet of inbox) {
      if (isOrdered && isBehind[packet.from] === 1) continue;
      isBehind[packet.from] = 1;
      const weight = weights.ofPacket(packet, position);
      total += weight;
      if (!wins(weight, total, dice)) continue;
      chosenAt = position;
      chosenPacket = packet;
    }
  }
  if (chosenAt < 0) return tick;
  if (chosenPacket !== undefined) {
    const type = run.isStopped(chosenPacket, chosenAt) ? "drop" : "deliver";
    return { type, position: chosenAt, packet: chosenPacket, draw };
  }
  if (chosenTimer < 0) return { type: "start", position: chosenAt, draw };
  return { type: "timeout", position: chosenAt, content: nodes[chosenAt]!.timerNames[chosenTimer], draw };
}
