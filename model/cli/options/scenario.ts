/** Makes a scenario from options. */

import { type Crisis, missingLink } from "../../../spec/crisis.ts";
import type { Model } from "../../../spec/model.ts";
import { type FurtherCrisis, furtherCrises, listCrises, namedCrises, scenarioOf } from "../../catalogue/crises.ts";
import { type Budgets, boundsOf, calmScenario, checkScenario, InputError, type Scenario } from "../../checker/index.ts";
import { hasFailingLinks } from "../../checker/semantics/cuts.ts";
import { findField } from "../../checker/semantics/measures.ts";
import { failingLinkBudget, linkHeals } from "../../output/text/failing-links.ts";
import { describeLinks, linksFrom } from "../../output/text/links.ts";
import { counted, insteadOf, listed, plainName } from "../../output/text/words.ts";
import type { Subject } from "../load/subject.ts";
import { type Given, wholeNumber } from "./options.ts";
import { parametersFrom } from "./parameters.ts";

/** The options that make a scenario. */
export const scenarioOptions = {
  crisis: {
    takes: "choice",
    choices: namedCrises.map(({ name }) => plainName(name)) as readonly string[],
    names: "crisis",
    words: "The crisis to start from",
  },
  nodes: { takes: "number", least: 1, words: "The number of processes; 3 by default" },
  network: {
    takes: "choice",
    choices: ["unordered", "set", "fifo", "duplicating"],
    words: "How messages travel; fifo by default",
  },
  links: {
    takes: "word",
    value: "1-2,2:3",
    words: "The links that work; all by default. 1-2 works both ways, 2:3 only from 2 to 3",
  },
  crashing: { takes: "word", value: "2,3", words: "The processes that may crash; all by default" },
  timing: {
    takes: "choice",
    choices: ["asynchronous", "timely"],
    words: "Whether timers fire at any moment or after their ticks; timely by default",
  },
  start: {
    takes: "choice",
    choices: ["together", "staggered"],
    words: "How the processes start; together by default",
  },
  "cut-messages": {
    takes: "choice",
    choices: ["lost", "wait"],
    words: "What messages do until a partition heals; lost by default",
  },
} as const;

/** The options that say how long a fault lasts, by their fields in a scenario. */
export const tickOptions = { missedTicks: "missed-ticks", extraTicks: "extra-ticks", lateTicks: "late-ticks" } as const;

/** The options that limit how often each fault happens. */
export const budgetOptions = {
  crashes: { takes: "number", words: "At most N crashes" },
  restarts: { takes: "number", words: "At most N restarts with the disk intact" },
  amnesia: { takes: "number", words: "At most N restarts with an empty disk" },
  losses: { takes: "number", words: "At most N lost messages" },
  duplicates: { takes: "number", words: "At most N messages that arrive twice" },
  partitions: { takes: "number", words: "At most N partitions into two groups, which heal again" },
  "missed-ticks": {
    takes: "number",
    words: "At most N ticks that a paused or slow process misses",
  },
  "extra-ticks": { takes: "number", words: "At most N extra ticks of a fast clock" },
  "torn-steps": { takes: "number", words: "At most N of the crashes happen in the middle of a step" },
  "lost-writes": { takes: "number", words: "At most N of the crashes lose the last write" },
  requests: { takes: "number", words: "At most N requests from outside" },
  "late-ticks": { takes: "number", words: "At most N ticks pass while messages are in flight" },
} as const;

/** The options that keep an exploration finite, and the options that change the model. */
export const boundOptions = {
  bound: {
    takes: "pairs",
    value: "name=N",
    words:
      "Explore no states beyond this bound, such as term=2, state.vote.epoch=2, inflight=6 or depth=20. name=none removes a built-in bound. Repeatable",
  },
} as const;

/** All options that say what is explored. `check`, `matrix`, `docs` and `explore` take them. */
export const settingOptions = {
  ...scenarioOptions,
  ...budgetOptions,
  set: { takes: "pairs", value: "name=value", words: "Set a parameter to a word or a JSON value. Repeatable" },
  ...boundOptions,
} as const;

