/** The picture of a run in Play. Its menus offer the steps that concern a process or a message. */
import type { JSX } from "preact";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { canonical, type Snapshot } from "../../checker/index.ts";
import { listCutLinks } from "../../checker/semantics/cuts.ts";
import type { Names } from "../../output/text/names.ts";
import { inWords } from "../../output/text/values.ts";
import type { Choice, Move } from "../play/moves.ts";
import { choicesIn, placeOf, type Run, snapshotIn } from "../play/run.ts";
import { findWiring } from "../play/wiring.ts";
import { Choices } from "./choices.tsx";
import { Cluster, type Selected } from "./cluster.tsx";
import { type Flying, flyingIn } from "./geometry.ts";
import type { Scene } from "./process.tsx";

interface PlayedClusterProps {
  readonly run: Run;
  readonly names: Names;
  readonly onTake: (move: Move) => void;
}

export function PlayedCluster({ run, names, onTake }: PlayedClusterProps): JSX.Element {
  const { scenario, simulation, setting, algorithm } = run.game;
  const snapshot = snapshotIn(run);
  const choices = choicesIn(run);
  const action = placeOf(run).from?.taken.action;
  const isMissing = (from: ProcessId, to: ProcessId): boolean =>
    scenario.links?.some((link) => link[0] === from && link[1] === to) === false;
  const cutLinks = listCutLinks(snapshot);
  const scene: Scene = {
    algorithm: setting.algorithm,
    snapshot,
    names,
    wiring: findWiring(
      algorithm,
      snapshot.processes.map(({ process }) => process),
    ),
    flying: flyingIn(snapshot),
    paused: action?.type === "missedTick" ? [action.process] : [],
    isCut: (from, to) => isMissing(from, to) || cutLinks.some((link) => link[0] === from && link[1] === to),
    findLongest: (process, timer) => simulation.findLongest(process, timer),
  };
  const takeOnly = (message: Flying): boolean => {
    const [only, ...others] = findForMessage(choices, message).flatMap(({ outcomes }) => outcomes);
    if (only === undefined || others.length > 0) return false;
    onTake(only);
    return true;
  };
  const fillMenu = (selected: Selected, close: () => void): JSX.Element => {
    const isProcess = "process" in selected;
    const possible = isProcess
      ? findForProcess(choices, selected.process, snapshot)
      : findForMessage(choices, selected.message);
    const take = (move: Move): void => {
      close();
      onTake(move);
    };
    return (
      <>
        {!isProcess && <p class="faint">{inWords(selected.message.message)}</p>}
        {possible.length > 0 && <Choices choices={possible} names={names} onTake={take} />}
        {possible.length === 0 && !isProcess && <p class="faint">This message cannot be delivered yet.</p>}
        {possible.length === 0 && isProcess && (
          <p class="faint">
            This run allows no further fault for this process.{" "}
            {algorithm.isExhibit !== true && (
              <a href={`#watch/${setting.algorithm}/5`}>In Watch, stop as many as you like.</a>
            )}
          </p>
        )}
      </>
    );
  };
  return (
    <Cluster
      {...{ scene, fillMenu }}
      last={action === undefined ? null : { action, step: run.at }}
      onMessage={takeOnly}
    />
  );
}

/** The choices for a process itself, without those for messages to it. */
function findForProcess(choices: readonly Choice[], process: ProcessId, { cut }: Snapshot): readonly Choice[] {
  const own = choices.filter(({ action }) => {
    if (action.type === "cut") return action.sides.some((side) => side.length === 1 && side[0] === process);
    if (action.type === "heal") return action.failing !== undefined && cut!.flat().includes(process);
    return "process" in action && !("message" in action) && action.process === process;
  });
  // The menu scrolls, and the many single links would hide the other faults.
  return own.toSorted((a, b) => Number(cutsOneLink(a)) - Number(cutsOneLink(b)));
}

function cutsOneLink({ action }: Choice): boolean {
  return action.type === "cut" && action.failing !== undefined && action.sides.flat().length === 2;
}

function findForMessage(choices: readonly Choice[], { from, to, message }: Flying): readonly Choice[] {
  const wanted = canonical(message);
  return choices.filter(({ action }) => {
    return "message" in action && action.from === from && action.process === to && canonical(action.message) === wanted;
  });
}
