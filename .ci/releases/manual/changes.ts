/**
 * The programs of the released manual that today's package breaks on purpose. Change each one here exactly as its step
 * in CHANGELOG.md says. Empty the list at the next release.
 */

export interface Change {
  /** The page of the released manual, such as `docs/guides/cron-job.md`. */
  readonly page: string;
  /** A text that stands exactly once in the programs of that page. */
  readonly before: string;
  readonly after: string;
}

export const changes: readonly Change[] = [
  {
    page: "docs/reference/hosts/jobs.md",
    before: 'name: "migration-12", at: 0,',
    after: 'name: "migration-12", at: 0, toleranceMs: 0,',
  },
];