/** The values of the options that make a scenario. */
export type ScenarioGiven = Given<typeof scenarioOptions & typeof budgetOptions & typeof boundOptions> & {
  readonly set?: Readonly<Record<string, string>>;
};

/**
 * The scenario that was asked for: that of the crisis, or the calm one, with the changes from other options.
 *
 * @throws InputError if a bound does not exist or is not a number, or if the crisis cannot happen
 */
export function scenarioFrom(given: ScenarioGiven, subject: Subject, isForRecovery = false): Scenario {
  const { model, isBuiltIn } = subject;
  const { nodes = calmScenario.nodes, set = {} } = given;
  const crisis = readCrisis(given.crisis ?? "calm", subject, given.nodes);
  if (crisis === missingLink && nodes < 3 && given.links === undefined) {
    throw new InputError(
      "scenario-links",
      `check: the missing link is that between processes 2 and 3, and --nodes is ${nodes}\nUse at least three processes, or name the working links with --links.`,
    );
  }
  const readsTimers = !isBuiltIn || crisis.hazards.includes("pause");
  const parameters = readsTimers ? parametersFrom(set, model, undefined) : undefined;
  const changes = { ...changesFrom(given), bounds: boundsFrom(given.bound, subject) };
  return scenarioOf(crisis, { model, isOwn: !isBuiltIn, nodes, parameters, changes, isForRecovery });
}

/** @throws InputError if the scenario is invalid, or does not suit the model */
export function checkedScenario(model: Model, scenario: Scenario): void {
  try {
    checkScenario(model, scenario);
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(error.code, `check: ${error.message}`);
  }
}

/** The fields of a scenario that options set, except its bounds. */
export function changesFrom({ links, crashing, ...rest }: Omit<ScenarioGiven, "bound">): Partial<Scenario> {
  const explicit = Object.entries(rest)
    .map(([option, value]) => [fieldOf(option), value] as const)
    .filter(([name, value]) => value !== undefined && name in calmScenario);
  const linked = links === undefined ? {} : { links: linksFrom(links) };
  const aimed = crashing === undefined ? {} : { crashing: processesFrom(crashing) };
  return { ...linked, ...aimed, ...Object.fromEntries(explicit) };
}

/**
 * Finds a crisis by its name as it is typed.
 *
 * @throws InputError if it cannot happen to this model, or with this number of processes
 */
export function readCrisis(typed: string, { name, model }: Subject, nodes?: number): Crisis {
  const crisis = crisisOf(typed);
  if (nodes !== undefined && nodes !== (crisis.fields?.nodes ?? nodes))
    throw new InputError(
      "option-conflict",
      `check: --crisis ${typed} and --nodes ${nodes} do not work together\nLeave out one of them.`,
    );
  if ([...listCrises(model), ...furtherCrises].includes(crisis)) return crisis;
  throw new InputError(
    "crisis-store",
    `check: ${name} has no store that could crash\nUse --crisis leader-crash, or name the process of the store in the model: store: 1.`,
  );
}

/** Reads a list of processes, such as `2,3`. */
function processesFrom(text: string): readonly number[] {
  const numbers = text.split(",").map((part) => part.trim());
  if (numbers.every((part) => /^\d{1,3}$/.test(part))) return numbers.map(Number);
  throw new InputError(
    "option-crashing",
    `check: --crashing cannot be “${text}”\nWrite the numbers of the processes that may crash, such as 2,3.`,
  );
}

/** The field of a scenario that an option sets: `missedTicks` for `missed-ticks`. */
export function fieldOf(option: string): string {
  return option.replaceAll(/-(.)/g, (_hyphen, letter: string) => letter.toUpperCase());
}

/** Finds a crisis by its name as it is typed, such as `leader-crash`. */
export function crisisOf(name: string): FurtherCrisis {
  return namedCrises.find((crisis) => plainName(crisis.name) === name)!;
}

