/** One process of a cluster of real processes. `Cluster` starts it, with its setup as the only argument. */
import { createElector, type Elector } from "../../impl/hosts/node/index.ts";
import type { MessageTest } from "../../spec/messages.ts";
import type { Model } from "../../spec/model.ts";
import { registry } from "../catalogue/registry.ts";
import { messageTests } from "./cluster/message-tests.ts";
import type { Order, Report, Setup } from "./cluster/messages.ts";

const { algorithm, file, logDir, cutOff, ...setup } = JSON.parse(process.argv[2]!) as Setup;

function report(what: Report): void {
  if (process.connected) process.send?.(what);
}

function fail(error: unknown): void {
  const message = error instanceof Error ? error.message : String(error);
  // Report the failure to the parent process before this one ends.
  process.send?.({ type: "failed", at: Date.now(), message } satisfies Report, () => process.exit(1));
}

function obey(elector: Elector, order: Order): void {
  switch (order.type) {
    case "cutOff":
      elector.cutOff(order.processes);
      return;
    case "resign":
      elector.resign();
      return;
    case "count":
      report({ type: "counted", at: Date.now(), counters: elector.counters });
      return;
    case "close":
      void elector.close().then(() => process.disconnect());
      return;
  }
}

async function loadAlgorithm(): Promise<{ readonly model: Model; readonly isMessage: MessageTest }> {
  if (file === undefined) return { model: registry[algorithm]!.model, isMessage: messageTests[algorithm]! };
  const { model } = await (await import("./load/load.ts")).loadModel(file, process.cwd());
  // All senders are processes of this cluster, which run the same file.
  return { model, isMessage: (_cluster, _value): _value is unknown => true };
}

// If the parent process has ended, nobody needs this one. That may have happened before this line.
process.on("disconnect", () => process.exit(0));
if (!process.connected) process.exit(0);

try {
  const { model, isMessage } = await loadAlgorithm();
  const logs = logDir === null ? {} : { logDir, logBytesMost: Number.POSITIVE_INFINITY };
  // The faults of a run cause times without a leader on purpose.
  const onError = (error: unknown): void => {
    if ((error as { readonly code?: unknown } | null)?.code !== "no-leader") fail(error);
  };
  // Epochs that start at 1 are easier to read, and here no store knows earlier ones.
  const options = { ...setup, ...logs, firstEpoch: 0, algorithm: model, isMessage, onError };
  const elector = await createElector(options);
  elector.cutOff(cutOff);
  elector.on("leader", ({ epoch }) =>
    report({ type: "leader", at: Date.now(), ...(epoch === undefined ? {} : { epoch }) }),
  );
  elector.on("follower", (event) => report({ type: "follower", at: Date.now(), ...event }));
  elector.on("lost", (event) => report({ type: "lost", at: Date.now(), ...event }));
  process.on("message", (order: Order) => obey(elector, order));
  report({ type: "up", at: Date.now() });
} catch (error) {
  fail(error);
}
