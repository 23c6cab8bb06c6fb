/** `interregnum costs --simulate`: the average cost of an election, for more processes than can be explored. */

import { mostSimulated, type Simulated, simulatedSizes, simulating } from "../../catalogue/costs/simulated.ts";
import { type CostSubject, costSubjectsOf } from "../../catalogue/costs/subjects.ts";
import { InputError } from "../../checker/index.ts";
import { hanging, wrapped } from "../../output/text/layout.ts";
import type { Terminal } from "../process/terminal.ts";
import { simulationTable } from "../report/costs-table.ts";

/** The options of a simulation. */
export interface SimulationGiven {
  readonly nodes: string | undefined;
  readonly runs: number | undefined;
  readonly seed: number | undefined;
  readonly json: boolean;
  /** The options that do not work with a simulation, as they were typed. */
  readonly stray: readonly string[];
}

/**
 * Simulates elections and prints their costs.
 *
 * @param algorithms - the algorithms that were named, or all of them
 * @returns whether all simulations were finished
 * @throws InputError if nothing can be simulated, or if an option is invalid
 */
export async function simulate(
  algorithms: readonly string[],
  isOne: boolean,
  given: SimulationGiven,
  terminal: Terminal,
): Promise<boolean> {
  const { stray, json, runs = 100, seed = 1 } = given;
  if (stray[0] !== undefined) {
    throw new InputError("option-stray", `costs: ${stray[0]} does not work with --simulate\nLeave out one of them.`);
  }
  const subjects = algorithms.flatMap(costSubjectsOf).filter(({ draw }) => draw !== undefined);
  if (subjects.length === 0) {
    throw new InputError(
      "costs-simulate",
      `costs: --simulate does not work for ${isOne ? algorithms[0] : "these algorithms"}\nIt works for elections in a ring: lelann, chang-roberts, hirschberg-sinclair, dolev-klawe-rodeh, itai-rodeh.`,
    );
  }
  const sizes = given.nodes === undefined ? simulatedSizes : sizesFrom(given.nodes);
  let isWhole = true;
  const all = await terminal.interruptible(async (signal) => {
    const found: (readonly [CostSubject, readonly Simulated[]])[] = [];
    for (const subject of subjects) {
      const ofSubject: Simulated[] = [];
      found.push([subject, ofSubject]);
      for (const nodes of sizes) {
        // Give a pending interruption the chance to set the signal.
        await new Promise<void>((resolve) => setImmediate(resolve));
        if (signal.aborted) break;
        ofSubject.push(...simulating(subject, { runs, seed, sizes: [nodes] }));
      }
      isWhole &&= ofSubject.length === sizes.length;
    }
    return found;
  });
  terminal.out(json ? JSON.stringify(all.map(asJson), null, 2) : asText(all, { runs, seed }, terminal));
  return isWhole;
}

/** Reads `64`, or `8,16,32`. */
function sizesFrom(text: string): readonly number[] {
  const sizes = text.split(",").map((part) => (/^\d{1,3}$/.test(part) ? Number(part) : 0));
  if (sizes.every((size) => size >= 2 && size <= mostSimulated)) return sizes;
  throw new InputError(
    "option-nodes",
    `costs: --nodes “${text}” is not a number of processes or a list\nGive a number from 2 to ${mostSimulated}, such as 64, or several, such as 8,16,32.`,
  );
}

function asJson([{ algorithm, election, counting, besideMean }, simulated]: readonly [
  CostSubject,
  readonly Simulated[],
]): unknown {
  return {
    ...{ algorithm, election, counting },
    sizes: simulated.map((found) => ({
      ...found,
      literature:
        besideMean === undefined
          ? null
          : { formula: besideMean.words, value: besideMean.of(found.nodes), source: besideMean.source },
    })),
  };
}

function asText(
  all: readonly (readonly [CostSubject, readonly Simulated[]])[],
  { runs, seed }: { readonly runs: number; readonly seed: number },
  { width, paint }: Terminal,
): string {
  return [
    ...wrapped("The mean number of messages of an election, until all processes follow one leader", width),
    ...all.flatMap(([subject, simulated]) => [
      "",
      ...wrapped(paint("bold", `${subject.algorithm}: ${subject.election}`), width),
      ...simulationTable(subject, simulated, { paint, width }),
    ]),
    "",
    ...hanging(
      "",
      `${runs} random runs for each number of processes, with seed ${seed}. The ring is in random order, and each possible next event is equally likely. The standard error estimates how much the mean varies between different sets of ${runs} runs.`,
      width,
    ),
  ].join("\n");
}
