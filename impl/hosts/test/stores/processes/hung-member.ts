/**
 * A program with a leader and a follower, each with its own client. Its arguments are the name of a topology and the
 * ports. It sends the number of its sockets again and again. At the first message it closes its electors and their
 * clients, and then leaves it to Node to end it.
 */
import { writeSync } from "node:fs";
import { createStoreElector } from "../../../store/index.ts";
import { endWithParent } from "../../end-with-parent.ts";
import { until } from "../election.ts";
import { topologies } from "../servers/topologies.ts";

endWithParent();

const [name, ...ports] = process.argv.slice(2);
const topology = topologies.find((each) => each.name === name)!;
const clients = [await topology.open(ports.map(Number)), await topology.open(ports.map(Number))];
// A store with a long tick keeps it, since a time limit that follows from a short one would hide a request.
const tickMs = clients[0]!.store.defaultTickMs ?? 300;
const options = { name: "hung", tickMs, onError() {}, onWarning() {} };
const electors = await Promise.all(clients.map(({ store }) => createStoreElector({ ...options, store })));
await until("both know the leader", () => electors.every(({ leaderName }) => leaderName !== null));

const countSockets = (): number => process.getActiveResourcesInfo().filter((kind) => kind === "TCPSocketWrap").length;
const counting = setInterval(() => process.send!(countSockets()), 250);

process.once("message", async () => {
  clearInterval(counting);
  await Promise.all(electors.map((elector) => elector.close()));
  const closedAtMs = performance.now();
  process.on("exit", () => writeSync(1, `${performance.now() - closedAtMs}`));
  process.channel!.unref();
  for (const { close } of clients) void close();
});
