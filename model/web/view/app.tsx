/** The whole page: its views, and the address that contains their content. */
import type { JSX } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { style } from "../../output/trace/svg/elements.ts";
import { addressOf, open } from "../play/address.ts";
import { exampleOf } from "../play/example.ts";
import type { Setting } from "../play/game.ts";
import { type GivenRun, openGiven } from "../play/given.ts";
import { beginAtStart, type Run } from "../play/run.ts";
import { CrisisMap } from "./map.tsx";
import { Museum } from "./museum.tsx";
import { loadMuseum } from "./museum-data.ts";
import { Play } from "./play.tsx";
import { useOwnFile } from "./use-own-file.ts";

/** The current view. */
type View =
  | { readonly name: "map" | "museum" | "loading" }
  | {
      readonly name: "play";
      readonly run: Run;
      /** Explains which part of the address could not be used. */
      readonly problem: string | null;
      /** The claim whose violation is shown first. */
      readonly claim: string | null;
      /** A different number for each run that is opened. */
      readonly visit: number;
    };

let visits = 0;

export function App(): JSX.Element {
  const [view, setView] = useState<View>({ name: "loading" });
  const address = useRef("");
  const go = (to: string): void => {
    address.current = to;
    const show = (): void => {
      const given = to === "trace" ? (self as { interregnumTrace?: GivenRun }).interregnumTrace : undefined;
      if (to === "map" || to === "museum") setView({ name: to });
      else {
        const opened = given === undefined ? open(to) : openGiven(given);
        setView({ name: "play", ...opened, visit: ++visits });
      }
    };
    // The reducers of the museum exist only after its script was loaded.
    if (to.startsWith("museum-")) loadMuseum().then(show, show);
    else show();
  };
  useEffect(() => {
    const onAddress = (): void => {
      if (addressNow() !== address.current) go(addressNow());
    };
    go(addressNow());
    addEventListener("hashchange", onAddress);
    return () => removeEventListener("hashchange", onAddress);
  }, []);
  const ownProblem = useOwnFile();
  /** Shows a run and puts it into the address. */
  const show = (run: Run, claim: string | null, visit: number, isNew: boolean): void => {
    address.current = addressOf(run);
    history[isNew ? "pushState" : "replaceState"](null, "", `#${address.current}`);
    setView({ name: "play", run, problem: null, claim, visit });
  };
  const visit = (setting: Setting, claim: string | null): void => {
    show(claim === null ? exampleOf(setting) : beginAtStart(setting), claim, ++visits, true);
    scrollTo(0, 0);
  };
  return (
    <>
      <style>{style}</style>
      <header>
        <a class="brand" href="#bully">
          interregnum
        </a>
        <nav aria-label="Views">
          {views.map(([name, title]) => (
            <a
              key={name}
              href={name === "play" ? "#bully" : `#${name}`}
              aria-current={view.name === name ? "page" : undefined}
            >
              {title}
            </a>
          ))}
        </nav>
      </header>
      {ownProblem !== null && <pre class="problem">{ownProblem}</pre>}
      {view.name === "map" && <CrisisMap onOpen={visit} />}
      {view.name === "museum" && <Museum onOpen={visit} />}
      {view.name === "play" && (
        <>
          {view.problem !== null && (
            <p class="problem" role="alert">
              {view.problem}
            </p>
          )}
          <Play
            key={view.visit}
            run={view.run}
            claim={view.claim}
            onRun={(run) => show(run, null, view.visit, false)}
            onVisit={visit}
            onProblem={(problem) => setView({ ...view, problem })}
          />
        </>
      )}
    </>
  );
}

const views = [
  ["play", "Play"],
  ["map", "Map"],
  ["museum", "Museum"],
] as const;

function addressNow(): string {
  return decodeURIComponent(location.hash.slice(1));
}
