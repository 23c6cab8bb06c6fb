/** The script of the worker that explores. The page loads it for its first question, so the planner is only in here. */
import { addAlgorithms } from "./play/game.ts";
import { serveLookahead, type WorkerScope } from "./play/worker.ts";

addAlgorithms();
serveLookahead(self as unknown as WorkerScope);
