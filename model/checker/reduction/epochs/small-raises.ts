/**
 * Tests that no low epoch and no narrow gap is special.
 *
 * The tests of `gaps.ts` raise epochs by 1, 1,000 and 10^12. So they miss a protocol that behaves differently only in the
 * term 20, or only if a message is 6 terms ahead, or that sorts its terms as texts. These tests use the raises from 2 to 100.
 *
 * That would be too slow for every call. So the first call of each kind gets all these raises. The other calls take turns
 * with the raises, and share a fixed number of them. A small protocol has few calls, so each of them gets all raises.
 */
import type { Model } from "../../../../spec/model.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import type { StateSpace } from "../../state-space/state-space.ts";
import { alikeAcrossGaps, alikeInAllEpochs, listOpeningsAbove, type Trial, widenGaps } from "./gaps.ts";
import { EpochsCheck } from "./protocol-check.ts";
import { RelativeEpochs } from "./relative.ts";

const raises = Array.from({ length: 99 }, (_, i) => i + 2);

/** The calls that are not the first of their kind share this many raises. */
const sharedRaises = 3_000;

/** A protocol with more kinds of call probably has data in the types of its messages. */
const mostKinds = 200;

/**
 * Tests the calls of a state space with small raises.
 *
 * @param pinned - the highest epoch that keeps its number, or -1
 * @throws ProtocolError if an epoch or the width of a gap is special
 */
export function testSmallRaises<V extends Vocabulary>(
  space: StateSpace<V>,
  model: Model<V>,
  widest: number,
  pinned: number,
): void {
  const { steps, boots, durables, leaderships } = space.protocol.callLog;
  const calls = 1 + steps.length + boots.length + durables.length + leaderships.length;
  const listOpenings = (epochs: readonly number[]): readonly number[] => listOpeningsAbove(pinned, epochs, widest);
  // The first opening is below all epochs that can move, and the last is above them.
  const trials = [
    takeTurns(alikeInAllEpochs(1), calls, (epochs) => listOpenings(epochs).slice(0, 1)),
    takeTurns(alikeAcrossGaps(widest, pinned), calls, (epochs) => listOpenings(epochs).slice(1, -1)),
  ];
  for (const trial of trials) new EpochsCheck(space, model, new RelativeEpochs(space, space.epochs!), trial).run();
}

/** A test with the error of another one, that widens the gaps at some openings by the small raises. */
function takeTurns(other: Trial, calls: number, listOpenings: (epochs: readonly number[]) => readonly number[]): Trial {
  const share = Math.min(raises.length, sharedRaises / calls);
  const kinds = new Set<string>();
  let due = 0;
  let turn = 0;
  const choose = (kind: string): readonly number[] => {
    if (!kinds.has(kind) && kinds.size < mostKinds) {
      kinds.add(kind);
      return raises;
    }
    due += share;
    return Array.from({ length: Math.floor(due) - turn }, () => raises[turn++ % raises.length]!);
  };
  return {
    ...other,
    name: `${other.name} by small raises`,
    // The calls that follow a call in its transition are tested by themselves.
    isOfShifts: true,
    raisingsOf: (epochs, kind = () => "") => {
      const openings = listOpenings(epochs());
      if (openings.length === 0) return [];
      return choose(kind()).flatMap((by) => openings.map((opening) => widenGaps([opening], by)));
    },
  };
}
