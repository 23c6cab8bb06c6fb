/** What operators do to a running cluster, and what happens to them. */
import { type Build, type Cluster, type Operation, tickMs } from "./cluster.ts";
import type { Fate } from "./network.ts";

/** Chooses packets by their sender and receiver, or connections by their caller and the process that is called. */
type Choice = (from: number, to: number, cluster: Cluster) => boolean;

/** Long enough for an election. */
const longMs = 12 * tickMs;

const packets: Readonly<Record<string, Choice>> = {
  "to the leader": (from, to, { leader }) => from !== leader && to === leader,
  "from the leader": (from, to, { leader }) => from === leader && to !== leader,
  "to and from the leader": (from, to, { leader }) => (from === leader) !== (to === leader),
  "to the leader, also its own": (_from, to, { leader }) => to === leader,
  "from the leader to one follower": (from, to, { leader, followers }) => from === leader && to === followers[0],
  "from one follower to the leader": (from, to, { leader, followers }) => from === followers[0] && to === leader,
};

const proxies: Readonly<Record<string, Choice>> = {
  "in front of the leader": (_caller, called, { leader }) => called === leader,
  "in front of the leader, which the leader itself does not use": (caller, called, { leader }) =>
    called === leader && caller !== leader,
  "beside the leader, for all its connections": (caller, called, { leader }) => caller === leader || called === leader,
  "in front of a follower": (_caller, called, { followers }) => called === followers[0],
  "for all connections": () => true,
};

function filter(fate: Fate, choice: Choice, ms: number): Operation {
  return {
    async run(cluster) {
      cluster.network.firewall = (from, to) => (choice(from, to, cluster) ? fate : "pass");
      await cluster.wait(ms);
      cluster.network.firewall = () => "pass";
    },
  };
}

function restartProxy(choice: Choice, ms: number): Operation {
  return {
    async run(cluster) {
      cluster.network.stopProxies((caller, called) => choice(caller, called, cluster));
      await cluster.wait(ms);
      cluster.network.stopProxies(() => false);
    },
  };
}

/** Each process is down for a second. The next one stops `pauseMs` after that one has started. */
async function restartInTurn(cluster: Cluster, ids: readonly number[], next: Build, pauseMs: number): Promise<void> {
  for (const id of ids) {
    await cluster.stop(id);
    await cluster.wait(1_000);
    await cluster.start(id, next);
    await cluster.wait(pauseMs);
  }
}

export const restartFollowers: Operation = {
  run: (cluster, next) => restartInTurn(cluster, cluster.followers, next, tickMs),
};

/** As behind a NAT that does not let a process reach its own public address. */
export function withoutOwnAddress(fate: Fate, { run }: Operation): Operation {
  return {
    prepare(network) {
      network.firewall = (from, to) => (from === to ? fate : "pass");
    },
    run,
  };
}

export const killLeader: Operation = { run: (cluster) => cluster.kill(cluster.leader) };

/** These restart processes, so they also serve as upgrades. */
export const restarts: Readonly<Record<string, Operation>> = {
  "the followers restart in turn": restartFollowers,
  "all restart in turn, the leader last": {
    run: (cluster, next) => restartInTurn(cluster, [...cluster.followers, cluster.leader], next, 1_000),
  },
  "all restart in turn, the leader first": {
    run: (cluster, next) => restartInTurn(cluster, [cluster.leader, ...cluster.followers], next, 1_000),
  },
};

function listFaults(): readonly (readonly [string, Operation])[] {
  return [100, longMs].flatMap((ms) => [
    ...Object.entries(packets).flatMap(([which, choice]) =>
      (["reject", "drop"] as const).map(
        (fate) => [`a firewall ${fate}s packets ${which}, for ${ms} ms`, filter(fate, choice, ms)] as const,
      ),
    ),
    ...Object.entries(proxies).map(
      ([which, choice]) => [`a proxy ${which} is away for ${ms} ms`, restartProxy(choice, ms)] as const,
    ),
  ]);
}

export const operations: Readonly<Record<string, Operation>> = {
  ...Object.fromEntries(listFaults()),
  ...restarts,
  "the followers restart in turn, and own addresses refuse": withoutOwnAddress("reject", restartFollowers),
  "the leader's proxy stops, and own addresses are silent": withoutOwnAddress(
    "drop",
    restartProxy(proxies["in front of the leader"]!, longMs),
  ),
  "the leader is killed": killLeader,
  "the leader resigns just after a follower has fallen silent": {
    async run(cluster) {
      const silent = (cluster.leader % 3) + 1;
      cluster.network.firewall = (from, to) => (from === silent || to === silent ? "drop" : "pass");
      cluster.electorOf(cluster.leader).resign();
    },
  },
};
