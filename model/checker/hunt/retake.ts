/** Takes the moves of one run in another, which may lack some of the earlier moves. */
import { canonical } from "../util/canonical-json.ts";
import { chooseMove, type Weights } from "./choose.ts";
import { Dice } from "./dice.ts";
import type { Move, Packet } from "./moves.ts";
import type { Run } from "./run.ts";

/** The most moves that are added before a tick can pass. */
const mostCatchingUp = 50;

const firstPossible: Weights = { ofTick: 0, ofPacket: () => 1, ofTimeout: () => 1 };

/** With these dice, every weight that is offered later wins. */
const withoutChance = new Dice(() => 0);

/**
 * Takes the move of another run, as far as it fits. A message is found by its content, or else by its content without
 * the numbers. What holds up a tick happens first. A move that is impossible is left out.
 */
export function retakeMove(run: Run, move: Move, afterEach: () => void = () => {}): void {
  const take = (one: Move): boolean => {
    const isTaken = run.take(one);
    if (isTaken) afterEach();
    return isTaken;
  };
  if (move.packet !== undefined) {
    const packet = findPacket(run, move.position, move.packet);
    if (packet === undefined) return;
    const isArrival = move.type === "deliver" || move.type === "drop";
    const type = !isArrival ? move.type : run.isStopped(packet, move.position) ? "drop" : "deliver";
    take({ ...move, type, packet, ...(type === "drop" && { torn: undefined }) });
    return;
  }
  for (let left = mostCatchingUp; !take(move) && move.type === "tick" && left > 0; left--) {
    const first = chooseMove(run, firstPossible, withoutChance, 0);
    if (first.type === "tick" || !take(first)) return;
  }
}

const texts = new WeakMap<Packet, string>();

/** A message that is not plain data must not throw here: the checker explains that better. */
function writeMessage(message: unknown): string {
  try {
    return canonical(message);
  } catch {
    return "";
  }
}

function write(packet: Packet): string {
  if (!texts.has(packet)) texts.set(packet, packet.key ?? writeMessage(packet.message));
  return texts.get(packet)!;
}

function findPacket({ nodes, scenario }: Run, position: number, wanted: Packet): Packet | undefined {
  const onLink = nodes[position]!.inbox.filter(({ from }) => from === wanted.from);
  const possible = scenario.network === "fifo" ? onLink.slice(0, 1) : onLink;
  const shape = (packet: Packet): string => write(packet).replaceAll(/\d+/g, "");
  const equal = possible.find((packet) => write(packet) === write(wanted));
  return equal ?? possible.find((packet) => shape(packet) === shape(wanted));
}
