/** The picture of a running cluster. Its links and the menus of its processes let the user break it. */
import type { JSX } from "preact";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { readLog } from "../play/looks.ts";
import {
  findProcess,
  type Intervention,
  isCut,
  isQuiet,
  isWaiting,
  type Moment,
  type Rules,
} from "../watch/cluster.ts";
import type { Film } from "../watch/film.ts";
import { takeSnapshot } from "../watch/story.ts";
import { Cluster } from "./cluster.tsx";
import type { Scene } from "./process.tsx";

/** The time that a message travels at the usual speed, in milliseconds. */
export const usualBeatMs = 520;

interface WatchedClusterProps {
  readonly film: Film;
  /** The length of a beat; `null` while time stands still. */
  readonly beatMs: number | null;
  readonly onAct: (what: Intervention) => void;
}

export function WatchedCluster({ film, beatMs, onAct }: WatchedClusterProps): JSX.Element {
  const { moment } = film.frames[film.at]!;
  return (
    <Cluster
      scene={makeScene(film)}
      beat={beatMs !== null ? { ms: beatMs, tick: isQuiet(moment) ? moment.tick : null } : null}
      onLink={(one, other) => onAct({ type: isCut(moment, one, other) ? "mend" : "cut", links: [[one, other]] })}
      fillMenu={(selected, close) => (
        <div class="choices">
          {"process" in selected &&
            listDeeds(film.rules, moment, selected.process).map(([text, kind, what]) => (
              <button
                type="button"
                key={text}
                class={`choice ${kind}`}
                onClick={() => {
                  onAct(what);
                  close();
                }}
              >
                {text}
              </button>
            ))}
        </div>
      )}
    />
  );
}

function makeScene({ rules, frames, at }: Film): Scene {
  const { moment } = frames[at]!;
  return {
    algorithm: rules.algorithm,
    snapshot: takeSnapshot(moment),
    names: rules.names,
    wiring: rules.wiring,
    flying: moment.flights.map((flight) => {
      const fate = isCut(moment, flight.from, flight.to) ? "lost" : isWaiting(moment, flight) ? "waits" : null;
      return { ...flight, key: String(flight.id), ...(fate === null ? {} : { fate }) };
    }),
    paused: moment.processes.filter(({ status }) => status === "paused").map(({ process }) => process),
    isCut: (one, other) => isCut(moment, one, other),
    findLongest: (process, timer) => Math.max(...[rules.durations.get(process)![timer]!].flat()),
  };
}

type Deed = readonly [text: string, kind: "fault" | "repair" | "message", what: Intervention];

/** What the user can do to a process. */
function listDeeds(rules: Rules, moment: Moment, process: ProcessId): readonly Deed[] {
  const is = findProcess(moment, process);
  const { status } = is;
  if (status === "down") {
    return [
      ["Restart", "repair", { type: "restart", process }],
      ["Restart with an empty disk", "fault", { type: "amnesia", process }],
    ];
  }
  const links = rules.wiring.links.filter((link) => link.includes(process));
  const isServing = status === "up" && is.leadership.leader === process && readLog(is) !== null;
  const request: Deed = ["Send it a request", "message", { type: "request", process }];
  const isCutOff = links.every((link) => isCut(moment, ...link));
  return [
    ...(isServing && rules.findRequest(process) !== undefined ? [request] : []),
    ["Stop", "fault", { type: "crash", process }],
    status === "paused"
      ? ["Resume", "repair", { type: "resume", process }]
      : ["Pause", "fault", { type: "pause", process }],
    isCutOff
      ? ["Repair its links", "repair", { type: "mend", links }]
      : ["Cut all its links", "fault", { type: "cut", links }],
  ];
}
