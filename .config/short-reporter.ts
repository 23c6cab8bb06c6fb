/**
 * The reporter of `npm test`. Vitest calls the long tests "skipped", as if something were missing. This reporter counts
 * them in a line of their own. A short test that is skipped is still reported as skipped.
 */
import type { RunnerTask, RunnerTestFile } from "vitest";
import { DefaultReporter, type TestModule } from "vitest/node";

const isLong = (task: RunnerTask): boolean => task.mode === "skip" && task.tags?.includes("long") === true;

function listTests(task: RunnerTask): RunnerTask[] {
  return "tasks" in task ? task.tasks.flatMap(listTests) : [task];
}

/** A file that failed is always shown, also if it could not define a test. */
function isShown(file: RunnerTestFile): boolean {
  return file.result?.state === "fail" || !listTests(file).every(isLong);
}

export default class ShortReporter extends DefaultReporter {
  constructor() {
    // The summary that a terminal shows during the run would count the long tests as skipped.
    super({ summary: false });
  }

  override printTestModule(module: TestModule): void {
    const { file } = this.ctx.state.idMap.get(module.id)!;
    const short = listTests(file).filter((test) => !isLong(test));
    const hasPassed = module.state() === "passed" && short.every(({ result }) => result?.state === "pass");
    if (hasPassed) this.log(` ✓ ${file.name} (${short.length} passed)`);
    else if (isShown(file)) super.printTestModule(module);
  }

  override reportTestSummary(files: RunnerTestFile[], errors: unknown[], leakCount: number): void {
    const withoutLongTests = (file: RunnerTestFile): RunnerTestFile => ({
      ...file,
      tasks: listTests(file).filter((test) => !isLong(test)),
    });
    super.reportTestSummary(files.filter(isShown).map(withoutLongTests), errors, leakCount);
    const long = files.flatMap(listTests).filter(isLong).length;
    if (long > 0)
      this.log(`Longer tests that were not run: ${long.toLocaleString("en")}. Run them with: .ci/run --full\n`);
  }
}
