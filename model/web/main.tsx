/** The script of the page. The same script also runs in the worker that explores. */
import { render } from "preact";
import { addAlgorithms } from "./play/game.ts";
import { serveLookahead, type WorkerScope } from "./play/worker.ts";
import { App } from "./view/app.tsx";

addAlgorithms();
if (typeof document === "undefined") serveLookahead(self as unknown as WorkerScope);
else {
  const page = document.querySelector("#page")!;
  page.replaceChildren();
  render(<App />, page);
}
