/** The whole page: its views, and the address that contains their content. */
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useErrorBoundary, useLayoutEffect, useRef, useState } from "preact/hooks";
import { style } from "../../output/trace/svg/elements.ts";
import { addressOf, type Opened } from "../play/address.ts";
import { algorithms } from "../play/game.ts";
import type { Run } from "../play/run.ts";
import { Embedded } from "./embedded.tsx";
import { Front } from "./front.tsx";
import { Help } from "./help.tsx";
import { CrisisMap } from "./map.tsx";
import { Museum } from "./museum.tsx";
import { listScripts, loadExhibits } from "./museum-data.ts";
import { Play } from "./play.tsx";
import { useOwnFile } from "./use-own-file.ts";
import { type Place, readPlace, returnTo, useKeptFocus } from "./use-place.ts";
import { findView, type View } from "./views.ts";
import { Watch } from "./watch.tsx";

let visits = 0;

/** Where the user has left the map and the museum. */
const places = new Map<string, Place>();

/** @param thrown - the message of the error that the user's file has thrown, or `null` */
export function App({ thrown }: { readonly thrown: string | null }): JSX.Element | null {
  /** `visit` is a different number for each view that is opened. */
  const [{ view, visit }, setShown] = useState<{ readonly view: View | null; readonly visit: number }>({
    view: null,
    visit: 0,
  });
  const address = useRef<string | null>(null);
  useEffect(() => {
    const onAddress = (): void => {
      const to = addressNow();
      if (to === address.current) return;
      if (address.current === "map" || address.current === "museum") places.set(address.current, readPlace());
      address.current = to;
      const show = (found: View): void => {
        if (address.current === to) setShown({ view: found, visit: ++visits });
      };
      // The reducers with bugs exist only after their script was loaded.
      loadExhibits(listScripts(to)).then(
        () => show(findView(to)),
        () => show({ name: "missing", problem: describeMissing(to) }),
      );
    };
    history.scrollRestoration = "manual";
    onAddress();
    addEventListener("hashchange", onAddress);
    return () => removeEventListener("hashchange", onAddress);
  }, []);
  useLayoutEffect(() => returnTo(places.get(view?.name ?? "")), [visit]);
  useKeptFocus();
  const ownProblem = useOwnFile(thrown);
  /** Opens another run. The browser's Back returns to the one before. */
  const openRun = (opened: Opened): void => {
    address.current = addressOf({ ...opened.run, at: opened.run.places.length - 1 }, opened.claim);
    history.pushState(null, "", `#${address.current}`);
    setShown({ view: { name: "play", ...opened }, visit: ++visits });
  };
  /** Moves within a run. A run of the map or the museum keeps its short address until the user leaves it. */
  const changeRun = (run: Run, claim: string | null): void => {
    if (view?.name !== "play") return;
    const { tour, about } = view;
    const isOnTour = tour !== undefined && run.places === tour.places;
    if (!isOnTour) {
      address.current = addressOf(run, claim);
      history.replaceState(null, "", `#${address.current}`);
    }
    // What the map says about its run is not true of another one.
    const kept = {
      ...(isOnTour && { tour }),
      ...(about !== undefined && (isOnTour || about.view !== "map") && { about }),
    };
    setShown({ view: { name: "play", run, claim, problem: null, ...kept }, visit });
  };
  const links = useLinks(view);
  const current = view?.name === "play" && view.about !== undefined ? view.about.view : view?.name;
  const problem = view !== null && "problem" in view ? view.problem : null;
  if (view === null) return null;
  if (view.name === "front") return <Front />;
  if (view.name === "embedded")
    return problem === null ? (
      <Embedded key={visit} algorithm={view.algorithm} nodes={view.nodes} />
    ) : (
      <p class="problem" role="alert">
        {problem}
      </p>
    );
  return (
    <>
      <style>{style}</style>
      <header>
        <span class="brand">interregnum</span>
        <nav aria-label="Views">
          {links.map(([title, href]) => (
            <a key={title} href={href} aria-current={current === title.toLowerCase() ? "page" : undefined}>
              {title}
            </a>
          ))}
        </nav>
      </header>
      {ownProblem !== null && (
        <pre class="problem" role="alert">
          {ownProblem}
        </pre>
      )}
      {problem !== null && (
        <p class="problem" role="alert">
          {problem}
        </p>
      )}
      <Guard key={visit}>
        {view.name === "watch" && <Watch algorithm={view.algorithm} nodes={view.nodes} onShow={openRun} />}
        {view.name === "map" && <CrisisMap />}
        {view.name === "museum" && <Museum />}
        {view.name === "missing" && (
          <main class="intro">
            <h1>This cannot be shown</h1>
            <p>
              <button type="button" onClick={() => location.reload()}>
                Try again
              </button>
            </p>
          </main>
        )}
        {view.name === "help" && <Help />}
        {view.name === "play" && (
          <Play
            {...view}
            onRun={changeRun}
            onOpen={openRun}
            onProblem={(text) => setShown({ view: { ...view, problem: text }, visit })}
          />
        )}
      </Guard>
    </>
  );
}

/** The links of the header. Watch and Play open the algorithm that was shown last. */
function useLinks(view: View | null): readonly (readonly [title: string, href: string])[] {
  const last = useRef({ algorithm: "own" in algorithms ? "own" : "raft", nodes: 5 });
  const shown =
    view?.name === "watch" ? view.algorithm : view?.name === "play" ? view.run.game.setting.algorithm : null;
  if (shown !== null && algorithms[shown]!.isExhibit !== true) last.current.algorithm = shown;
  if (view?.name === "watch") last.current.nodes = view.nodes;
  const { algorithm, nodes } = last.current;
  // The site of the manual has the page in this folder. Elsewhere there is no manual to link to.
  const isInSite = /\/explore\/(index\.html)?$/.test(location.pathname);
  return [
    ["Watch", `#watch/${algorithm}/${nodes}`],
    ["Play", `#${algorithm}`],
    ["Map", "#map"],
    ["Museum", "#museum"],
    ["Help", "#help"],
    ...(isInSite ? [["Manual", "../index.html"] as const] : []),
  ];
}

/** Shows the error of a user's protocol instead of an empty page. */
function Guard({ children }: { readonly children: ComponentChildren }): JSX.Element {
  const [error] = useErrorBoundary();
  if (error === undefined) return <>{children}</>;
  return (
    <main>
      <h1>This cannot be shown</h1>
      <pre class="problem" role="alert">
        {error instanceof Error ? error.message : String(error)}
      </pre>
    </main>
  );
}

function describeMissing(address: string): string {
  const [script] = listScripts(address).slice(-1);
  const hint =
    script === "museum.js" ? "" : " Check the address. Only the site of the manual has the changes of its pages.";
  return `${script} could not be loaded.${hint}`;
}

function addressNow(): string {
  const text = location.hash.slice(1);
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
