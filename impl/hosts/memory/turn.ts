/**
 * Returns a function that says whether promises have had time to settle since this call. That takes a number of
 * microtasks, and no timer, so that the answer is the same in each run of a test.
 */
export function watchForTurn(): () => boolean {
  let left = 32;
  const count = (): void => {
    left -= 1;
    if (left > 0) void Promise.resolve().then(count);
  };
  count();
  return () => left === 0;
}
