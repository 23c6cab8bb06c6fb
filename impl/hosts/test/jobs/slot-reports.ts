/** Whether one of the warnings of a job says that a slot was missed, or has failed. */
export function isReported(warnings: readonly string[], slot: number, as: "missed" | "failed"): boolean {
  const pattern = as === "missed" ? /has missed the slot/ : /(has|counts as) failed\n/;
  return warnings.some((warning) => {
    const times = (warning.match(/\d{4}-\S+Z/g) ?? []).map(Date.parse);
    return pattern.test(warning) && times[0]! <= slot && slot <= times.at(-1)!;
  });
}
