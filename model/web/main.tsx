/** The script of the page. The worker that explores has its own: `checker.ts`. */
import { render } from "preact";
import { addAlgorithms } from "./play/game.ts";
import { App } from "./view/app.tsx";

addAlgorithms();
const page = document.querySelector("#page")!;
page.replaceChildren();
render(<App />, page);
