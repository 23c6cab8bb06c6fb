/** Runs a search to its end, and returns its result. */
export function finish<T>(search: Generator<unknown, T>): T {
  for (;;) {
    const { done, value } = search.next();
    if (done === true) return value;
  }
}
