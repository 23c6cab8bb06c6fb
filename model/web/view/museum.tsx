/** The museum: bugs in released systems. */
import type { JSX } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { DiffLine } from "../../museum/index.ts";
import { versionsOf } from "../play/exhibited.ts";
import type { Setting } from "../play/game.ts";
import { changesIn } from "../play/given.ts";
import { exhibitsNow, loadMuseum, type ShownExhibit } from "./museum-data.ts";
import { shortTitleOf } from "./words.ts";

/** The setting of an exhibit: the smallest scenario in which its bug appears. */
export function settingOf({ name, scenario, parameters, symmetry }: ShownExhibit, isBuggy: boolean): Setting {
  const { buggy, mended } = versionsOf(name);
  return {
    algorithm: isBuggy ? buggy : mended,
    faults: [],
    nodes: scenario.nodes,
    changes: {
      ...changesIn(scenario),
      bounds: scenario.bounds,
      ...(parameters === undefined ? {} : { parameters }),
      ...(symmetry === true ? { symmetry } : {}),
    },
  };
}

interface MuseumProps {
  readonly onOpen: (setting: Setting, claim: string) => void;
}

export function Museum({ onOpen }: MuseumProps): JSX.Element {
  const [problem, setProblem] = useState<string | null>(null);
  const [exhibits, setExhibits] = useState(exhibitsNow());
  useEffect(() => {
    loadMuseum().then(
      () => setExhibits(exhibitsNow()),
      ({ message }: Error) => setProblem(message),
    );
  }, []);
  return (
    <main>
      <div class="intro">
        <h1>Bugs that shipped</h1>
        <p class="setting">
          Each of them was in a real system, or a paper warns of it. A few lines make the difference. Open one to see
          step by step what it does.
        </p>
      </div>
      {problem !== null && <p role="alert">{problem}</p>}
      {exhibits === null && problem === null && <p class="faint">Loading…</p>}
      <ul class="exhibits">
        {exhibits?.map((exhibit) => (
          <li key={exhibit.name}>
            <button type="button" class="card" onClick={() => onOpen(settingOf(exhibit, true), exhibit.claim)}>
              <strong>{exhibit.title}</strong>
              <span class="faint">{`${shortTitleOf(exhibit.of)}. Seen in ${systemsOf(exhibit)}.`}</span>
            </button>
          </li>
        ))}
      </ul>
    </main>
  );
}

function systemsOf({ seen }: ShownExhibit): string {
  const systems = [...new Set(seen.map(({ system }) => system))];
  return systems.length <= 3 ? systems.join(", ") : `${systems.slice(0, 3).join(", ")} and ${systems.length - 3} more`;
}

interface ExhibitCardProps {
  readonly exhibit: ShownExhibit;
  readonly isBuggy: boolean;
  readonly onVersion: (isBuggy: boolean) => void;
}

/** The story of an exhibit, beside the lines that cause the bug. */
export function ExhibitCard({ exhibit, isBuggy, onVersion }: ExhibitCardProps): JSX.Element {
  const { story, seen, lines, file } = exhibit;
  return (
    <section class="card exhibit" aria-label="The bug">
      <div>
        {story.map((paragraph) => (
          <p key={paragraph}>{paragraph}</p>
        ))}
        <ul class="seen">
          {seen.map(({ system, reference, told }) => (
            <li key={reference}>
              <strong>{system}</strong>
              {`, ${reference}: ${told}`}
            </li>
          ))}
        </ul>
      </div>
      <div>
        <fieldset class="row">
          <legend class="unseen">Version</legend>
          {[true, false].map((version) => (
            <button
              type="button"
              key={String(version)}
              class={version === isBuggy ? "primary" : ""}
              aria-pressed={version === isBuggy}
              onClick={() => onVersion(version)}
            >
              {version ? "With the bug" : "Mended"}
            </button>
          ))}
        </fieldset>
        <p class="faint file">{file}</p>
        <pre class="diff">
          {lines
            .filter(({ kind }) => kind !== (isBuggy ? "removed" : "added"))
            .map((line, i) => (
              <DiffRow key={i} {...line} />
            ))}
        </pre>
      </div>
    </section>
  );
}

function DiffRow({ kind, text }: DiffLine): JSX.Element {
  return <span class={kind}>{`${kind === "gap" ? "…" : text}\n`}</span>;
}