/** The bounds that were given, added to the default bounds of a built-in model. */
export function boundsFrom(
  given: Readonly<Record<string, string>>,
  { name, model, bounds }: Subject,
): Scenario["bounds"] {
  const known = boundsOf(model);
  const all: Record<string, number> = { ...bounds };
  for (const [bound, text] of Object.entries(given)) {
    if (!known.includes(bound) && findField(model, bound) === undefined) {
      throw new InputError(
        "bound-unknown",
        `check: ${name} has no bound “${bound}”\n${insteadOf(bound, known, `bounds of ${name}`)}`,
      );
    }
    if (text === "none") delete all[bound];
    else
      all[bound] = wholeNumber(
        `--bound ${bound}`,
        text,
        0,
        (code, message) => new InputError(code, `check: ${message}`),
      );
  }
  return all;
}

/** A scenario in words, in parts: the processes and their network, the possible faults, the bounds. */
export function scenarioInWords(scenario: Scenario, coversAllLinks = false): readonly string[] {
  const { nodes, network, links, timing, start, bounds } = scenario;
  const together = start === "together" ? "started together" : "starting one by one";
  const healed = hasFailingLinks(scenario) ? linkHeals : "the partition has healed";
  const limits = Object.entries(bounds).map(([name, most]) => `${name} ≤ ${most}`);
  return [
    `${counted(nodes, "process", "processes")}, ${network} network, ${timing} timers, ${together}`,
    ...(links === null ? [] : [describeLinks(links, coversAllLinks)]),
    ...faultsInWords(countFaults(scenario), network),
    ...(scenario.crashing === undefined ? [] : [`only ${processesInWords(scenario.crashing)} may crash`]),
    ...(scenario.cutMessages === "wait" ? [`messages on a cut link may wait until ${healed}`] : []),
    ...(limits.length === 0 ? [] : [`bounds: ${limits.join(", ")}`]),
  ];
}

/** Each budget that a scenario has, such as "2 crashes". */
export function countFaults(scenario: Scenario): readonly string[] {
  return budgets
    .map((words) => (words[0] === "partitions" && hasFailingLinks(scenario) ? failingLinks : words))
    .map(([budget, one, many]) => [scenario[budget] ?? 0, one, many] as const)
    .filter(([most]) => most > 0)
    .map(([most, one, many]) => counted(most, one, many));
}

/** A scenario in one phrase, without its bounds and the settings that have their defaults. */
export function describeScenarioBriefly(scenario: Scenario, coversAllLinks = false): string {
  const [settings, ...faults] = scenarioInWords({ ...scenario, bounds: {} }, coversAllLinks);
  const [, ...defaults] = scenarioInWords(calmScenario)[0]!.split(", ");
  const changed = settings!.split(", ").filter((setting) => !defaults.includes(setting));
  return [...changed, faults.join("; ")].join(", ");
}

function processesInWords(processes: readonly number[]): string {
  return `${processes.length === 1 ? "process" : "processes"} ${listed(processes)}`;
}

function faultsInWords(faults: readonly string[], network: Scenario["network"]): readonly string[] {
  const free = network === "duplicating" ? ["any message may be lost, repeated or overtaken"] : [];
  if (faults.length > 0) return [`at most ${listed(faults)}`, ...free];
  return free.length > 0 ? free : ["no faults"];
}

const failingLinks = ["partitions", ...failingLinkBudget] as const;

const budgets: readonly (readonly [keyof Budgets | "lateTicks", one: string, many: string])[] = [
  ["crashes", "crash", "crashes"],
  ["restarts", "restart", "restarts"],
  ["amnesia", "restart with an empty disk", "restarts with an empty disk"],
  ["losses", "lost message", "lost messages"],
  ["duplicates", "duplicated message", "duplicated messages"],
  ["partitions", "partition", "partitions"],
  ["missedTicks", "tick that one process misses", "ticks that one process misses"],
  ["extraTicks", "extra tick of one process", "extra ticks of one process"],
  ["lateTicks", "tick that passes while messages are in flight", "ticks that pass while messages are in flight"],
  ["tornSteps", "crash in the middle of a step", "crashes in the middle of a step"],
  ["lostWrites", "crash that loses a write", "crashes that lose a write"],
  ["requests", "request", "requests"],
];
