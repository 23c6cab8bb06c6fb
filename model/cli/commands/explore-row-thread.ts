/** Runs in the thread that decides the row of a user's protocol for `explore`. Each message is the row so far, as plain data. */
import { dirname } from "node:path";
import { parentPort, workerData } from "node:worker_threads";
import { toJson } from "../../../spec/values.ts";
import { usualStatesOfACell } from "../../checker/decide/index.ts";
import { calmScenario } from "../../checker/index.ts";
import { decideRow } from "../../matrix/own-row.ts";
import { parametersFrom } from "../options/parameters.ts";
import { modelOf } from "../options/worker-model.ts";
import { memoryTaken } from "../process/memory.ts";
import type { RowQuestion } from "./explore-row.ts";

const { file, set } = workerData as RowQuestion;
const model = await modelOf({ argument: file, directory: dirname(file), isTracked: true });
const parameters = parametersFrom(set, model);
const protocol = { name: file, model, nodes: calmScenario.nodes, bounds: {}, parameters };

for (const row of decideRow(protocol, { maxStates: usualStatesOfACell, memory: memoryTaken })) {
  parentPort!.postMessage(toJson(row));
}
