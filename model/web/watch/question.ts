/** Hands a moment of a running cluster to the checker. */
import type { ProcessId } from "../../../spec/vocabulary.ts";
import type { GivenProcess } from "../../checker/simulate/given-state.ts";
import { groupInWords } from "../../output/text/names.ts";
import { capitalize, listed } from "../../output/text/words.ts";
import { fitSetting, type Game, type Setting } from "../play/game.ts";
import { describeFaults } from "../play/premises.ts";
import { encodeStart } from "../play/start.ts";
import { isCut, type Moment, type Rules } from "./cluster.ts";

/** The setting whose only initial state is this moment. Cut links are missing links, and paused processes go on. */
export function makeSetting({ algorithm, order }: Rules, moment: Moment, fault: string): Setting {
  const ids = moment.processes.map(({ process }) => process);
  const start = moment.processes.map(({ process, status, state, disk, timers }): GivenProcess => {
    const inbox = moment.flights
      .filter(({ from, to }) => to === process && !isCut(moment, from, to))
      .map(({ from, message }) => [from, message] as const);
    return { isUp: status !== "down", value: status === "down" ? disk : state, timers, inbox };
  });
  const links = ids.flatMap((from) =>
    ids.filter((to) => to !== from && !isCut(moment, from, to)).map((to) => [from, to]),
  );
  const changes = {
    ...fitSetting(algorithm, [fault], ids.length).changes,
    ...(moment.cut.length === 0 ? {} : { links }),
    ...(order === undefined ? {} : { order }),
    from: encodeStart(start),
  };
  return { algorithm, faults: [fault], nodes: ids.length, changes };
}

/** Which runs the checker explores from a moment. */
export function describePremises({ names }: Rules, moment: Moment, game: Game): string {
  const { restarts, amnesia, timing, lateTicks = 0 } = game.scenario;
  const having = (wanted: string): readonly ProcessId[] =>
    moment.processes.filter(({ status }) => status === wanted).map(({ process }) => process);
  const [down, paused] = [having("down"), having("paused")];
  const who = (processes: readonly ProcessId[]): string => capitalize(groupInWords(processes, names));
  const cut = listed(moment.cut.map((link) => link.map(names.short).join("–")));
  const sentences = [
    "Every order of events from this moment on.",
    down.length > 0 &&
      (restarts + amnesia > 0
        ? "One stopped process may restart."
        : `${who(down)} ${down.length === 1 ? "stays" : "stay"} stopped.`),
    paused.length > 0 && `${who(paused)} ${paused.length === 1 ? "goes" : "go"} on at once.`,
    moment.cut.length > 0 && (moment.cut.length === 1 ? `The link ${cut} stays cut.` : `The links ${cut} stay cut.`),
    timing === "timely" && lateTicks === 0 && "Messages arrive before the next tick.",
    game.setting.faults[0] === "calm" ? "Nothing else goes wrong." : describeFaults(game),
  ];
  return sentences.filter((sentence) => sentence !== false).join(" ");
}
