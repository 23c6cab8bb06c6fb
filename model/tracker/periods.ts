/** Which longer period would let the tracker follow a use. A wish needs no proof, since the call is then checked again. */
import type { Form, Wish } from "./sealed.ts";

type Periodic = Pick<Form, "place" | "period">;

/** For two numbers with different periods that meet. */
export function wishCommonPeriod(one: Periodic, other: Periodic): Wish {
  const factor = findFactor(other.period, one.period);
  return factor > 1
    ? { place: other.place, factor, isDivisor: false }
    : { place: one.place, factor: findFactor(one.period, other.period), isDivisor: false };
}

/** For a number that is divided by a positive integer. */
export function wishMultiple({ place, period }: Periodic, divisor: number): Wish {
  return { place, factor: findFactor(period, divisor), isDivisor: true };
}

/** The least factor that makes a period a multiple of a divisor. */
function findFactor(period: number, divisor: number): number {
  return divisor / findCommonDivisor(period, divisor);
}

function findCommonDivisor(one: number, other: number): number {
  return other === 0 ? one : findCommonDivisor(other, one % other);
}
