/** One process of an election, on its own machine. It reports its start, and each time it finds that it leads. */
import { createElector } from "../../../node/index.ts";
import { createStoreElector } from "../../../store/index.ts";
import { endWithParent } from "../../end-with-parent.ts";
import { reportReigns } from "../../stores/processes/reigns.ts";
import { storeKinds } from "../../stores/servers/kinds.ts";

/** How it takes part: with the other processes, or over a store at an address. Everything else is the default. */
export type MemberSetup =
  | { readonly id: string; readonly processes: Readonly<Record<string, string>>; readonly dataDir: string }
  | { readonly store: string; readonly host: string; readonly port: number };

const setup = JSON.parse(process.argv[2]!) as MemberSetup;
endWithParent();
// Errors while a link is dark are part of the test.
const onError = (): void => {};

async function elector(): Promise<Parameters<typeof reportReigns>[0]> {
  if ("processes" in setup) return createElector({ ...setup, insecure: true, onError });
  const { store } = await storeKinds.find(({ name }) => name === setup.store)!.open(setup.port, "", setup.host);
  return createStoreElector({ store, name: "cron", onError });
}

reportReigns(await elector(), 10);
process.send?.("started");
