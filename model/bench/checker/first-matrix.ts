/**
 * Explores the cells that the matrix had in the first release, as `interregnum --all` does. The whole matrix grows with
 * every algorithm, so its times cannot be compared between versions.
 */
import { entriesOfTheMatrix, gathered, mostStatesForARecovery } from "../../cli/commands/matrix/matrix-runs.ts";
import { thisTerminal } from "../../cli/process/terminal.ts";
import { firstCells } from "./commands.ts";

const laterRows = ["garcia-molina", "omni-paxos", "viewstamped", "zookeeper", "record-lease"];
const entries = entriesOfTheMatrix.filter(({ row, crisis }) => !laterRows.includes(row!) && crisis !== "late messages");
if (entries.length !== firstCells) {
  throw new Error(`bench: ${entries.length} cells instead of ${firstCells}: leave new rows and crises out here`);
}
const job = { entries, safety: true, recovery: true, mostStates: mostStatesForARecovery, isBrief: true };
const found = await gathered(
  job,
  thisTerminal((_, status) => process.exit(status)),
);
process.exit(found.length === entries.length ? 0 : 3);
