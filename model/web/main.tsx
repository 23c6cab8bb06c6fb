/** The script of the page. The worker that explores has its own: `checker.ts`. */
import { render } from "preact";
import { addAlgorithms } from "./play/game.ts";
import { App } from "./view/app.tsx";

/** Returns the message of an error that the user's file throws, or `null`. */
function loadOwnFile(): string | null {
  try {
    addAlgorithms();
    return null;
  } catch (error) {
    return error instanceof Error ? error.message : String(error);
  }
}

const page = document.querySelector("#page")!;
page.replaceChildren();
render(<App thrown={loadOwnFile()} />, page);
