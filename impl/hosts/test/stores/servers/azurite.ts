/** Azurite, Microsoft's emulator of Azure Storage. It is a package in the folder of the clients. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { fileURLToPath } from "node:url";
import { answersHttp } from "./installed.ts";
import { newDirectory, type Server, started } from "./servers.ts";

export const azuriteAccount: { readonly name: string; readonly key: string } = {
  name: "tester",
  key: btoa("secret-of-the-tester"),
};

const program = fileURLToPath(new URL("../node_modules/azurite/dist/src/blob/main.js", import.meta.url));

/**
 * The service answers `HEAD` for a missing blob with `Transfer-Encoding: chunked`, as the recordings of its client in
 * Azure/azure-sdk-for-js show. Azurite sends neither that nor a length, and Node closes such a connection.
 */
const addHeader = `
import { ServerResponse } from "node:http";
const { writeHead } = ServerResponse.prototype;
ServerResponse.prototype.writeHead = function (status, ...rest) {
  if (this.req.method === "HEAD" && status === 404) this.setHeader("Transfer-Encoding", "chunked");
  return writeHead.call(this, status, ...rest);
};`;
const command = ["--import", `data:text/javascript,${encodeURIComponent(addHeader)}`, program];

/** A server without containers. Unlike the service it saves only every five seconds, so `kill` lets it save first. */
export async function startAzurite(): Promise<Server> {
  const directory = newDirectory("azurite");
  const env = { AZURITE_ACCOUNTS: `${azuriteAccount.name}:${azuriteAccount.key}` };
  // The client is newer than the last Azurite that runs in Node 20.
  const settings = ["--disableTelemetry", "--skipApiVersionCheck", "--silent", "--location", directory];
  let child: ChildProcess;
  const run = (port: number): ChildProcess => {
    const address = ["--blobHost", "127.0.0.1", "--blobPort", `${port}`];
    child = spawn(process.execPath, [...command, ...settings, ...address], { env, cwd: directory, stdio: "ignore" });
    return child;
  };
  const server = await started(directory, run, (port) => answersHttp(`http://127.0.0.1:${port}/`));
  const kill = async (): Promise<void> => {
    if (child.kill("SIGTERM")) await once(child, "exit");
    await server.kill();
  };
  return { ...server, kill };
}
