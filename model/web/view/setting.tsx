/** The sentence that describes the game. Its words are the controls. */
import type { JSX } from "preact";
import type { Family } from "../../catalogue/registry.ts";
import {
  algorithms,
  fitSetting,
  type Game,
  listFaultsOf,
  playedFaults,
  refitSetting,
  type Setting,
} from "../play/game.ts";
import { describeFaults, nameFaults } from "../play/premises.ts";
import { ruleOf } from "../play/reasons.ts";
import { shortTitleOf } from "../play/words.ts";

/** The titles of the groups of algorithms. */
export const families: Readonly<Record<Family, string>> = {
  raft: "A majority votes: Raft",
  paxos: "A majority votes: Paxos",
  zookeeper: "A majority votes: ZooKeeper",
  lease: "A store or a process grants a lease",
  bully: "The highest process leads",
  ring: "Processes in a ring",
};

/** The numbers of processes that can be chosen, from 2 on. */
const sizes: readonly string[] = ["Two", "Three", "Four", "Five", "Six", "Seven"];

export function SizeSelect(props: { readonly nodes: number; readonly onChange: (nodes: number) => void }): JSX.Element {
  const { nodes, onChange } = props;
  return (
    <select
      aria-label="How many processes"
      value={nodes}
      onChange={({ currentTarget }) => onChange(Number(currentTarget.value))}
    >
      {sizes.map((word, i) => (
        <option key={word} value={i + 2}>
          {word}
        </option>
      ))}
      {sizes[nodes - 2] === undefined && <option value={nodes}>{nodes}</option>}
    </select>
  );
}

export function AlgorithmSelect(props: {
  readonly algorithm: string;
  readonly onChange: (name: string) => void;
}): JSX.Element {
  const { algorithm, onChange } = props;
  const offered = Object.keys(algorithms).filter((name) => {
    return name === algorithm || !(algorithms[name]!.isEarlier ?? algorithms[name]!.isExhibit);
  });
  const listOptions = (family: string | undefined): readonly JSX.Element[] =>
    offered
      .filter((name) => algorithms[name]!.family === family)
      .map((name) => (
        <option key={name} value={name}>
          {shortTitleOf(name)}
        </option>
      ));
  return (
    <select aria-label="Algorithm" value={algorithm} onChange={({ currentTarget }) => onChange(currentTarget.value)}>
      {listOptions(undefined)}
      {Object.entries(families).map(([family, title]) => (
        <optgroup key={family} label={title}>
          {listOptions(family)}
        </optgroup>
      ))}
    </select>
  );
}

/** The faults that can happen to an algorithm. */
export function FaultOptions({
  algorithm,
  without,
}: {
  readonly algorithm: string;
  readonly without?: string;
}): JSX.Element {
  const possible = listFaultsOf(algorithm);
  return (
    <>
      {[...playedFaults]
        .filter(([name]) => name !== without && possible.includes(name))
        .map(([name, crisis]) => (
          <option key={name} value={name}>
            {name === "calm" ? "none" : crisis.name}
          </option>
        ))}
    </>
  );
}

interface SettingProps {
  readonly game: Game;
  readonly onChange: (setting: Setting) => void;
}

export function SettingSentence({ game, onChange }: SettingProps): JSX.Element {
  const { setting, scenario } = game;
  const { algorithm, faults: names, nodes, changes = {} } = setting;
  const chosen = names.join("+");
  if ("from" in changes) {
    const start = `${shortTitleOf(algorithm)}, from the moment at which you stopped it.`;
    return (
      <p class="setting rule">{`${start} ${chosen === "calm" ? "Nothing else goes wrong." : describeFaults(game)}`}</p>
    );
  }
  return (
    <p class="setting">
      <SizeSelect nodes={nodes} onChange={(size) => onChange(refitSetting(setting, algorithm, size))} /> processes elect
      a leader with{" "}
      <AlgorithmSelect algorithm={algorithm} onChange={(name) => onChange(refitSetting(setting, name, nodes))} />.
      Faults:{" "}
      <select
        aria-label="What may go wrong"
        value={chosen}
        onChange={({ currentTarget }) =>
          onChange(
            fitSetting(
              algorithm,
              currentTarget.value.split("+").filter((name) => playedFaults.has(name)),
              nodes,
            ),
          )
        }
      >
        <FaultOptions algorithm={algorithm} />
        <option value={several}>crash, lost message and partition</option>
        {!listFaultsOf(algorithm).includes(chosen) && chosen !== several && (
          <option value={chosen}>{nameFaults(scenario).join(", ") || "none"}</option>
        )}
      </select>
      <span class="rule">{`${ruleOf(algorithm)} ${describeFaults(game)}`}</span>
    </p>
  );
}

/** Several faults in one run. */
const several = "crash-and-return+lost-message+partition";
