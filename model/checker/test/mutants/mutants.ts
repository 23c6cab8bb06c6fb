// biome-ignore-all lint/suspicious/noTemplateCurlyInString: what looks like a template is a piece of code.
/**
 * Changes by hand of what decides claims over infinite runs, and of the
 * epochs by their differences that it rests on, each a mistake that one could make.
 * `npm run mutants:liveness` tries them all.
 */
import { posix } from "node:path";
import { shortcuts } from "./shortcuts.ts";

/** One change, in a file of model. */
export interface LivenessMutant {
  readonly file: string;
  /** What is changed: stands in the file once. */
  readonly original: string;
  readonly replacement: string;
  /** Why it is no harm that nobody notices it, where nobody does. */
  readonly harmless?: string;
  /** The test that must notice it. Without one, {@link livenessTests} chooses some. */
  readonly test?: string;
}

const inFile = (file: string, ...changes: readonly (readonly [string, string, string?])[]): readonly LivenessMutant[] =>
  changes.map(([original, replacement, harmless]) => ({
    file: posix.join("model/checker", file),
    original,
    replacement,
    ...(harmless === undefined ? {} : { harmless }),
  }));

export const livenessMutants: readonly LivenessMutant[] = [
  ...inFile(
    "liveness/fair-cycles.ts",
    ["this.#count.enabled(obligation) === members.length", "this.#count.enabled(obligation) > 0"],
    [
      "isStrong[obligation] === false && this.#count.enabled(obligation)",
      "this.#count.enabled(obligation)",
      "a strong duty that can be fulfilled in every state and never is takes all of them away below, too",
    ],
    ["!this.#count.isTaken(obligation) && !(rises && hasEpochs[obligation])", "!this.#count.isTaken(obligation)"],
    ["!this.#count.isTaken(obligation) && !(rises && hasEpochs[obligation])", "!(rises && hasEpochs[obligation])"],
    ["if (strong.length === 0) {", "if (strong.length <= 1) {"],
    ["return !isUnmet;", "return isUnmet;"],
    ["    this.#divideAgain(left);\n", ""],
    ["staying === 0 || staying === to - from", "staying !== 1"],
    ["this.#dead.fill(1, from, to);", "this.#dead.fill(1, from, to - 1);"],
    ["target !== beyond && this.#dead[edge] === 0 &&", "target !== beyond &&"],
    ["through !== undefined && !members.some((state) => through[state] === 1)", "false"],
    [
      "isRandom && this.#graph.hasChoices && this.#removeLeavingSteps",
      "this.#graph.hasChoices && this.#removeLeavingSteps",
    ],
    ["component.filter((state) => within[state] === 1)", "component"],
    ["if (within[state] !== 1 || (through", "if ((through"],
    ["(through !== undefined && through[state] !== 1)", "false"],
    ["while (edge < end && isDue[codes[edge]! >> 1] === 0) edge++;", "edge = end;"],
    ["for (const obligation of this.met) this.#enabled[obligation] = this.#taken[obligation] = 0;", ""],
    ["if (this.#last[obligation] !== state) {", "if (this.#last[obligation] !== -2) {"],
    ["if (isTaken) this.#taken[obligation] = 1;", "this.#taken[obligation] = 1;"],
    ["    this.#put(members, 0);\n    this.#put(left, number);", "    this.#put(left, number);"],
    ["lowers[codes[edge]! >> 1] === true && this.#stays(edge, number)", "lowers[codes[edge]! >> 1] === true"],
    ["while (to < end && (codes[to]! & 1) === 1) to++;", ""],
    ["if (members.length === 1 || this.#hasStep(state, number)) continue;", "if (members.length === 1) continue;"],
    ["this.#waiting.push(Int32Array.of(state));", ""],
    ["members.filter((state) => this.#region[state] === number)", "members"],
    ["this.#enabled[obligation]!++;", "this.#enabled[obligation] = 1;"],
    ["this.#put(members, number);\n    if (through", "if (through"],
  ),
  ...inFile(
    "liveness/components.ts",
    ["to - from === 1 && !isLoop(graph, states[from]!)", "to - from === 1"],
    ["else if (known !== 0 && known < earliest[depth]!) earliest[depth] = known;", ""],
    ["known !== 0 && ", ""],
    ["(dead !== null && dead[edge] === 1)", "false"],
    ["for (let i = 0; i < members.length; i++) this.#met[members[i]!] = unvisited;", ""],
    ["if (back !== met[state]) continue;", "if (back > met[state]!) continue;"],
    ["if (depth >= 0 && back < earliest[depth]!)", "if (false)"],
  ),
  ...inFile(
    "liveness/lasso.ts",
    ["this.#left.size === 0 && this.#outcomes.size === 0", "this.#left.size === 0"],
    ["&& !this.#passes && !this.#lowers", "&& !this.#lowers"],
    ["&& !this.#passes && !this.#lowers", "&& !this.#passes"],
    [
      "for (const obligation of this.#weak) if (!still.has(obligation)) this.#fulfil(obligation);",
      "for (const obligation of this.#weak) this.#fulfil(obligation);",
    ],
    ["obligations.isStrong[obligation] === false)", "obligations.isStrong[obligation] !== null)"],
    ["this.#passes = through !== undefined;", "this.#passes = false;"],
    ["if (this.#obligations.lowers[event] === true) this.#lowers = false;", "this.#lowers = false;"],
    ["if (this.#weak.has(obligation)) still.add(obligation);", "still.add(obligation);"],
    [
      "if (this.#outcomes.delete(edge)) this.#outcomesFrom[state]!--;",
      "if (this.#outcomes.delete(edge)) this.#outcomes.clear();",
    ],
    ["this.#outcomesFrom[state] !== 0 || this.#left.size > 0 ||", "this.#left.size > 0 ||"],
    ["this.#outcomesFrom[state] !== 0 || this.#left.size > 0 ||", "this.#outcomesFrom[state] !== 0 ||"],
  ),
  ...inFile(
    "liveness/lasso.ts",
    ["if (!isRandom) return;", "return;"],
    ["} while (states.at(-1) !== start);", "} while (states.length < 0);"],
    ["if (seen.has(other)) continue;", "if (seen.has(other) || other === from) continue;"],
    ["isLowering(edge) && stays(edge)", "isLowering(edge)"],
    ["!(rises && obligations.hasEpochs[obligation] === true)", "obligations.hasEpochs[obligation] !== true"],
    ["target !== beyond && dead[edge] === 0 &&", "target !== beyond &&"],
    ["while (from > offsets[state]! && (codes[from]! & 1) === 1) from--;", ""],
    ["    open.arrive(targets[edge]!);\n", ""],
  ),
  ...inFile(
    "liveness/obligations.ts",
    ["process < 0 ? own :", "process < 9 ? own :"],
    ['if (type === "fault") return [];', 'if (type === "fault") return obligationsFor("fault", "weak");'],
    ['isStrong.push(obligation === "strong")', "isStrong.push(false)"],
    ['if (obligation === "none") return [];', ""],
    ["withEpochs.push(hasEpochs);", "withEpochs.push(false);"],
    ["lowers: events.map(({ lowers }) => lowers)", "lowers: events.map(() => false)"],
    ['timeout: "timers"', 'timeout: "time"'],
  ),
  ...inFile(
    "liveness/decide.ts",
    ["recovers[state] === 0 && isUnknown[state] === 0", "recovers[state] === 0"],
    ['if (isWhole(graph)) return { verdict: "holds", about };', 'return { verdict: "holds", about };'],
    ["(allRecover || canRecoverPastBounds(graph, recovers, question.good))", "true"],
    ["graph.unfinished === null && (allRecover", "(allRecover"],
    ["graph.unfinished === null && pathOfWaiting", "pathOfWaiting"],
    [": isWhole(graph);", ": true;"],
    [
      "isRandom && find(false) !== null",
      "find(false) !== null",
      "where nothing is random, that is what was looked for already, and not found",
    ],
    ['fairness.durations === "random" && graph.hasChoices', "graph.hasChoices"],
    ["fromTheBeginning: false }, through: bad };", "fromTheBeginning: false } };"],
    ["begins: truthOf(graph, calls!)", "begins: all"],
    ["begins: all, lasts: all, fromTheBeginning: false", "begins: all, lasts: bad, fromTheBeginning: false"],
    ["const repeatsFrom = path.transitions.length - cycle.edges.length;", "const repeatsFrom = 0;"],
    ["space.epochs.least(states.at(-1)!) - space.epochs.least(states[from]!)", "0"],
    ["find(isRandom);\n", "find(false);\n"],
    ['if (isRecurring && finding.verdict === "holds")', "if (isRecurring)"],
  ),
  ...inFile(
    "liveness/graph-search.ts",
    ["if (lasts[target] === 1) visit(edge, waits(target));", "visit(edge, waits(target));"],
    ["begins[state] === 1 && lasts[state] === 1", "begins[state] === 1"],
    ["} else if (!fromTheBeginning) {", "} else {"],
    ["if (isFirst(target)) visit(edge, waits(target));", "if (lasts[target] === 1) visit(edge, waits(target));"],
    ["...from.filter(isFirst).map(waits)", "...[]"],
    ["(node & 1) === 1 && isGoal(node >> 1)", "isGoal(node >> 1)"],
    [
      "if (targets[edge] !== beyond) visit(edge, targets[edge]!);",
      "visit(edge, targets[edge]!);",
      "nothing lasts beyond a bound, nothing leads on from there, and no goal is looked for there",
    ],
  ),
  ...inFile(
    "liveness/state-graph.ts",
    ["isRenamed && target !== beyond ?", "false ?"],
    ["if ((code & 1) === 1) this.hasChoices = true;", ""],
    ["if (this.targets[edge] === beyond && dead?.[edge] !== 1) return true;", ""],
    ["if (state >= this.expanded) return true;", "if (state >= this.size) return true;"],
    ["unfinished === null && expanded === size && cut === 0", "unfinished === null && cut === 0"],
    [
      "unfinished === null && expanded === size && cut === 0",
      "expanded === size && cut === 0",
      "who is stopped before the end leaves states behind that are not expanded",
    ],
    ["unfinished === null && expanded === size && cut === 0", "unfinished === null && expanded === size"],
    [
      "isRenamed && target !== beyond ?",
      "isRenamed ?",
      "an edge that leads beyond a bound stays in no component, and only one that does lowers forever",
    ],
  ),
  ...inFile(
    "liveness/obligations.ts",
    ["(flags & otherOutcome) === 0", "false"],
    ["(flags & otherOutcome) === 0", "true"],
    ["key: arrivalKey(position, label)", "key: arrivalKey(0, label)"],
    ["key: arrivalKey(position, label)", "key: arrivalKey(position, 0)"],
    ['${event.lowers ? "/lowers" : ""}', ""],
    [
      'event.type === "fault" && !event.lowers',
      'event.type === "fault"',
      "a fault comes so often and no more: none is on a cycle",
    ],
    ["least !== Number.POSITIVE_INFINITY, lowers: false", "true, lowers: false"],
    ["least !== Number.POSITIVE_INFINITY, lowers: false", "false, lowers: false"],
    ['step === "deliver" ? position : -1', "position"],
    ["`timeout/${position}/${label}`", "`timeout/${position}`"],
    ["`timeout/${position}/${label}`", "`timeout/${label}`"],
    ["`start/${position}`", '"start"'],
    ['this.#codeOfGlobal(kind, "heal")', 'this.#codeOfGlobal(kind, "tick")'],
    ["kind === transitionKinds.free || kind === transitionKinds.cutOff", "kind === transitionKinds.free"],
    ["${label >> 2}`", "${label}`"],
  ),
  ...inFile(
    "liveness/graph-search.ts",
    ["starts[state + 1]! += starts[state]!", "starts[state + 1]! += 0"],
    ["if (can[state] === 1) waiting[left++] = state;", "if (can[state] === 1 && state > 0) waiting[left++] = state;"],
  ),
  ...inFile(
    "trace/trace.ts",
    ["canonical(state) !== canonical(is.state) || canonical(answered)", "canonical(answered)"],
    [" || canonical(answered) !== canonical(effects)", ""],
    ["if (!isBack(from, before, { rise: trace.epochsRise, epochs }))", "if (false)"],
    ["epochs.message(fromJson(envelope.message), shift, size)", "envelope.message"],
    ["from.cut]) === canonical([there, to.cut])", "null]) === canonical([there, null])"],
  ),
  ...inFile(
    "liveness/check-lasso.ts",
    ["const last = states.findLastIndex(isGood);", "const last = -1;"],
    ["states.slice(repeatsFrom).every(isGood)", "states.every(isGood)"],
    ["Math.max(repeatsFrom + 1, states.length - 1)", "states.length - 1"],
    [
      "isStrong[obligation] === true || possibleIn.every((left) => left.has(obligation))",
      "possibleIn.every((left) => left.has(obligation))",
    ],
    ["isStrong[obligation] === true || possibleIn.every((left) => left.has(obligation))", "true"],
    ["!(epochsRise && hasEpochs[obligation] === true)", "true"],
    ['fairness.durations !== "random" || epochsRise', "true"],
    [
      "options[i]!.findIndex((option) => option.action === wanted && option.target === target)",
      "options[i]!.findIndex((option) => option.action === wanted)",
    ],
    ["return isOpen ?", "return false ?"],
  ),
  ...inFile(
    "liveness/stays-after.ts",
    ['type === "fault" || type === "heal"', 'type === "fault"'],
    ["isUnsettled[state] === 0 || isOngoing[state] === 1", "isUnsettled[state] === 0"],
    ["isUnsettled[targets[edge]!] === 1 || !holds(from)", "isUnsettled[targets[edge]!] === 1"],
    ["isUnsettled[targets[edge]!] === 1 || !holds(from)", "true"],
    ["weights[targets[edge]!]! += 1 / (to - from)", "weights[targets[edge]!]! += 1"],
  ),
  ...inFile(
    "liveness/expected-ticks.ts",
    ["return this.#part.holds(from) ? this.#falls[this.#graph.targets[edge]!]! : 1;", "return 1;"],
    ["isFault[edge] === 0 && (codes[edge]! & 1) === 0", "isFault[edge] === 0"],
    ["values === this.#falls && !holds(state)", "false"],
  ),
  ...inFile(
    "liveness/linear-equations.ts",
    ["let [before, slowest] = [0, 0];", "let [before, slowest] = [Number.POSITIVE_INFINITY, 0];"],
    ["if (column === row) own += weights[i]!;", "if (column === row) continue;"],
  ),
  ...inFile(
    "liveness/longest-paths.ts",
    ["if (component !== 0) flags |= this.#flags.at(component - 2);", "if (component !== 0) flags |= 0;"],
    ["if (repeatsBy >= 0) flags |= 2;", ""],
    [
      "if (this.#dead !== null && this.#dead[edge] === 1) continue;",
      "",
      "ticks after another fault are also counted from that fault, and the greatest number is the same",
    ],
    ["if (leavesBy >= 0 && total <= longest) continue;", "if (leavesBy >= 0) continue;"],
  ),
  ...inFile(
    "reduction/epochs/relative.ts",
    ["this.shift(state, -by);", "if (by > 1) this.shift(state, -by);"],
    [
      "this.shiftedHistories(environments.historyValues[environment]!, by);",
      "environments.historyValues[environment]!;",
    ],
  ),
  ...inFile(
    "state-space/epochs.ts",
    ['overwritten < 0 ? overwritten : of("durable", overwritten)', "overwritten"],
    ['if (overwritten >= 0) found.push(["durable", overwritten]);', ""],
    ["inbox.map((envelope) => [", "inbox.slice(1).map((envelope) => ["],
    ['status === "gone" ? local :', 'status !== "up" ? local :'],
    ['if (status !== "gone") found.push', 'if (status === "up") found.push'],
    ["Math.max(0, greatest - least + 1)", "Math.max(0, greatest - least)"],
    ["return by < 0 ? -2 * by : 2 * by + 1;", "return Math.abs(by);"],
    ["if (text !== canonical(value)) throw", "if (text === null) throw"],
  ),
  ...inFile(
    "reduction/epochs/protocol-check.ts",
    ["done.boots < callLog.boots.length", "false"],
    ["done.durables < callLog.durables.length", "false"],
    ["done.leaderships < callLog.leaderships.length", "false"],
    ["if (durable < 0) return;", "if (durable >= -1) return;"],
  ),
  ...inFile("reduction/epochs/history-check.ts", ["this.#done < moved.length", "false"]),
  ...inFile("reduction/epochs/gaps.ts", ["raises.map((periods)", "[0].map((periods)"]),
  ...inFile(
    "reduction/claim-check.ts",
    ["throw new ClaimRefusal(code, name, message);", "continue;"],
    ["if (isComposed) further(image);", ""],
  ),
  ...inFile(
    "reduction/symmetry/epoch-check.ts",
    ["if (other.least === least && other.greatest === greatest) continue;", "continue;"],
    ["other.least === least && other.greatest === greatest", "other.least === least"],
    ["if (shifted === renamed) continue;", "continue;"],
    ["images.of(generator, after)", "after"],
  ),
];

