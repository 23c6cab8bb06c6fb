/**
 * A stand-in for the part of the Kubernetes API that `Lease` objects need. It follows the documented rules:
 * `metadata.resourceVersion` changes with each write, a write with an old version is refused with 409, and so
 * is the creation of an object that exists.
 */
import { createServer, type IncomingMessage } from "node:http";

interface Lease {
  readonly metadata: { readonly name: string; readonly resourceVersion?: string };
  readonly spec: Readonly<Record<string, unknown>>;
}

/** The stand-in, with its stored objects. */
export interface KubernetesApi {
  readonly port: number;
  readonly leases: Map<string, Lease>;
  close(): Promise<void>;
}

/** Starts the stand-in on a free port of this machine. */
export async function startKubernetesApi(): Promise<KubernetesApi> {
  const leases = new Map<string, Lease>();
  let revision = 1_000;
  const answer = (method: string, name: string | undefined, body: Lease | null): readonly [number, unknown] => {
    const status = (code: number, reason: string): readonly [number, unknown] => [
      code,
      { kind: "Status", apiVersion: "v1", status: "Failure", reason, code },
    ];
    const known = leases.get(name ?? body?.metadata.name ?? "");
    if (method === "GET") return known === undefined ? status(404, "NotFound") : [200, known];
    if (body === null) return status(400, "BadRequest");
    if (method === "POST" && known !== undefined) return status(409, "AlreadyExists");
    if (method === "PUT" && known === undefined) return status(404, "NotFound");
    const expected = body.metadata.resourceVersion;
    if (method === "PUT" && expected !== undefined && expected !== known?.metadata.resourceVersion) {
      return status(409, "Conflict");
    }
    for (const time of ["acquireTime", "renewTime"]) {
      if (!/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z$/.test(String(body.spec[time])))
        return status(400, `BadRequest: ${time}`);
    }
    revision += 1;
    const written = { ...body, metadata: { ...body.metadata, resourceVersion: String(revision) } };
    leases.set(body.metadata.name, written);
    return [method === "POST" ? 201 : 200, written];
  };
  const server = createServer(async (request, response) => {
    const found = /^\/apis\/coordination\.k8s\.io\/v1\/namespaces\/[\w-]+\/leases(?:\/([\w-]+))?$/.exec(
      request.url ?? "",
    );
    const body = await bodyOf(request);
    const [code, value] = found === null ? [404, {}] : answer(request.method ?? "GET", found[1], body);
    response.writeHead(code, { "content-type": "application/json" }).end(JSON.stringify(value));
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return {
    port: (server.address() as { readonly port: number }).port,
    leases,
    async close() {
      server.closeAllConnections();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

async function bodyOf(request: IncomingMessage): Promise<Lease | null> {
  let text = "";
  for await (const part of request) text += String(part);
  return text === "" ? null : (JSON.parse(text) as Lease);
}
