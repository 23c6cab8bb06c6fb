/** What a process changes in a result travels with its next call, as the fields of a document do with `save`. */
import { isDeepStrictEqual } from "node:util";
import { copyData } from "../run/values.ts";

/** The copy that a process has of some data within a result. */
interface Loan {
  readonly copy: object;
  /** Both, when they last agreed. */
  lastCopy: unknown;
  lastData: unknown;
}

export class Changes {
  readonly #send: (value: unknown) => unknown;
  /** Each sends a field, and returns the function that lets it arrive. */
  readonly #fields: (() => () => void)[] = [];
  readonly #loans = new Map<object, Loan>();

  constructor(send: (value: unknown) => unknown) {
    this.#send = send;
  }

  /** @param members - has the value for the process until it has arrived */
  set(target: object, members: object, name: string | symbol, value: unknown): void {
    this.#fields.push(() => {
      const sent = this.#send(value);
      return () => Reflect.set(target, name, sent) && forget(members, name, value);
    });
  }

  delete(target: object, members: object, name: string | symbol): void {
    this.#fields.push(() => () => Reflect.deleteProperty(target, name) && forget(members, name, undefined));
  }

  /** A copy of data, which the process may change. It gets a new one only if the data has changed, and the copy has not. */
  lend(data: object, copy: () => object): object {
    const loan = this.#loans.get(data);
    if (loan !== undefined && (isDeepStrictEqual(data, loan.lastData) || hasChanged(loan))) return loan.copy;
    const made = copy();
    this.#loans.set(data, { copy: made, lastCopy: copyData(made), lastData: copyData(data) });
    return made;
  }

  /** Sends all changes. Returns the function that lets them arrive. */
  take(): () => void {
    if (this.#fields.length + this.#loans.size === 0) return doNothing;
    const arrivals = this.#fields.splice(0).map((send) => send());
    for (const [data, loan] of this.#loans) {
      if (!hasChanged(loan)) continue;
      const sent = this.#send(loan.copy);
      loan.lastCopy = copyData(loan.copy);
      arrivals.push(() => {
        if (Array.isArray(data)) data.length = 0;
        for (const key of Object.keys(data)) Reflect.deleteProperty(data, key);
        loan.lastData = copyData(Object.assign(data, sent));
      });
    }
    return () => {
      for (const arrive of arrivals) arrive();
    };
  }
}

function doNothing(): void {}

function hasChanged({ copy, lastCopy }: Loan): boolean {
  return !isDeepStrictEqual(copy, lastCopy);
}

function forget(members: object, name: string | symbol, value: unknown): void {
  if (Reflect.get(members, name) === value) Reflect.deleteProperty(members, name);
}
