/** The museum: bugs from released systems and from papers. */
import type { JSX } from "preact";
import { useState } from "preact/hooks";
import type { DiffLine } from "../../museum/index.ts";
import { algorithms } from "../play/game.ts";
import { shortTitleOf } from "../play/words.ts";
import { listExhibits, type ShownExhibit } from "./museum-data.ts";
import { Prose } from "./prose.tsx";
import { families } from "./setting.tsx";

/** The filter, which is still there when the user comes back from an exhibit. */
let lastWanted = "";

export function Museum(): JSX.Element {
  const [wanted, setWanted] = useState(lastWanted);
  lastWanted = wanted;
  const found = listExhibits().filter((exhibit) => exhibit.of !== undefined && hasWords(exhibit, wanted));
  return (
    <main>
      <div class="intro row between">
        <div>
          <h1>Bugs in elections</h1>
          <p class="rule">Each was in a real system, or a paper warns of it. Open one to see what a few lines do.</p>
        </div>
        <input
          type="search"
          aria-label="Filter"
          value={wanted}
          placeholder="Filter, such as: etcd disk"
          onInput={({ currentTarget }) => setWanted(currentTarget.value)}
        />
      </div>
      {found.length === 0 && <p class="rule">No exhibit has all of these words.</p>}
      {Object.entries(families).map(([family, title]) => {
        const own = found.filter(({ of }) => algorithms[of!]!.family === family);
        return own.length === 0 ? null : (
          <section key={family} class="room">
            <h2>{title}</h2>
            <ul class="exhibits">
              {own.map((exhibit) => (
                <li key={exhibit.path}>
                  <a class="card" href={`#${exhibit.path}`}>
                    <strong>{exhibit.title}</strong>
                    <span class="faint">{`${shortTitleOf(exhibit.of!)}. ${describeSources(exhibit)}`}</span>
                  </a>
                </li>
              ))}
            </ul>
          </section>
        );
      })}
    </main>
  );
}

/** Whether an exhibit has all words of a filter. Spaces and commas separate them. */
function hasWords({ title, of, claim, seen, story }: ShownExhibit, filter: string): boolean {
  const text = [title, shortTitleOf(of!), claim, ...story, ...seen.map(({ system }) => system)].join(" ").toLowerCase();
  return filter
    .toLowerCase()
    .split(/[\s,]+/)
    .every((word) => text.includes(word));
}

function describeSources({ seen }: ShownExhibit): string {
  const names = [
    ...new Set(seen.map(({ system, reference }) => (system === "Literature" ? reference.split(",")[0] : system))),
  ];
  const more = names.length > 3 ? ` and ${names.length - 3} more` : "";
  return `From ${names.slice(0, 3).join(", ")}${more}.`;
}

/** The address of an issue or a pull request; `null` for a place in the literature. */
function findLink(reference: string): string | null {
  const [, project, number] = /^([\w.-]+\/[\w.-]+)#(\d+)$/.exec(reference) ?? [];
  if (project !== undefined) return `https://github.com/${project}/issues/${number}`;
  return /^ZOOKEEPER-\d+$/.test(reference) ? `https://issues.apache.org/jira/browse/${reference}` : null;
}

interface ExhibitCardProps {
  readonly exhibit: ShownExhibit;
  readonly isBuggy: boolean;
  /** Whether the first paragraph of the story stands above the card already. */
  readonly isExplained: boolean;
}

/** The story of an exhibit, and the lines that cause the bug. */
export function ExhibitCard({ exhibit, isBuggy, isExplained }: ExhibitCardProps): JSX.Element {
  const { path, story, seen, lines, file } = exhibit;
  const indent = Math.min(...lines.filter(({ text }) => text.trim() !== "").map(({ text }) => text.search(/\S/)));
  return (
    <section class="card bug" aria-label="The bug">
      <div class="row between">
        <div class="tabs">
          <a href={`#${path}`} aria-current={isBuggy ? "page" : undefined}>
            With the bug
          </a>
          <a href={`#${path}/fixed`} aria-current={isBuggy ? undefined : "page"}>
            Fixed
          </a>
        </div>
        <span class="faint">{file}</span>
      </div>
      <pre class={`diff ${isBuggy ? "signed" : ""}`}>
        {lines
          .filter(({ kind }) => isBuggy || kind !== "added")
          .map(({ kind, text }, i) => (
            <DiffRow key={i} kind={kind} text={text.slice(indent)} />
          ))}
      </pre>
      {isBuggy && <p class="faint">− is the correct code, + is the bug.</p>}
      {!isBuggy && <h3>What the bug does</h3>}
      {story.slice(isExplained ? 1 : 0).map((paragraph) => (
        <p key={paragraph}>
          <Prose text={paragraph} />
        </p>
      ))}
      <ul class="seen">
        {seen.map(({ system, reference, told }) => {
          const link = findLink(reference);
          return (
            <li key={reference}>
              {system !== "Literature" && <strong>{`${system}, `}</strong>}
              {link === null ? (
                reference
              ) : (
                <a href={link} rel="noreferrer">
                  {reference}
                </a>
              )}
              {`: ${told}`}
            </li>
          );
        })}
      </ul>
    </section>
  );
}

function DiffRow({ kind, text }: DiffLine): JSX.Element {
  return <span class={kind}>{`${kind === "gap" ? "…" : text}\n`}</span>;
}
