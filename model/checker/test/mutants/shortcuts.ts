// biome-ignore-all lint/suspicious/noTemplateCurlyInString: what looks like a template is a piece of code.
/**
 * The shortcuts of the checker, each with the reason why it is sound. `npm run mutants:shortcuts` weakens the
 * conditions of each, and `npm run bench -- shortcuts` measures the gains: see `gains.ts`.
 */

/** A change of a file, whose path is relative to `model/checker`. The original text stands there once. */
export type Edit = readonly [file: string, original: string, replacement: string];

/** A way in which the explorer leaves out work. */
export interface Shortcut {
  readonly name: string;
  /** The test that notices each of `weakened`, relative to `model/checker/test`. */
  readonly test: string;
  readonly weakened: readonly Edit[];
  /** How to turn it off, and a name in `workloads.ts` on which that costs time. Absent if users choose it. */
  readonly gain?: { readonly off: Edit; readonly workload: string };
}

const code = "explicit/expansion/expansion-code.ts";
const sleepSets = "explicit/expansion/sleep-sets.ts";
const table = "explicit/expansion/successor-table.ts";
const filter = "explicit/expansion/claim-filter.ts";
const looks = "explicit/expansion/evaluated-looks.ts";
const states = "state-space/state-claims.ts";
const steps = "state-space/step-claims.ts";
const entry = "all-epochs/index.ts";
const oneSearch = "all-epochs/search.ts";
const reduced = "all-epochs/reduced-space.ts";
const answers = "all-epochs/answers.ts";
const standIns = "all-epochs/latest-leaders.ts";
const forgetful = "all-epochs/forgetful.ts";
const runs = "all-epochs/infinite-runs.ts";
const graphs = "decide/epoch-graphs.ts";
const calls = "reduction/epochs/protocol-check.ts";
const saturation = "reduction/epochs/saturation.ts";
const operators = "../tracker/operators.ts";
const needs = "../tracker/needs.ts";
const tracking = "../tracker/tracking.ts";
const learner = "../tracker/learner.ts";
const results = "../tracker/results.ts";
const trackedCopy = "../tracker/copy/tracked-copy.ts";
const rewrite = "../tracker/copy/rewrite.ts";
const standInsOfCopy = "../tracker/copy/followed.ts";
const zone = "../tracker/one-term/zone.ts";
const ranks = "../tracker/one-term/ranks.ts";
const ownGraphs = "../tracker/one-term/graphs.ts";
const conflicts = "../tracker/one-term/conflicts.ts";
const leaders = "../tracker/one-term/leaders.ts";
const functions = "../tracker/one-term/functions.ts";
const localClaims = "../tracker/one-term/local-claims.ts";
const oneProcess = "../tracker/one-term/one-process.ts";
const oneTermStep = "decide/steps/one-term.ts";
const search = "search/shown.test.ts";
const reduction = "reduction/shown.test.ts";

