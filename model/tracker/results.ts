/** What the numbers in the result of a call need. */
import { type Kind, tolerance } from "./needs.ts";
import { wishCommonPeriod } from "./periods.ts";
import { type Place, roots } from "./places.ts";
import { currentUses, type Form, formOf, noteObstacle, problems, type Wish } from "./sealed.ts";
import { beyondEpochs, mayBeEpoch, opaque } from "./values.ts";

/** @param period - that of the place; `undefined` if it holds no epochs */
export function checkResult(number: unknown, place: Place, period: number | undefined, kind: Kind): void {
  if (period === opaque) return;
  const form = formOf(number);
  if (form === undefined) checkPlain(number as number, place, period);
  else checkSealed(form, place, period, kind);
}

function checkSealed(form: Form, place: Place, period: number | undefined, kind: Kind): void {
  const uses = currentUses();
  const { offset, minus, plus, stack } = form;
  const refuse = (problem: string, wish?: Wish): void => {
    uses.obstacle ??= { problem, place: form.place, stack, wish };
  };
  const raise = Math.floor(offset / form.period);
  if (minus > 0 || plus === 0) refuse(problems.distance);
  else if (!Number.isInteger(offset)) refuse(problems.size);
  else if (form.period !== (period ?? 1)) refuse(problems.size, wishCommonPeriod(form, { place, period: period ?? 1 }));
  else if (raise < 0) refuse("lowers a term");
  else if (raise > (kind === "claim" ? 0 : tolerance.raise)) refuse(`raises a term by ${offset}`);
  else if (period === undefined) refuse(`uses a term as “${place.field}”`);
  else uses.raise = Math.max(uses.raise, raise);
}

/** A fixed epoch is special. */
function checkPlain(number: number, place: Place, period: number | undefined): void {
  if (place === roots.epoch && number >= beyondEpochs) noteObstacle(`gives the epoch ${number}, which is too high`);
  if (period === undefined || !mayBeEpoch(number)) return;
  const uses = currentUses();
  const epoch = Math.floor(number / period);
  uses.special = Math.max(uses.special, epoch);
  if (epoch > tolerance.special) noteObstacle(`sets “${place.field}” to the fixed term ${number}`, place);
}
