/** The only state of a store: it sets a number if one is given, and returns the earlier one. */
export type Swap = (next: number | null) => number;

export function createSwap(): Swap {
  let value = 0;
  return (next) => {
    const before = value;
    value = next ?? value;
    return before;
  };
}

export interface Client {
  query(next: number | null): Promise<number>;
}

export function createClient(swap: Swap): Client {
  return { query: async (next) => swap(next) };
}
