/**
 * One process of an election, started by `Group` with its setup as the only argument. It stops cleanly at the
 * first message.
 */
import { endWithParent } from "../../end-with-parent.ts";
import type { Report } from "./group.ts";
import { type Setup, ways } from "./ways.ts";

const setup = JSON.parse(process.argv[2]!) as Setup;
const report = (what: Report): void => void (process.connected && process.send?.(what));

endWithParent();

const stop = await ways[setup.way](setup, (epoch) => report({ type: "leader", at: Date.now(), epoch }));
process.once("message", () => void stop().then(() => process.exit(0)));
report({ type: "up" });
