/** The recorded runs that the map and the museum open, and the answers with which they end. */
import { oneLeadsAgainAndAgain } from "../../../spec/claims/recovery.ts";
import { canonical, type Snapshot } from "../../checker/index.ts";
import type { Place } from "../../checker/simulate/simulation.ts";
import type { MapCell } from "../../matrix/map.ts";
import type { Exhibit } from "../../museum/index.ts";
import { nameClaim } from "../../output/text/claims.ts";
import { namesIn } from "../../output/text/names.ts";
import { changes } from "../../output/text/values.ts";
import { capitalize, counted } from "../../output/text/words.ts";
import { codesOf, type Opened, open, placesOf } from "./address.ts";
import { versionsOf } from "./exhibited.ts";
import { type Game, gameOf } from "./game.ts";
import { choicesAt, type Move, snapshotAt } from "./moves.ts";
import { leadersIn } from "./ordinary.ts";
import { reasonFor } from "./reasons.ts";
import type { Run, Tour } from "./run.ts";
import { epochWordOf, type Headline, headlineOf } from "./words.ts";

/** An entry of `tours.json`. */
export interface Recorded {
  readonly address: string;
  readonly loopFrom: number | null;
}

/** What a run of the map shows. */
export type Showing = "two" | "refused" | "fenced" | "nobody" | "stuck" | "loops" | "returns" | "example";

/** What a cell has runs for. It opens the first. */
export function listShowings({ safety, recovery, recovers }: MapCell): readonly Showing[] {
  if (safety === "not tested") return ["nobody"];
  const upper = (["two", "fenced"] as const).filter((word) => safety.startsWith(word));
  const loop = recovers[oneLeadsAgainAndAgain().name] === "violated" ? "loops" : "returns";
  const lower =
    recovery === "recovers" || recovery === "undecided" ? [] : ([recovery === "loops" ? loop : recovery] as const);
  return upper.length + lower.length === 0 ? ["example"] : [...upper, ...lower];
}

/** Opens a run of the map at its start. */
export function openCell({ address, loopFrom }: Recorded, showing: Showing): Opened {
  const { run, problem } = open(address);
  const tour = { places: run.places, ending: endCell(run, showing) };
  return { run: { ...run, begun: 0, at: 0, loopFrom: loopFrom ?? undefined }, claim: null, problem, tour };
}

function endCell({ game, places }: Run, showing: Showing): Tour["ending"] {
  const snapshot = snapshotAt(game.simulation, places.at(-1)!);
  const names = namesIn(game.simulation.trace(places[0]!));
  const usual = headlineOf(snapshot, names, true, game.algorithm.model.store);
  const explain = (what: "one" | "two" | "outdated"): string => reasonFor(game.setting.algorithm, what);
  const word = epochWordOf(snapshot.processes.find(({ state }) => state !== undefined) ?? {});
  const bad = (title: string, text: string, why: string): Headline & { why: string } => ({
    mood: "two",
    title,
    text,
    why,
  });
  const now = leadersIn(snapshot).length === 0 ? "Nobody leads" : usual.title.slice(0, -1);
  switch (showing) {
    case "two":
      if (usual.mood === "two") return { ...usual, why: explain("two") };
      return bad(
        `One ${word} has had two leaders.`,
        `Your data accepts both, even if it compares ${word}s.`,
        explain("two"),
      );
    case "refused": {
      const all = places.flatMap((place) => listLeaders(snapshotAt(game.simulation, place)));
      const highest = Math.max(...all.map(({ leadership }) => leadership.epoch!));
      const old = listLeaders(snapshot).find(({ leadership }) => leadership.epoch! < highest)!;
      return bad(
        "A refused leader never steps down.",
        `${capitalize(names.whole(old.process))} stays the leader in ${word} ${old.leadership.epoch}, although a process has led in ${word} ${highest}.`,
        `Your data refuses every ${word} below the highest one that it has seen. So this leader cannot write, and it never steps down.`,
      );
    }
    case "fenced":
      return { ...usual, why: explain("outdated") };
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
        leadersIn(snapshot).length === 0
          ? "No order of the remaining events elects anybody. The algorithm has no rule that starts a successful election from this state."
          : "Each leader keeps the lead in every order of the remaining events. The algorithm has no rule that makes one step down in this state.",
      );
    case "loops":
      return bad(
        "Elections can fail forever.",
        "From some step on, there is never exactly one leader.",
        "The run is fair: every process keeps taking steps. Yet the same steps can repeat forever. An algorithm cannot rule out such bad timing without assumptions about time.",
      );
    case "returns":
      return {
        mood: "outdated",
        title: "No leader stays.",
        text: "A leader is elected repeatedly, and is replaced each time.",
        why: "A process that does not hear the leader starts an election, and wins it. Then another one does not hear the new leader.",
      };
    case "example":
      return {
        ...usual,
        why: "This run is one example: the fault happens, and afterwards one process leads. The cell gives the checker's result for all orders of events.",
      };
  }
}

