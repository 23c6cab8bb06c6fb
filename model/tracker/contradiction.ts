/**
 * Looks for a use of an epoch that contradicts a declared `epochs`.
 *
 * The tests of a declaration try only some shifts, so they miss `term === 5000`. The tracker sees that comparison in any term.
 * It may be harmless, as before a log line. So the declaration only counts as false if it fails its test at that term.
 */
import type { Vocabulary } from "../../spec/vocabulary.ts";
import type { Examination, Setting } from "../checker/all-epochs/index.ts";
import { alikeInAllEpochs, raiseAll } from "../checker/reduction/epochs/gaps.ts";
import { EpochsCheck } from "../checker/reduction/epochs/protocol-check.ts";
import { RelativeEpochs } from "../checker/reduction/epochs/relative.ts";
import type { StateSpace } from "../checker/state-space/state-space.ts";
import { InputError } from "../checker/util/errors.ts";
import { NewCalls } from "./calls.ts";
import type { TrackedCopy } from "./copy/tracked-copy.ts";
import { listShifted } from "./declarations.ts";
import { roots } from "./places.ts";
import { problems, Uses } from "./sealed.ts";
import { walkThroughElections } from "./walk.ts";

/** Such a use in the calls of a walk, at best one that fails the test. */
export function examineDeclaration(copy: TrackedCopy, setting: Setting): Examination {
  const { model, scenario } = setting;
  const declared = model.epochs!;
  // A declaration does not say which places have the period, and which count its rounds.
  if (declared.period !== undefined) return {};
  const space = walkThroughElections(setting);
  const calls = new NewCalls(space.protocol);
  const shifted = [...calls.listValues()].flatMap(([value, root]) => {
    const part = root.path as "state" | "message" | "durable";
    return listShifted(value, root, (one, by) => declared[part]?.(one, by, scenario.nodes));
  });
  const epochs = new Map([roots.epoch, ...shifted].map((place) => [place, 1]));
  const { saturation } = declared;
  const tolerance = {
    // The usual tests notice if 0 is special, and libraries such as Immer test every value for truth.
    special: 0,
    reach: (saturation ?? Number.POSITIVE_INFINITY) - 1,
    problems: [problems.size, ...(saturation === undefined ? [] : [problems.distance])] as readonly string[],
  };
  // By the highest epoch that is special in a call.
  const found = new Map<number, string>();
  let unfollowed: string | undefined;
  for (const call of calls.listCalls()) {
    // Without restarts, a process starts only in its first epoch.
    if (call.kind === "start" && scenario.restarts === 0) continue;
    const uses = copy.check(call, epochs, new Uses(tolerance));
    unfollowed ??= copy.findChangedVariable(true);
    const { obstacle, special } = uses;
    if (obstacle === null || found.has(special)) continue;
    if (!tolerance.problems.includes(obstacle.problem)) {
      // The call has ended early in the copy, or has gone another way. Whatever comes later in it is unseen.
      unfollowed ??= copy.describe(call, epochs, uses, { special: tolerance.special, reach: tolerance.reach });
      continue;
    }
    const use = copy.describe(call, epochs, uses, { ...tolerance, special: Math.max(0, special - 1) });
    const error = testAround(space, setting, special);
    if (error !== undefined) return { contradiction: use, error };
    found.set(special, use);
  }
  const [contradiction] = found.values();
  return contradiction === undefined ? { unfollowed } : { contradiction };
}

/** Repeats all calls with each of their epochs at a special one, and just above it. Returns the error of that test, if any. */
function testAround(space: StateSpace<Vocabulary>, { model }: Setting, special: number): InputError | undefined {
  const raisingsOf = (epochs: () => readonly number[]) =>
    epochs()
      .flatMap((epoch) => [special - epoch, special + 1 - epoch])
      .filter((by) => by > 0)
      .map(raiseAll);
  const trial = { ...alikeInAllEpochs(1), name: `shifts to ${special}`, raisingsOf };
  try {
    new EpochsCheck(space, model, new RelativeEpochs(space, space.epochs!), trial).run();
    return undefined;
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}
