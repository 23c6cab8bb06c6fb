/** One process with a job for each second, and its setup as the only argument. It appends its events to a file. */
import { appendFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { runOnSchedule, type ScheduledJob } from "../../../store/index.ts";
import { endWithParent } from "../../end-with-parent.ts";
import { storeKinds } from "../servers/kinds.ts";

export interface JobSetup extends Pick<ScheduledJob, "catchUp" | "retries" | "retryDelayMs"> {
  readonly kind: string;
  readonly port: number;
  readonly file: string;
  /** The work of this slot ends its process in each odd attempt, and throws in the others. */
  readonly badSlot?: number;
}

export type JobEvent =
  | { readonly type: "begin" | "abort" | "end"; readonly slot: number; readonly epoch: number; readonly pid: number }
  | { readonly type: "warning"; readonly message: string };

const { kind, port, file, badSlot, ...options } = JSON.parse(process.argv[2]!) as JobSetup;
const log = (event: JobEvent): void => appendFileSync(file, `${JSON.stringify(event)}\n`);
const stopping = new AbortController();

endWithParent();
process.once("SIGTERM", () => stopping.abort());

const { store } = await storeKinds.find(({ name }) => name === kind)!.open(port, "");
const onWarning = ({ message }: Error): void => log({ type: "warning", message });
const job = { store, name: "fees", cron: "* * * * * *", tickMs: 250, onError() {}, onWarning, ...options };
process.send?.("started");
await runOnSchedule({ ...job, signal: stopping.signal }, async ({ at, attempt, epoch, signal }) => {
  const run = { slot: at.getTime(), epoch, pid: process.pid };
  log({ type: "begin", ...run });
  signal.addEventListener("abort", () => log({ type: "abort", ...run }));
  await sleep(300);
  log({ type: "end", ...run });
  if (run.slot !== badSlot) return;
  if (attempt % 2 === 1) process.kill(process.pid, "SIGKILL");
  throw new Error("the slot is bad");
});
process.exit();