function listLeaders(snapshot: Snapshot): Snapshot["processes"] {
  return snapshot.processes.filter(({ process }) => leadersIn(snapshot).includes(process));
}

/** Opens an exhibit at its start. The mended version takes the same steps, as far as it can. */
export function openExhibit(
  { name, claim, story }: Pick<Exhibit, "name" | "claim" | "story">,
  recorded: Recorded,
  isBuggy: boolean,
): Opened {
  const { run: buggy, problem } = open(recorded.address);
  const game = gameOf({ ...buggy.game.setting, algorithm: versionsOf(name).mended });
  const mended: Run = { game, places: retakeSteps(buggy, game), begun: 0, at: 0 };
  const describe = ({ game: { simulation }, places }: Run, step: number): string => {
    const place = places[step];
    return canonical(place === undefined ? null : snapshotAt(simulation, place).processes);
  };
  const marked = buggy.places.findIndex((_, step) => describe(buggy, step) !== describe(mended, step));
  const violated = game.simulation.claims.find((one) => one.name === claim)!;
  const quoted = `“${nameClaim(violated)}”`;
  const ending: Tour["ending"] = isBuggy
    ? {
        mood: "two",
        title: `The bug violates ${quoted}.`,
        text: `The claim: ${violated.words}`,
        why: story[0]!,
      }
    : {
        mood: "calm",
        title: `With the fix, this run satisfies ${quoted}.`,
        text:
          mended.places.length === buggy.places.length
            ? `These are the same ${counted(buggy.places.length - 1, "step")}, with a different result.`
            : `Step ${mended.places.length} of the run with the bug cannot happen any more.`,
        why: describeDifference(buggy, mended, marked),
      };
  const run = isBuggy ? { ...buggy, begun: 0, at: 0, loopFrom: recorded.loopFrom ?? undefined } : mended;
  return { run, claim, problem, tour: { places: run.places, ending, marked } };
}

/** The same steps in another game, up to the first that is impossible. A message may have another content. */
function retakeSteps(run: Run, game: Game): readonly Place[] {
  const [start, ...codes] = codesOf(run);
  const places = [...placesOf(game, [start!])];
  for (const [i, code] of codes.entries()) {
    const model = run.places[i + 1]!;
    const timersOf = ({ processes }: Snapshot): string => canonical(processes.map(({ timers }) => timers));
    const score = ({ action, after }: Move): number =>
      2 * Number(canonical(action) === canonical(model.from!.taken.action)) +
      Number(timersOf(after()) === timersOf(snapshotAt(run.game.simulation, model)));
    const [move] = choicesAt(game.simulation, places.at(-1)!)
      .flatMap(({ outcomes }) => outcomes)
      .filter((other) => other.code.split("_")[0] === code.split("_")[0])
      .filter(({ action }) => action.type !== "timeout" || canonical(action) === canonical(model.from!.taken.action))
      .sort((a, b) => score(b) - score(a));
    if (move === undefined) break;
    places.push(move.to);
  }
  return places;
}

/** How two runs differ after a step. */
function describeDifference(buggy: Run, mended: Run, step: number): string {
  if (mended.places[step] === undefined) return `The fixed code does not take step ${step}.`;
  const [was, is] = [buggy, mended].map(({ game, places }) => snapshotAt(game.simulation, places[step]!).processes);
  const differences = was!.flatMap((one, i) => {
    const other = is![i]!;
    const fields = [
      ...changes(one.state, other.state),
      ...changes(one.timers, other.timers, "timer"),
      ...changes(one.leadership.leader, other.leadership.leader, "leader"),
    ];
    const mail =
      canonical(one.inbox) === canonical(other.inbox) ? [] : [`other messages are on their way to ${one.process}`];
    return [...(fields.length === 0 ? [] : [`in process ${one.process}, ${fields.join(", ")}`]), ...mail];
  });
  const when = step === 0 ? "at the start" : `after step ${step}`;
  return `The two runs first differ ${when}. The fix changes this: ${differences.join("; ")}.`;
}
