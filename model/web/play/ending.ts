/** How a run of the map ends, and why. What is said about the run is read from its steps. */
import type { Snapshot, Trace } from "../../checker/index.ts";
import { groupInWords, namesIn } from "../../output/text/names.ts";
import { capitalize } from "../../output/text/words.ts";
import type { Game } from "./game.ts";
import { choicesAt } from "./moves.ts";
import { leadersIn, listUnaware } from "./ordinary.ts";
import { reasonFor } from "./reasons.ts";
import { type Ending, type Run, traceIn } from "./run.ts";
import { isFault, tellLoop, tellRun } from "./why.ts";
import { epochWordOf, headlineOf } from "./words.ts";

/** What a run of the map shows. */
export type Showing = "two" | "refused" | "fenced" | "nobody" | "stuck" | "loops" | "returns" | "example";

/** The ending of a run that shows this. */
export function endCell(run: Run, showing: Showing): Ending {
  const trace = traceIn(run);
  const ending = conclude(run, trace, showing);
  const { loopFrom } = run;
  const loop = loopFrom === undefined || loopFrom === trace.steps.length ? "" : tellLoop(trace, loopFrom);
  const parts = [describeMissingFault(run, trace), tellRun(trace, loopFrom), loop, ending.why];
  return { ...ending, why: parts.filter((part) => part !== "").join(" ") };
}

/** The headline, and the last sentences of the explanation. */
function conclude(run: Run, trace: Trace, showing: Showing): Ending {
  const { game } = run;
  const states = [trace.initial, ...trace.steps.map(({ after }) => after)];
  const end = states.at(-1)!;
  const names = namesIn(trace);
  const usual = headlineOf(end, names, true, game.algorithm.model.store);
  const word = epochWordOf(end.processes.find(({ state }) => state !== undefined) ?? {});
  const bad = (title: string, text: string, why: string): Ending => ({ mood: "two", title, text, why });
  const now = leadersIn(end).length === 0 ? "Nobody leads" : usual.title.slice(0, -1);
  const both = "Neither has stepped down.";
  switch (showing) {
    case "two": {
      const inGeneral = reasonFor(game.setting.algorithm, "two");
      if (usual.mood === "two") return { ...usual, why: both, inGeneral };
      const text = `Your data accepts both, even if it compares ${word}s.`;
      return { ...bad(`One ${word} has had two leaders.`, text, `So one ${word} was given twice.`), inGeneral };
    }
    case "fenced":
      return { ...usual, why: both, inGeneral: reasonFor(game.setting.algorithm, "outdated") };
    case "refused": {
      const highest = Math.max(...states.flatMap(listLeaders).map(({ leadership }) => leadership.epoch!));
      const old = listLeaders(end).find(({ leadership }) => leadership.epoch! < highest)!;
      return bad(
        "A refused leader never steps down.",
        `${capitalize(names.whole(old.process))} stays the leader in ${word} ${old.leadership.epoch}, although a process has led in ${word} ${highest}.`,
        `Your data refuses every ${word} below the highest one that it has seen. So this leader cannot write, and it never steps down.`,
      );
    }
    case "nobody":
      return bad(
        "Nobody ever leads.",
        "The election cannot end.",
        "The algorithm needs the link between 2 and 3. Every message on it is lost, and the algorithm has no other route.",
      );
    case "stuck":
      return bad(
        "Stuck: never exactly one leader again.",
        `${now}, and no later step repairs that.`,
        leadersIn(end).length === 0
          ? "From here, no order of the remaining events elects anybody."
          : "From here, no order of the remaining events leaves only one of these leaders.",
      );
    case "loops":
      if (run.loopFrom !== trace.steps.length) {
        const fair = "The run is fair: every process keeps taking steps.";
        return bad("Elections can fail forever.", "From some step on, there is never exactly one leader.", fair);
      }
      return bad("It can stay like this forever.", `${now}, and nothing more has to happen.`, describeRest(run, trace));
    case "returns":
      return {
        mood: "outdated",
        title: "No leader stays.",
        text: "A leader is elected repeatedly, and does not stay the only one.",
        why: "The run is fair: every process keeps taking steps.",
      };
    case "example":
      return {
        ...usual,
        why: `${describeUnaware(game, trace, end)}This is one run. The map answers for all orders of events.`,
      };
  }
}

function listLeaders(snapshot: Snapshot): Snapshot["processes"] {
  return snapshot.processes.filter(({ process }) => leadersIn(snapshot).includes(process));
}

/** Says so if the game allows a fault that the run does not have. */
function describeMissingFault({ game, places }: Run, { steps }: Trace): string {
  if (steps.some(({ action }) => isFault(action))) return "";
  const { missedTicks, extraTicks, lateTicks = 0 } = game.scenario;
  const isOffered = places.some((place) => choicesAt(game.simulation, place).some(({ kind }) => kind === "fault"));
  if (isOffered) return "This run has no fault.";
  const hasTimers = steps.some(({ after }) => after.processes.some(({ timers }) => Object.keys(timers).length > 0));
  const isAboutTime = missedTicks + extraTicks + lateTicks > 0;
  return isAboutTime && !hasTimers ? "This run has no fault: no process sets a timer, so time cannot go wrong." : "";
}

/** Why a run may end. */
function describeRest({ game, places }: Run, trace: Trace): string {
  const returning = choicesAt(game.simulation, places.at(-1)!).flatMap(({ kind, action }) => {
    return kind === "repair" && "process" in action ? [action.process] : [];
  });
  const quiet = "No timer is set, and no message is on its way.";
  if (returning.length === 0) return quiet;
  return `${quiet} ${capitalize(groupInWords([...new Set(returning)], namesIn(trace)))} could restart, but need not.`;
}

/** Explains why a run has recovered although a process does not follow the leader. */
function describeUnaware({ algorithm, scenario }: Game, trace: Trace, end: Snapshot): string {
  const unaware = listUnaware(end, algorithm.model.store);
  if (unaware.length === 0) return "";
  const [leader] = leadersIn(end);
  const hears = (process: number): boolean =>
    scenario.links?.some(([from, to]) => from === leader && to === process) ?? true;
  const who = capitalize(groupInWords(unaware, namesIn(trace)));
  const state = unaware.some(hears)
    ? `${who} did not learn who leads.`
    : `${who} cannot hear the leader: their link is missing.`;
  return `${state} “Recovers” asks only that exactly one process leads. `;
}
