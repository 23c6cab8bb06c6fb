/** The options of `matrix` and `docs`, which explore one protocol under every crisis. */
import { changed } from "../../catalogue/entry.ts";
import { calmScenario, InputError } from "../../checker/index.ts";
import type { AnyProtocol } from "../../matrix/any-protocol.ts";
import type { Subject } from "../load/subject.ts";
import { isUnchanged } from "../load/unchanged.ts";
import type { Given } from "./options.ts";
import { parametersFrom } from "./parameters.ts";
import { boundsFrom, changesFrom, readCrisis, settingOptions } from "./scenario.ts";

/** The options of `check` for scenarios. Each changes the scenario of every crisis. */
export const everyCrisisOptions = {
  ...settingOptions,
  crisis: { ...settingOptions.crisis, takes: "words", words: "Explore only this crisis. Repeat the option for more" },
  "late-ticks": {
    takes: "number",
    least: 1,
    words: "The number of late ticks in the crisis late-messages",
  },
  "relative-epochs": {
    takes: "flag",
    words: "Treat every claim as marked with relativeEpochs",
  },
} as const;

/** What `--max-states` does in both commands. */
export const effortWords: string =
  "The most states of a search; 100,000 by default. From that number on, a cell that would stay undecided gets about 100 times this work";

/** The first of these options that was given. */
export function findGiven(given: Given<typeof everyCrisisOptions>): string | undefined {
  return (Object.keys(everyCrisisOptions) as (keyof typeof everyCrisisOptions)[]).find((name) => {
    const value = given[name];
    return typeof value === "object" ? Object.keys(value).length > 0 : value !== undefined && value !== false;
  });
}

/**
 * The protocol with its options.
 *
 * @param name - the algorithm or the file, as it was typed
 * @throws InputError if an option does not suit it
 */
export function readProtocol(name: string, subject: Subject, given: Given<typeof everyCrisisOptions>): AnyProtocol {
  const { nodes = calmScenario.nodes } = given;
  const processes = subject.isBuiltIn ? Array.from({ length: Math.min(nodes, 1000) }, (_, i) => i + 1) : undefined;
  const parameters = parametersFrom(given.set, subject.model, processes);
  const lateTicks = given["late-ticks"];
  const { nodes: _, ...changes } = changesFrom({
    ...given,
    crisis: undefined,
    "late-ticks": given.crisis.length === 1 ? lateTicks : undefined,
  });
  const claims = subject.model.claims.map((claim) => ({ ...claim, relativeEpochs: true }));
  const model = given["relative-epochs"] ? changed(subject.model, { claims }) : subject.model;
  const bounds = boundsFrom(given.bound, subject);
  return {
    name,
    model,
    isBuiltIn: subject.isBuiltIn,
    isAsRecorded: isUnchanged(subject) && findGiven({ ...given, crisis: [] }) === undefined,
    nodes,
    isSizeGiven: given.nodes !== undefined,
    lateTicks,
    bounds,
    parameters,
    changes,
    crises: given.crisis.map((crisis) => readCrisis(crisis, subject, given.nodes).name),
  };
}

/** Runs `read`. The functions that read options are those of `check`, and their errors name that command. */
export function readAs<T>(command: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    throw new InputError(error.code, error.message.replace(/^check: /, `${command}: `));
  }
}
