import { connect } from "node:net";
import { int, text, ZooKeeperConnection } from "../../../../store/adapters/zookeeper/zookeeper-connection.ts";
import { zookeeper } from "../../../../store/index.ts";
import { missingClients, type StoreKind } from "../kind.ts";
import { hasZooKeeper, startZooKeeper } from "../servers.ts";

export const zooKeeperKinds: readonly StoreKind[] = [
  {
    name: "ZooKeeper",
    missing: hasZooKeeper() ? missingClients() : "there is no ZooKeeper",
    serve: startZooKeeper,
    async open(port, _directory, host = "127.0.0.1") {
      const store = zookeeper({ addresses: `${host}:${port}` });
      return { store, close: async () => store.close?.() };
    },
    async remove(port, _directory, election) {
      const connection = await ZooKeeperConnection.begin(connect(port, "127.0.0.1"), "the test");
      const [deleteNode, anyVersion] = [2, int(-1)];
      await connection.ask(deleteNode, text(`/interregnum/${election}`), anyVersion).finally(() => connection.close());
    },
  },
];
