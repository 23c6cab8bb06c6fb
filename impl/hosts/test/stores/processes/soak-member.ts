/** One process of the soak test, with its setup as the only argument. It reports each time it finds that it leads. */
import { createStoreElector } from "../../../store/index.ts";
import { endWithParent } from "../../end-with-parent.ts";
import { storeKinds } from "../servers/kinds.ts";
import { reportReigns } from "./reigns.ts";

/** The store, and its port. */
export interface SoakSetup {
  readonly kind: string;
  readonly port: number;
  readonly directory: string;
  readonly tickMs: number;
}

const { kind, port, directory, tickMs } = JSON.parse(process.argv[2]!) as SoakSetup;

endWithParent();

const { store } = await storeKinds.find(({ name }) => name === kind)!.open(port, directory);
// Errors of the store are part of the soak test.
const elector = await createStoreElector({ store, name: "soak", tickMs, onError: () => {} });
process.once("message", () => void elector.close().then(() => process.exit(0)));
reportReigns(elector, tickMs / 5);
process.send?.("up");