/** The weakened conditions of shortcuts. */
export const shortcutMutants: readonly LivenessMutant[] = shortcuts.flatMap(({ test, weakened }) =>
  weakened.flatMap(([file, ...change]) =>
    inFile(file, change).map((mutant) => ({ ...mutant, test: posix.join("model/checker/test", test) })),
  ),
);

/** The changes that this run tries: those of shortcuts if `INTERREGNUM_MUTANTS` says so. */
export const chosenMutants = process.env["INTERREGNUM_MUTANTS"] === "shortcuts" ? shortcutMutants : livenessMutants;

const engine = ["model/checker/test/reduction/epochs.test.ts", "model/checker/test/reduction/symmetric-epochs.test.ts"];
const retaking = ["model/checker/test/liveness/doubts.test.ts"];
const timing = ["model/checker/test/liveness/stays-after.test.ts"];
const liveness = [
  "model/checker/liveness/*.test.ts",
  "model/checker/test/liveness/fair-cycles.test.ts",
  "model/checker/test/liveness/lasso.test.ts",
  "model/checker/test/liveness/liveness.test.ts",
  "model/catalogue/known/liveness.test.ts",
  engine[0]!,
];

/** The tests that a change has to pass unnoticed, those first that take the least time; all of them without a change. */
export function livenessTests(mutant: LivenessMutant | undefined): readonly string[] {
  if (mutant?.test !== undefined) return [mutant.test];
  if (chosenMutants === shortcutMutants) return [...new Set(shortcutMutants.map(({ test }) => test!))];
  if (mutant === undefined) return [...liveness, ...engine.slice(1), ...retaking, ...timing];
  if (mutant.file === "model/checker/liveness/check-lasso.ts") return retaking;
  if (/(stays-after|expected-ticks|linear-equations|longest-paths)\.ts$/.test(mutant.file)) return timing;
  return /^model\/checker\/(liveness|trace)\//.test(mutant.file) ? liveness : engine;
}
