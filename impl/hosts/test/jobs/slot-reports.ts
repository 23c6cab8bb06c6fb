const patterns = { missed: /has missed the slot/, failed: /(has|counts as) failed\n/, retried: / in attempt \d+ of / };

/** Whether one of the warnings of a job says that a slot was missed, has failed, or will be retried. */
export function isReported(warnings: readonly string[], slot: number, as: keyof typeof patterns): boolean {
  return warnings.some((warning) => {
    const times = (warning.match(/\d{4}-\S+Z/g) ?? []).map(Date.parse);
    return patterns[as].test(warning) && times[0]! <= slot && slot <= times.at(-1)!;
  });
}
