/** The sentence that describes the game. Its words are the controls. */
import type { JSX } from "preact";
import type { Family } from "../../catalogue/registry.ts";
import { hazards } from "../../checker/index.ts";
import { algorithms, faults, type Game, type Setting, withAlgorithm } from "../play/game.ts";
import { ruleOf } from "./reasons.ts";
import { shortTitleOf } from "./words.ts";

const families: Readonly<Record<Family, string>> = {
  bully: "The highest leads",
  raft: "A majority votes: Raft",
  paxos: "A majority votes: Paxos",
  zookeeper: "A majority votes: ZooKeeper",
  lease: "One place grants the lead",
  ring: "Processes in a ring",
};

interface SettingProps {
  readonly game: Game;
  readonly onChange: (setting: Setting) => void;
}

export function SettingSentence({ game: { setting, scenario }, onChange }: SettingProps): JSX.Element {
  const { algorithm, faults: names, nodes } = setting;
  const change = (part: Partial<Setting>): void => onChange({ ...setting, ...part });
  const own = Object.keys(algorithms).filter(
    (name) => algorithms[name]!.family === undefined && !name.startsWith("museum-"),
  );
  const chosen = names.join("+");
  return (
    <p class="setting">
      <select
        aria-label="How many processes"
        value={nodes}
        onChange={({ currentTarget }) => change({ nodes: Number(currentTarget.value) })}
      >
        {["Two", "Three", "Four", "Five"].map((word, i) => (
          <option key={word} value={i + 2}>
            {word}
          </option>
        ))}
      </select>{" "}
      processes elect a leader with{" "}
      <select
        aria-label="Algorithm"
        value={algorithm}
        onChange={({ currentTarget }) => onChange(withAlgorithm(setting, currentTarget.value))}
      >
        {own.map((name) => (
          <option key={name} value={name}>
            {algorithms[name]!.title}
          </option>
        ))}
        {Object.entries(families).map(([family, title]) => (
          <optgroup key={family} label={title}>
            {Object.keys(algorithms)
              .filter((name) => algorithms[name]!.family === family)
              .filter((name) => algorithms[name]!.isEarlier !== true || name === algorithm)
              .map((name) => (
                <option key={name} value={name}>
                  {shortTitleOf(name)}
                </option>
              ))}
          </optgroup>
        ))}
      </select>
      . What may go wrong:{" "}
      <select
        aria-label="What may go wrong"
        value={chosen}
        onChange={({ currentTarget }) => onChange({ algorithm, nodes, faults: currentTarget.value.split("+") })}
      >
        {[...faults].map(([name, crisis]) => (
          <option key={name} value={name}>
            {crisis.name}
          </option>
        ))}
        <option value={several}>crash, lost message and partition</option>
        {!faults.has(chosen) && chosen !== several && (
          <option value={chosen}>{hazards(scenario).join(", ") || "nothing"}</option>
        )}
      </select>
      .<span class="rule">{` ${ruleOf(algorithm)} ${names.flatMap((name) => inWords[name] ?? []).join(" ")}`}</span>
    </p>
  );
}

/** Several faults in one run. */
const several = "crash-and-return+lost-message+partition";

/** The description of each fault, in a sentence. */
const inWords: Readonly<Record<string, string>> = {
  calm: "Nothing goes wrong.",
  "leader-crash": "One process may crash, for good.",
  "crash-and-return": "One process may crash, and come back.",
  amnesia: "One process may crash, and come back with an empty disk.",
  "lost-message": "One message may get lost.",
  "duplicated-message": "One message may arrive twice.",
  "reordered-messages": "Messages may overtake each other.",
  "slow-network": "Messages may take any time, get lost or arrive again, and timers run out at any moment.",
  partition: "The cluster may be cut in two for a while.",
  "torn-step": "One process may crash while it sends messages, and come back.",
  "lost-write": "One process may crash, and come back without the last thing that it wrote to its disk.",
  "paused-process": "A process may stand still for a while, and not notice.",
  "fast-clock": "The clock of a process may be too fast.",
  "missing-link": "Processes 2 and 3 never reach each other.",
  "late-messages": "Messages may arrive late.",
};
