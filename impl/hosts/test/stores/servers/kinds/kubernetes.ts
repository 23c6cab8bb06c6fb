import { type KubernetesLeases, kubernetes } from "../../../../store/index.ts";
import { findMissing } from "../installed.ts";
import { client, type StoreKind } from "../kind.ts";
import { askKubernetes, describeCluster, kubernetesTokens, startKubernetes } from "../kubernetes.ts";

interface Module {
  readonly CoordinationV1Api: unknown;
  readonly KubeConfig: new () => { loadFromString(text: string): void; makeApiClient(api: unknown): KubernetesLeases };
}

export async function openLeases(port: number, token?: string, host?: string): Promise<KubernetesLeases> {
  const { CoordinationV1Api, KubeConfig } = await client<Module>("@kubernetes/client-node");
  const config = new KubeConfig();
  config.loadFromString(describeCluster(port, token, host));
  return config.makeApiClient(CoordinationV1Api);
}

export const inDefault = { namespace: "default" } as const;
export const leasesPath = "/apis/coordination.k8s.io/v1/namespaces/default/leases";
const rbacPath = "/apis/rbac.authorization.k8s.io/v1/namespaces/default";

export const kubernetesKinds: readonly StoreKind[] = [
  {
    name: "Kubernetes with @kubernetes/client-node",
    missing: findMissing("@kubernetes/client-node", "kube-apiserver", "etcd"),
    serve: startKubernetes,
    tickMs: 300,
    open: async (port, _directory, host) => ({
      store: kubernetes(await openLeases(port, undefined, host), inDefault),
      close: async () => {},
    }),
    remove: (port, _directory, election) => askKubernetes(port, "DELETE", `${leasesPath}/${election}`),
    async addOtherData(port, _directory, election) {
      const ownerReferences = [{ apiVersion: "v1", kind: "Service", name: "owner", uid: "7" }];
      const others = { labels: { team: "billing" }, annotations: { note: "kept" }, ownerReferences };
      await askKubernetes(port, "PATCH", `${leasesPath}/${election}`, { metadata: others });
      return async () => {
        const { body } = await askKubernetes<{ metadata: typeof others }>(port, "GET", `${leasesPath}/${election}`);
        const { labels, annotations, ownerReferences } = body.metadata;
        return JSON.stringify({ labels, annotations, ownerReferences }) === JSON.stringify(others);
      };
    },
    async openRefused(port) {
      await askKubernetes(port, "DELETE", `${rbacPath}/rolebindings/app`);
      // These are the permissions that the manual names.
      const rules = [{ apiGroups: ["coordination.k8s.io"], resources: ["leases"], verbs: ["get", "create", "update"] }];
      await askKubernetes(port, "POST", `${rbacPath}/roles`, { metadata: { name: "elect" }, rules });
      const repair = (): Promise<unknown> =>
        askKubernetes(port, "POST", `${rbacPath}/rolebindings`, {
          metadata: { name: "app" },
          roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name: "elect" },
          subjects: [{ kind: "ServiceAccount", name: "app", namespace: "default" }],
        });
      return {
        store: kubernetes(await openLeases(port, kubernetesTokens.app), inDefault),
        close: async () => {},
        repair,
      };
    },
  },
];
