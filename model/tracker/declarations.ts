/** Turns places into the functions that a user would have declared, and the reverse. */
import type { Shift } from "../../spec/epochs.ts";
import type { Rename } from "../../spec/symmetry.ts";
import type { ProcessId } from "../../spec/vocabulary.ts";
import { farRaise } from "../checker/reduction/epochs/gaps.ts";
import { shiftBy } from "../checker/state-space/epochs.ts";
import type { Epochs, Places } from "./guess.ts";
import type { Place } from "./places.ts";
import { type Maker, mapNumbers, mayBeEpoch, opaque } from "./values.ts";

/** A value with each of its epochs replaced. */
export function shiftEpochs(value: unknown, root: Place, epochs: Epochs, shift: PlacedShift): unknown {
  return mapNumbers(value, root, (number, place) => shiftNumber(number, place, epochs, shift));
}

/** The same for one number. Its remainder stays. */
export function shiftNumber(number: unknown, place: Place, epochs: Epochs, shift: PlacedShift): unknown {
  const period = epochs.get(place);
  if (period === undefined || period === opaque || !mayBeEpoch(number)) return number;
  return period * shift(Math.floor(number / period), place) + (number % period);
}

type PlacedShift = (epoch: number, place: Place) => number;

/** The places in a value whose numbers a declared function shifts. */
export function listShifted(value: unknown, root: Place, shift: (value: unknown, by: Shift) => unknown): Place[] {
  const found: Place[] = [];
  mapNumbers(shift(value, shiftBy(farRaise)), root, (number, place) => {
    if (mayBeEpoch(number) && number >= farRaise) found.push(place);
  });
  return found;
}

/** A value with each name of a process replaced. The keys of an object are names if all of them can be. */
export function renameProcesses(
  value: unknown,
  root: Place,
  { names, unsorted }: Places,
  processes: readonly ProcessId[],
  rename: Rename,
): unknown {
  const isName = (number: unknown): number is ProcessId => processes.includes(number as ProcessId);
  const keepOrder = <T>(
    items: readonly T[],
    place: Place,
    first: string,
    keyOf: (item: T) => unknown,
  ): readonly T[] => {
    const isSorted = !unsorted.has(place) && names.has(place.within(first)) && items.map(keyOf).every(isName);
    return isSorted ? items.toSorted((one, other) => Number(keyOf(one)) - Number(keyOf(other))) : items;
  };
  const maker: Maker = {
    list: (items, place) => keepOrder(items, place, "[0]", (item) => item),
    set: (members, place) => new Set(keepOrder(members, place, "[keys]", (member) => member)),
    map: (entries, place) => new Map(keepOrder(entries, place, "[keys]", ([key]) => key)),
    object(fields) {
      const isByProcess = fields.every(([key]) => /^\d+$/.test(key) && isName(Number(key)));
      return Object.fromEntries(isByProcess ? fields.map(([key, part]) => [rename(Number(key)), part]) : fields);
    },
  };
  const replace = (number: unknown, place: Place): unknown =>
    names.has(place) && isName(number) ? rename(number) : number;
  return mapNumbers(value, root, replace, maker);
}
