/** The API server of Kubernetes over an etcd of its own, and its scheduler as a candidate that runs client-go. */
import { type ChildProcess, spawn } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { writeFileSync } from "node:fs";
import { request } from "node:https";
import { join } from "node:path";
import { requireServer } from "./installed.ts";
import { newDirectory, type Server, startEtcd, started } from "./servers.ts";

/** `admin` may do everything. `app` is the service account `default/app`, which has no permissions at first. */
export const kubernetesTokens = { admin: "secret-of-the-admin", app: "secret-of-the-app" } as const;

/** The content of a kubeconfig file. The server signs its own certificate. */
export function describeCluster(port: number, token: string = kubernetesTokens.admin, host = "127.0.0.1"): string {
  return JSON.stringify({
    apiVersion: "v1",
    kind: "Config",
    "current-context": "test",
    contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
    clusters: [{ name: "test", cluster: { server: `https://${host}:${port}`, "insecure-skip-tls-verify": true } }],
    users: [{ name: "test", user: { token } }],
  });
}

/** Sends a request as `admin`, without a client. */
export function askKubernetes<Body = unknown>(
  port: number,
  method: string,
  path: string,
  body?: object,
): Promise<{ readonly status: number; readonly body: Body }> {
  const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
  const headers = { authorization: `Bearer ${kubernetesTokens.admin}`, "content-type": type };
  return new Promise((resolve, reject) => {
    const options = { host: "127.0.0.1", port, method, path, headers, rejectUnauthorized: false, agent: false };
    const sent = request(options, (response) => {
      const isJson = response.headers["content-type"] === "application/json";
      response.toArray().then((parts) => {
        const text = Buffer.concat(parts).toString();
        resolve({ status: response.statusCode!, body: isJson ? JSON.parse(text) : text });
      }, reject);
    });
    sent.on("error", reject).end(JSON.stringify(body));
  });
}

/** The API server with roles. `kill` leaves its etcd running. */
export async function startKubernetes(): Promise<Server> {
  const program = requireServer("kube-apiserver");
  const [etcd, directory] = [await startEtcd(), newDirectory("kubernetes")];
  const [key, tokens] = [join(directory, "key"), join(directory, "tokens")];
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  writeFileSync(key, privateKey.export({ type: "sec1", format: "pem" }));
  const { admin, app } = kubernetesTokens;
  writeFileSync(tokens, `${admin},admin,1,system:masters\n${app},system:serviceaccount:default:app,2\n`);
  const settings = Object.entries({
    "etcd-servers": `http://127.0.0.1:${etcd.port}`,
    "bind-address": "127.0.0.1",
    "advertise-address": "127.0.0.1",
    "external-hostname": "127.0.0.1",
    "endpoint-reconciler-type": "none",
    "cert-dir": directory,
    "token-auth-file": tokens,
    "authorization-mode": "RBAC",
    "service-account-issuer": "https://127.0.0.1",
    "service-account-key-file": key,
    "service-account-signing-key-file": key,
    "service-cluster-ip-range": "10.0.0.0/24",
  }).map(([name, value]) => `--${name}=${value}`);
  const has = async (port: number, path: string): Promise<boolean> =>
    (await askKubernetes(port, "GET", path).catch(() => null))?.status === 200;
  const server = await started(
    directory,
    (port) => spawn(program, [...settings, `--secure-port=${port}`], { env: {}, stdio: "ignore" }),
    async (port) => (await has(port, "/api/v1/namespaces/default")) && has(port, "/readyz"),
  ).catch(async (error: unknown) => {
    await etcd.close();
    throw error;
  });
  return { ...server, close: () => server.close().finally(() => etcd.close()) };
}

/** A candidate for the Lease `default/NAME`. It logs to `stderr`, and gives the Lease back on SIGTERM. */
export function startScheduler(port: number, name: string, directory: string, retryPeriod = "200ms"): ChildProcess {
  const [kubeconfig, config] = [join(directory, `${name}.kubeconfig`), join(directory, `${name}.json`)];
  writeFileSync(kubeconfig, describeCluster(port));
  const times = { leaseDuration: "30s", renewDeadline: "25s", retryPeriod };
  writeFileSync(
    config,
    JSON.stringify({
      apiVersion: "kubescheduler.config.k8s.io/v1",
      kind: "KubeSchedulerConfiguration",
      clientConnection: { kubeconfig },
      delayCacheUntilActive: true,
      leaderElection: { leaderElect: true, resourceNamespace: "default", resourceName: name, ...times },
    }),
  );
  // Without a port, it needs nothing for the authentication of requests.
  const flags = [`--config=${config}`, "--secure-port=0", "-v=4"];
  return spawn(requireServer("kube-scheduler"), flags, { env: {}, stdio: ["ignore", "ignore", "pipe"] });
}