export const shortcuts: readonly Shortcut[] = [
  {
    name: "compiled code",
    // It expands states from tables. The tables are filled by the code that runs otherwise. A missing entry is asked
    // for, never guessed.
    test: search,
    weakened: [
      [table, "forgets ? cells.afterForgetting(position, cell) : cell", "cell"],
      ["explicit/expansion/batch.ts", "if (!isOpen) this.#changes.add", "this.#changes.add"],
    ],
    // Measured gain: 8.4.
    gain: { off: ["explicit/breadth-first.ts", "mayCompile !== false && canCompile", "false"], workload: "reference" },
  },
  {
    name: "sleep sets",
    // They take only one order of steps that commute. Every state is still found, at the same depth. A step is
    // skipped only if the change that it makes in this state needs no evaluation, and changes no history variable.
    test: search,
    weakened: [
      [code, "(sleepSet >>> ${i * bits}) & all${i}", "(sleepSet >>> ${i * bits}) & ${mask}"],
      [table, "if (evaluator.isClosedFor(change)) mask", "if (change >= 0) mask"],
      [sleepSets, "if (code[bAfterA + target] !== code[aAfterB + target]) continue;", ""],
      [sleepSets, "if (!sendsAlike(code, atA, aAfterB) || !sendsAlike(code, atB, bAfterA)) continue;", ""],
    ],
    // Measured gain: 1.5.
    gain: { off: [sleepSets, "return !space.isBoundedTogether &&", "return false &&"], workload: "reference" },
  },
  {
    name: "steps to the same state",
    // They are not looked up. No process and no budget has changed, so the state is stored already.
    test: search,
    weakened: [[code, '${each((j) => `(n${j} ^ c${j})`, " | ")} | (ne ^ e)', "(ne ^ e)"]],
    // Measured gain: 1.2.
    gain: { off: [code, "if (${isIdle(i)}) continue;", ""], workload: "Raft, slow network" },
  },
  {
    name: "stored answers about states",
    // A predicate is a function of what it reads. The checker records that, and reuses an answer only where all of it
    // is equal.
    test: search,
    weakened: [
      [states, "else if (lastRead.state) byObservations |= 1 << claim;", ""],
      [states, "else if (lastRead.inbox) continue;", ""],
      [states, "else if (lastRead.environment) this.dependsOnFaults = true;", ""],
    ],
    // Measured gain: 2.9.
    gain: {
      off: [states, "else if (lastRead.inbox) continue;", "else if (claim >= 0) continue;"],
      workload: "Raft, depth first",
    },
  },
  {
    name: "stored answers about steps",
    // As for states, if the predicate read only the acting process, its event and effects and its history variable,
    // and no inbox.
    test: search,
    weakened: [
      [steps, "!lastRead.world && !lastRead.inbox", "!lastRead.inbox"],
      [steps, "!lastRead.world && !lastRead.inbox", "!lastRead.world"],
      [steps, "if (lastRead.history)", "if (false)"],
    ],
    // Measured gain: 16.
    gain: { off: [steps, "!lastRead.world && !lastRead.inbox", "false"], workload: "Raft, partition" },
  },
  {
    name: "stored answers about infinite runs",
    // As for states, by the faults, the history variables and what claims have read of processes. Nothing is stored
    // once a claim reads messages.
    test: search,
    weakened: [["state-space/looks.ts", "key[tables.length] = environment;", ""]],
    // Measured gain: 15.
    gain: { off: ["state-space/looks.ts", "if (inboxOf >= 0) return -1;", "return -1;"], workload: "recovery" },
  },
  {
    name: "filter of new states",
    // It skips a state that equals an evaluated one in all that any claim has read so far. It is cleared when a claim
    // reads more.
    test: search,
    weakened: [
      [looks, "evaluator.reads.inboxOf >= 0 && this.parts.length === size", "false"],
      [states, "this.dependsOnFaults = true;", "continue;"],
    ],
    // Measured gain: 2.9.
    gain: { off: [filter, "this.#looks.add(state);", ""], workload: "token ring, late messages" },
  },
  {
    name: "one pass",
    // Claims are decided on the graph of infinite runs. The graph has every state. Claims about steps always get
    // their own search.
    test: search,
    weakened: [["explore/runs-only.ts", "!(traces || isAboutSteps(claim))", "!traces"]],
    // Measured gain: 1.1.
    gain: { off: ["explore/runs-only.ts", "return !needsSearch &&", "return false &&"], workload: "Paxos, recovery" },
  },
  {
    name: "shared checks of calls",
    // The cells of the built-in matrix share them. The protocol, its declaration of epochs and all arguments are
    // equal. Your protocols are checked in every exploration.
    test: "search/shared-checks.test.ts",
    weakened: [
      ["semantics/protocol-cache.ts", "checked.of(canonical(cluster))", "checked.of(String(cluster.self))"],
      ["semantics/protocol-cache.ts", ".of(this.messages.key(message))", ""],
    ],
    // Measured gain: 1.6.
    gain: {
      off: ["semantics/checked-calls.ts", "if (!(isSharing in model)) return null;", "return null;"],
      workload: "small cells",
    },
  },
  {
    name: "filter of parents",
    // It is used while a trace is built. A transition changes the local state and timers of one process, or no inbox
    // at all.
    test: "trace/parent-filter.test.ts",
    weakened: [
      ["trace/parent-filter.ts", "withCore.get(coreOf[cell]!)) | withGone[i]!", "withCore.get(coreOf[cell]!))"],
    ],
    // Measured gain: 1.2.
    gain: {
      off: ["trace/parent-filter.ts", "return (state) => {", "return (state) => { return true;"],
      workload: "Raft, counterexample",
    },
  },
  {
    name: "workers",
    // Workers give each state one owner. A level ends only when every worker has sent all its states.
    test: search,
    weakened: [["explicit/workers/coordinator.ts", "      return isThrough;", "      return true;"]],
  },
  {
    name: "decision diagrams",
    // Decision diagrams evaluate a claim once for states that are equal in all that it reads.
    test: search,
    weakened: [
      ["symbolic/claims.ts", "if (!isSettled) this.#needingObservations.add(environment);", ""],
      ["symbolic/claims.ts", "`${depth} ${environment} ${change}`", "`${depth} ${environment}`"],
    ],
  },
  {
    name: "rounds",
    // Rounds take all steps that change no budget and no history variable at once. Claims still see every state and
    // step.
    test: search,
    weakened: [
      [
        "symbolic/closure.ts",
        "group.isBeyond || !steps.isAllowedUnder(space.environments.cutIn[environment]!, group)",
        "group.isBeyond",
      ],
      ["symbolic/closure.ts", "group.change !== 0 && space", "group.change < 0 && space"],
      ["symbolic/rounds.ts", "${cutIn[environment]} ${historyValues[environment]}", "${cutIn[environment]}"],
      ["state-space/claim-evaluator.ts", "return this.needsEvaluation(change, after) ? -1 : after;", "return after;"],
    ],
  },
  {
    name: "one victim",
    // One victim of the first fault is enough with symmetry: another victim gives the same runs with other names.
    test: reduction,
    weakened: [["symbolic/transition-relation.ts", ".every((times) => times === 0)", ".some((times) => times === 0)"]],
  },
  {
    name: "lowered rounds",
    // Lowered rounds replace a state by one that differs only by a shift of epochs.
    test: reduction,
    weakened: [["symbolic/shifts.ts", "diagrams.minus(root, high)", "none"]],
  },
  {
    name: "fixed points for infinite runs",
    // Fixed points for infinite runs remove a state only if no cycle through a bad state leads to it. They go from tick
    // to tick only if no message can cause itself. Their verdicts are compared with those of the graph of all states,
    // on random protocols and in the catalogue.
    test: "decide/rare-runs.test.ts",
    weakened: [
      ["symbolic/ticking.ts", "if (caused.length === arrivals.length) return false;", "return true;"],
      ["symbolic/recurrence.ts", "this.#isTicking ? yield* this.#rounds!.settling(cycles) : cycles", "cycles"],
      ["explore/runs-in-sets.ts", 'claim.kind !== "eventuallyAlways"', "true"],
      ["explore/runs-in-sets.ts", "yield* failing(stops)", "new Map()"],
    ],
  },
  {
    name: "draws",
    // Draws fix all durations: one process gets its shortest, the others their longest. With probability 1, the states
    // that a run has again and again contain a cycle of each draw.
    test: "liveness/in-sets.test.ts",
    weakened: [
      ["symbolic/recurrence.ts", "draw === null ? recurring : yield* this.#reaching(recurring, cycles)", "recurring"],
      ["symbolic/recurrence.ts", "isRandom && sets.groups.hasChoices", "sets.groups.hasChoices"],
    ],
  },
  {
    name: "merged gaps in rounds",
    // Merged gaps in rounds are merged only at ticks and faults. The search checks that a wide gap stays wide in
    // between.
    test: "liveness/in-sets.test.ts",
    weakened: [
      ["symbolic/gaps.ts", "if ((yield* sets.subtracting(later, wide)).size > 0) return false;", ""],
      ["symbolic/gaps.ts", "this.#widen(this.#narrow(root))", "this.#narrow(root)"],
    ],
  },
  {
    name: "symmetry",
    // Symmetry calls the reducer and the history variables with every renaming, and they must agree.
    test: "reduction/symmetry.test.ts",
    weakened: [["reduction/claim-check.ts", "throw new ClaimRefusal(code, name, message);", "continue;"]],
  },
  {
    name: "relative epochs",
    // Relative epochs call the reducer and the history variables with shifted epochs, and they must agree.
    test: "reduction/epochs.test.ts",
    weakened: [
      [
        "reduction/epochs/index.ts",
        "tests.unshift(new ClaimShifts(space, claims, lenses, trial), new ClaimCheck(space, claims, invariance));",
        "",
      ],
    ],
  },
  {
    name: "claims on merged states",
    // Claims on merged states are evaluated on every renaming. One that reads an epoch needs the user's declaration,
    // and is tested with shifts.
    test: "decide/needles.test.ts",
    weakened: [
      [
        "reduction/epochs/claim-shifts.ts",
        "if (this.#lenses.hasRead && needsMark && !hasMark) throw refuseUnmarked(name, widest);",
        "",
      ],
      ["reduction/epochs/claim-shifts.ts", "raises.flatMap(", "[1].flatMap("],
      [
        "reduction/symmetry/invariance.ts",
        "if (before === undefined) return renamed;",
        "return step === undefined ? renamed : { vector, environment, step };",
      ],
      [
        "state-space/predicates.ts",
        "this.#test(claim, answer, situation, this.tests.length);",
        "const own = { ...this.lastRead }; this.#test(claim, answer, situation, this.tests.length); Object.assign(this.lastRead, own);",
      ],
    ],
  },
  {
    name: "merged gaps between epochs",
    // Merged gaps between epochs allow every run of the protocol and some more, so “holds” is true of the protocol. A
    // counterexample uses only steps that every real state can take.
    test: "reduction/saturation.test.ts",
    weakened: [
      [
        "reduction/epochs/saturation.ts",
        "before === null ? [] : openingsIn(this.#sets.value(before), this.widest)",
        "[]",
      ],
    ],
  },
  {
    name: "all epochs: merged gaps",
    // The graph has every run if the width exceeds the sum of the raises in one transition, and no epoch is special.
    // Each call is tested with other epochs, together with the calls that follow it. Only a whole graph says yes.
    test: "all-epochs/gaps.test.ts",
    weakened: [
      [oneSearch, "for (const _ of reduced.test()) {", "for (const _ of []) {"],
      [oneSearch, 'if (!built.isWhole) return "too large";', ""],
      [oneSearch, "answers.doubt(violated);", ""],
      [oneSearch, "onChange: answers.ofStep,", ""],
      [entry, " && (epochs.period?.(nodes) ?? 1) === 1", ""],
      [reduced, "while (!testGaps(testsBetweenReports)) yield;", "testGaps(1);"],
      [reduced, "if (!isOurs(model)) testSmallRaises(space, model, widest, pinned);", ""],
      [calls, "this.#followBoot(cluster, state, by);", "continue;"],
      [calls, 'if (this.#writes) this.#compareDurable(state, this.#call("durable", by, state), by);', ""],
      [calls, "result.local)) this.#followStep(cluster, after, by);", "result.local)) continue;"],
      [calls, "this.#followCrash(protocol.cluster(configuration, position), disk, by);", "continue;"],
      [calls, "space.scenario.tornSteps + space.scenario.lostWrites > 0", "space.scenario.lostWrites > 0"],
      [calls, "space.scenario.tornSteps + space.scenario.lostWrites > 0", "space.scenario.tornSteps > 0"],
      [calls, "this.#isWatched = space.evaluator.readsChanges;", "this.#isWatched = false;"],
    ],
  },
  {
    name: "all epochs: marks of claims",
    // A claim that reads an epoch needs marks, and is tested with wider gaps. Only the common claims and those of the
    // built-in models are spared that test, which `all-epochs/marks.test.ts` makes for them.
    test: "all-epochs/gaps.test.ts",
    weakened: [
      [reduced, "needsMark: true", "needsMark: false"],
      [reduced, "(isOurs(model) && isMarked(claim, [], widest))", "isMarked(claim, [], widest)"],
      [
        "all-epochs/common-claims.ts",
        "counting.some((known) => isSameClaim(known, claim)",
        "counting.some((known) => known.name === claim.name.replace(/ \\d+$/, '')",
      ],
      ["reduction/epochs/index.ts", "return widenEveryGap([", "return [] ?? (["],
      [answers, "asked, saturation!.setIn(state));", "asked, 0);"],
    ],
  },
  {
    name: "all epochs: pinned epochs",
    // If a process can go back to a fixed epoch, all epochs up to that one keep their numbers.
    test: "all-epochs/gaps.test.ts",
    weakened: [
      [reduced, "Math.max(findPinned(this.space), ", "Math.max("],
      [reduced, '[0, ...epochs!.epochsOf("state", first)]', "[0]"],
      [reduced, "if (scenario.restarts === 0) return afterAmnesia;", "return afterAmnesia;"],
      [saturation, "let all = this.#pinned;", "let all = -1;"],
      [saturation, "{ length: pinned + 1 }", "{ length: pinned }"],
    ],
  },
  {
    name: "all epochs: the latest leaders",
    // A stand-in remembers three epochs that had a leader. It fails if a process leads in an epoch that it may have
    // forgotten.
    test: "all-epochs/histories.test.ts",
    weakened: [
      [standIns, "if (isBelowAll || epoch < 0) return unsure;", "if (epoch < 0) return unsure;"],
      [standIns, "if (isBelowAll || epoch < 0) return unsure;", "if (isBelowAll) return unsure;"],
      [standIns, "known[1] === after.process ? history : unsure", "history"],
      [standIns, "leads(before) && before.leadership.epoch === epoch", "leads(before)"],
      [standIns, " && original.holds({ processes: world.processes, history: [] } as never)", ""],
      [standIns, "isSameClaim(known, claim)", "known.name === claim.name"],
    ],
  },
  {
    name: "all epochs: history variables",
    // Their epochs count for the gaps. A claim gets no yes if it may need an epoch that its variable has forgotten.
    test: "all-epochs/histories.test.ts",
    weakened: [
      [forgetful, "jobs.some((job) => isWithheld(job, claim))", "false"],
      [forgetful, 'isWrong || verdict.verdict === "undecided"', "isWrong"],
      [forgetful, 'isWrong || verdict.verdict === "undecided"', 'verdict.verdict === "undecided"'],
      [forgetful, " && !(isWrong && walked.includes(claim))", ""],
      [saturation, "this.#numberOf([...epochs, ...remembered])", "ofCells"],
      ["reduction/epochs/history-check.ts", ": widenEveryGap(seen, by)", ": [raiseAll(by)]"],
      [entry, "isTaken ? copyWith(given, { name: `${given.name} ${i}` }) : given", "given"],
      [answers, "environments.historyValues[after[size]!]!;", "0;"],
      ["all-epochs/durations.ts", "environments.historyValues[environment]!", "environments.historyValues[0]!"],
    ],
  },
  {
    name: "all epochs: symmetry",
    // A claim is asked under all names of processes, and the worst answer counts. The declaration is tested on each call.
    test: "all-epochs/symmetry.test.ts",
    weakened: [
      [answers, "this.doubt(inSome & this.#aboutStates);", "this.doubt(inAll & this.#aboutStates);"],
      [answers, "(inAll & this.#goods)", "(inSome & this.#goods)"],
      [answers, "(inSome & this.#conditions)", "(inAll & this.#conditions)"],
      [answers, "{ vector, environment, step } of images)", "{ vector, environment, step } of images.slice(0, 1))"],
      [answers, "if (!images.some(({ environment, step })", "if (![].some(({ environment, step })"],
      ["reduction/symmetry/protocol-check.ts", "this.#textOf(result, generator) === this.#textOf(other, null)", "true"],
      [reduced, "    this.#watchImages();", ""],
      [saturation, "normalisation.watch(this.#before, after);", "return true;"],
    ],
  },
  {
    name: "all epochs: fairness",
    // The graph assumes only that something happens, that a partition heals, and that some process returns. Every run
    // does so that is fair for the claim.
    test: "all-epochs/infinite-runs.test.ts",
    weakened: [
      [runs, "[deliveries, timers, starts, time].includes", "[timers, starts, time].includes"],
      [runs, "[deliveries, timers, starts, time].includes", "[deliveries, starts, time].includes"],
      [runs, "[deliveries, timers, starts, time].includes", "[deliveries, timers, time].includes"],
      [runs, "[deliveries, timers, starts, time].includes", "[deliveries, timers, starts].includes"],
      [runs, 'returns === "none" ? [] : [comesBack]', "[comesBack]"],
      [runs, 'healing === "none" ? [] : [heals]', "[heals]"],
      [runs, 'event.type === "fault" ? [] : [something]', "[something]"],
      [runs, "const key = canonical(fairness);", 'const key = "";'],
    ],
  },
  {
    name: "all epochs: lazy timers",
    // A lazy timer may run out at each real duration. Each state in which a bad run can stay begins a second graph, with
    // all real durations. There, each run counts as still waiting.
    test: "all-epochs/infinite-runs.test.ts",
    weakened: [
      ["semantics/timings.ts", "remainder <= measureRange(duration)", "remainder < measureRange(duration)"],
      ["semantics/timings.ts", "duration : duration[1]],", "duration : duration[0]],"],
      ["semantics/timings.ts", "{ length: most + 1 }", "{ length: 1 }"],
      [
        "all-epochs/durations.ts",
        "this.#drawCell(position, state[position]!))",
        "this.#drawCell(position, state[position]!).slice(0, 1))",
      ],
      ["all-epochs/durations.ts", "environments.faultState(environment),", "environments.faultState(0),"],
      [runs, "{ isRandom, isWhole: false }", "{ isRandom, isWhole: true }"],
      [
        runs,
        "for (const state of suspects) roots.add(state);",
        "if (suspected.length === 1) for (const state of suspects) roots.add(state);",
      ],
      [runs, "for (const state of queue) eachEdge(graph, state, (_edge, target) => reach(target));", ""],
      [runs, "fromTheBeginning ? graph.initial : graph.size", "graph.initial"],
      [runs, 'question.claim.fairness.durations === "random" && ', ""],
      [runs, "suspected[i]!, !isSure)", "suspected[i]!, false)"],
      [oneSearch, "if (isTooLarge) return null;", ""],
    ],
  },
  {
    name: "all epochs: failed tests",
    // The graph tests more than the other searches. What it has refuted, they must not trust.
    test: "all-epochs/planner.test.ts",
    weakened: [
      ["decide/steps/all-terms.ts", 'if (error.code === "epochs-protocol") inquiry.refuteEpochs(error);', ""],
      ["reduction/epochs/small-raises.ts", "listOpenings(epochs).slice(1, -1)", "[]"],
    ],
  },
  {
    name: "all epochs: shared graphs",
    // A question reads a graph that has all its runs, and was asked for the same predicates and the same fairness.
    test: "all-epochs/sharing.test.ts",
    weakened: [
      [graphs, "built.requests >= scenario.requests && ", ""],
      [graphs, " && areAlike(built, { ...scenario, requests: built.requests })", ""],
      [graphs, "if (!isSameClaim(one, other)) return false;", "if (one.name !== other.name) return false;"],
      [graphs, "one.calls === other.calls && ", ""],
      [graphs, " && canonical(one.fairness) === canonical(other.fairness)", ""],
      [graphs, "premisesOf({ claim, good: 0 }, options, scenario)", "premisesOf({ claim, good: 0 }, {}, scenario)"],
      [graphs, "isComparable(claim) && !this", "!this"],
      [graphs, '(claim.kind === "sometimes" ? "violated" : "holds")', '"holds"'],
    ],
  },
  {
    name: "tracker: comparisons and sums",
    // A call without an obstacle takes the same path for all epochs that keep the special ones and the small differences.
    test: "../../tracker/test/programs.test.ts",
    weakened: [
      [operators, "offset: one.offset - other.offset }", "offset: one.offset }"],
      [operators, "Math.floor((highest - offset) / period)", "Math.floor(highest / period)"],
      [operators, "mirrored[operator] ?? operator", "operator"],
      [operators, "Math.abs(constant - offset) / period", "(constant - offset) / period"],
      [operators, "one.minus > 0 || other.minus > 0 || ", ""],
      [operators, "if (minus === 0) currentUses().noteSpecial(0, place);", ""],
      [rewrite, 'if (node.operator !== "??") rewriteTest(script, node.left);', ""],
    ],
  },
  {
    name: "tracker: uses in a step",
    // The copy can look at a sealed number only in ways that are noted. Any other way is an obstacle.
    test: "../../tracker/test/uses.test.ts",
    weakened: [
      [
        "../tracker/sealed.ts",
        "const value = unseal(sealed, problems.conversion);",
        "const { value } = formOf(sealed)!;",
      ],
      [rewrite, "      rewriteSwitch(script, node);", ""],
      [rewrite, "if (readsClass(node, parent))", "if (false)"],
      ["../tracker/copy/realm.ts", "this.#followReturns();", ""],
      [rewrite, "` ${runtimeName}.noteCatch();`", '""'],
      [standInsOfCopy, 'if (!isOrdered(wanted) && (typeof wanted !== "string" || !Array.isArray(self)))', "if (true)"],
      [
        standInsOfCopy,
        "if (isSealed(key)) withSealedKeys.add(collection);",
        "if (false) withSealedKeys.add(collection);",
      ],
      [reduced, "tracked?.pinned ?? -1", "-1"],
      [tracking, "needs.widest <= widest && ", ""],
    ],
  },
  {
    name: "tracker: results and modules",
    // The copy must be the user's module, give its answers, and keep nothing between calls. It stores only raised epochs.
    test: "../../tracker/test/modules.test.ts",
    weakened: [
      [trackedCopy, "if (!isSame) uses.obstacle", "if (false) uses.obstacle"],
      [results, "if (minus > 0 || plus === 0) refuse", "if (false) refuse"],
      [results, "else if (raise < 0)", "else if (false)"],
      ["../tracker/sealed.ts", "form.call !== running", "false"],
      ["../tracker/index.ts", "!isImported(file)", "false"],
      [learner, "if (change !== undefined) throw", "if (false) throw"],
      ["../tracker/copy/bundle.ts", "sideEffects: !found.path.startsWith(compiled)", ""],
    ],
  },
  {
    name: "tracker: transitions",
    // All calls of a transition are followed. Their raises add up, and a term to which one goes back keeps its number.
    test: "../../tracker/test/traps.test.ts",
    weakened: [
      [results, "else uses.raise = Math.max(uses.raise, raise);", ""],
      [results, "uses.special = Math.max(uses.special, epoch);", ""],
      [results, "else if (period === undefined) refuse", "else if (false) refuse"],
      ["../tracker/calls.ts", "if (disk >= 0)", "if (false)"],
      [tracking, "places.epochs !== epochs || ", ""],
    ],
  },
  {
    name: "tracker: the width of gaps",
    // An earlier call of a transition may have used up a part of a gap.
    test: "../../tracker/needs.test.ts",
    weakened: [
      [needs, "raise.init + raise.start", "Math.max(raise.init, raise.start)"],
      [needs, "inViews + reach.claim", "Math.max(inViews, reach.claim)"],
    ],
  },
  {
    name: "tracker: claims",
    // Predicates and history variables are followed like steps. A history variable forgets no term unless its author says so.
    test: "../../tracker/test/claims.test.ts",
    weakened: [
      [tracking, 'if (obstacle !== null) this.#refuse("tracker-claim", claim, obstacle);', ""],
      [tracking, 'if (obstacle !== null) this.#refuse("tracker-history", claim, obstacle);', ""],
      [tracking, "claims.some(keepsEpochs) ? 0 : -1", "-1"],
    ],
  },
  {
    name: "tracker: periods",
    // A number with a period is a multiple of its epoch plus a known offset. So only a divisor of the period gives a remainder.
    test: "../../tracker/operators.test.ts",
    weakened: [
      [operators, "if (period % divisor !== 0) {", "if (false) {"],
      [operators, "offset: offset * constant }", "offset }"],
      [operators, "offset: offset / divisor }", "offset }"],
      [operators, "if (one.period === other.period)", "if (true)"],
    ],
  },
  {
    name: "tracker: texts",
    // A text that contains a term stays sealed. It may be passed on, but to read it is an obstacle.
    test: "../../tracker/test/uses.test.ts",
    weakened: [
      ["../tracker/texts.ts", "source === undefined ? text : derive(source, text)", "text"],
      ["../tracker/texts.ts", "forms.find((form) => form !== undefined)", "forms[0]"],
    ],
  },
  {
    name: "one term: zones",
    // Each bound is as tight as the others allow, and the two parts of a zone cover it.
    test: "../../tracker/one-term/zone.test.ts",
    weakened: [
      [zone, "+ bound < 0) return null;", "+ bound <= 0) return null;"],
      [zone, "-most - 1);", "-most - 2);"],
    ],
  },
  {
    name: "one term: graphs and conflicts",
    // The graph of a process has all its runs, as seen from any one term. The cases of a conflict cover all runs.
    test: "../../tracker/one-term/test/variants.test.ts",
    weakened: [
      [ranks, '["below", "T", "above"]', '["below", "T"]'],
      [ranks, "[term + 1, (sorted[i] ?? Number.POSITIVE_INFINITY) - 1],", "[term + 1, term + 1],"],
      [ownGraphs, 'go("down", "durable");', ""],
      [ownGraphs, "target === node && sent.length === 0", "target === node"],
      [conflicts, "of conflict.entries())", "of conflict.slice(0, 0).entries())"],
      [conflicts, "done * graph.nodes.length + node.id", "node.id"],
      [functions, "period * index + (offset % period)", "period * index"],
    ],
  },
  {
    name: "one term: conditions",
    // The search gives up unless each call depends on its input alone, and each leader has a term as its epoch.
    test: "../../tracker/one-term/test/traps.test.ts",
    weakened: [
      [functions, "this.#learner.checkVariables();", ""],
      [functions, "if (uses.hasComparedObjects) throw", "if (false) throw"],
      [ownGraphs, "${JSON.stringify(timers)}", "${timers}"],
      [leaders, "some(({ remainder }) => remainder === null)", "some(() => false)"],
      ["../tracker/one-term/index.ts", "if (model.initialStates !== undefined) throw", "if (false) throw"],
    ],
  },
  {
    name: "tracker: variables",
    // No call may change a variable of the module, even if a later one sets it back.
    test: "../../tracker/test/modules.test.ts",
    weakened: [["../tracker/learner.ts", "this.checkVariables(true);", ""]],
  },
  {
    name: "opaque epochs",
    // A result that the tracker cannot follow may become the epoch of `leadership`. Then nothing may read it.
    test: "../../tracker/test/opaque.test.ts",
    weakened: [
      [operators, " && operands.every(({ problem }) => problem === undefined)", ""],
      [tracking, "whyOpaque !== null && reader !== undefined", "false"],
      [trackedCopy, "return sealOpaque(number as number, place);", "return number;"],
    ],
  },
  {
    name: "one term: claims",
    // A claim about one process is asked in each view and each step that a run can have. Its source shows that it is one.
    test: "../../tracker/one-term/test/claims.test.ts",
    weakened: [
      ["../tracker/one-term/paths.ts", "variables[variable]!.offset + offset,", "offset,"],
      [leaders, 'witnesses === "all" || ', ""],
      [localClaims, "holds([before]) && holds([gone])", "holds([before])"],
      [localClaims, "      ...crash(next),\n", ""],
      [localClaims, 'status !== "starting" || id === 0', 'status !== "starting"'],
      [oneProcess, "node.params.length > 1 || ", ""],
      [oneProcess, "!mentions(callback!, name) && ", ""],
    ],
  },
  {
    name: "one term: scope",
    // A yes is for one number of processes, and for faults that keep the disk.
    test: "../../tracker/one-term/test/scope.test.ts",
    weakened: [
      ["all-epochs/one-term.ts", 'hazard === "amnesia" || ', ""],
      ["all-epochs/one-term.ts", ' || hazard === "lost write"', ""],
      [oneTermStep, "rung.scenario.nodes === scenario.nodes", "true"],
    ],
  },
  {
    name: "partial-order reduction",
    // Partial-order reduction takes a step early only if it commutes with all others and no claim can observe it. The
    // search starts again if a claim reads more than was assumed.
    test: reduction,
    weakened: [
      ["reduction/partial-order/visibility.ts", "projection[before] === projection[after] && ", ""],
      ["reduction/partial-order/index.ts", "(!reads.states && visibility.isRight())", "visibility.isRight()"],
      [
        "reduction/partial-order/visibility.ts",
        "return this.#space.evaluator.holdsAnywhere(before, after);",
        "return true;",
      ],
    ],
  },
];
