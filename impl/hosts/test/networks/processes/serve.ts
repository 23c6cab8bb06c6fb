/** A store on its own machine, which others reach at a port. It reports when it is up, and ends with its parent. */
import { storeKinds } from "../../stores/servers/kinds.ts";
import { startProxy } from "../../stores/servers/proxy.ts";

/** The store, and its port. */
export interface ServeSetup {
  readonly store: string;
  readonly port: number;
}

const { store, port } = JSON.parse(process.argv[2]!) as ServeSetup;
const server = await storeKinds.find(({ name }) => name === store)!.serve!();
await startProxy(server.port, { host: "0.0.0.0", port });
process.on("disconnect", () => void server.close().then(() => process.exit(0)));
process.send!("up");
