/** The interfaces whose options have a table in the reference. */

export interface Source {
  /** The file with the interface, from the root of the repository. */
  readonly file: string;
  /**
   * The sections that explain an option, as seen from the page with the table. These links are not in the comments,
   * where a relative path would not work in a user's editor.
   */
  readonly links: Readonly<Record<string, string>>;
}

export const sources: Readonly<Record<string, Source>> = {
  StoreElectorOptions: {
    file: "impl/hosts/store/options.ts",
    links: {
      store: "#choose-an-adapter",
      leaseMs: "../../production/before-production.md#choose-the-lease",
      graceMs: "../hosts/README.md#graceful-shutdown-resign-and-close",
      mayLead: "../hosts/README.md#choose-who-may-lead",
      wakeUps: "#wake-ups",
      onError: "../hosts/README.md#errors-and-warnings",
    },
  },
  ScheduledJob: {
    file: "impl/hosts/store/schedule/options.ts",
    links: {
      catchUp: "#if-a-slot-is-missed",
      retries: "#retry-with-backoff",
      allowTwoRunsOnDataLoss: "#the-record",
      tickMs: "#options-of-runonce",
      signal: "#stop-long-work-for-a-deployment",
    },
  },
  RunOnceFields: {
    file: "impl/hosts/store/once/once-options.ts",
    links: {
      everyMs: "#everyms",
      takeOver: "#a-migration-at-start-up",
      repair: "#a-wrong-time",
      allowTwoRunsOnDataLoss: "#the-record",
      onError: "../errors.md#hosts",
    },
  },
  SpreadOptions: {
    file: "impl/hosts/store/spread/options.ts",
    links: {
      tickMs: "../stores/README.md#options",
      leaseMs: "../../production/before-production.md#choose-the-lease",
      onError: "README.md#errors-and-warnings",
    },
  },
  FenceOptions: {
    file: "impl/hosts/store/fence/raise-fence.ts",
    links: {
      readOnlyPool: "#a-read-only-pool",
      allowLateWritesOnOtherNodes: "#galera-and-group-replication",
      allowCommitsInProcedures: "#statements-that-would-commit",
    },
  },
  PostgresOptions: {
    file: "impl/hosts/store/adapters/postgres/postgres.ts",
    links: {
      ownConnection: "README.md#connections",
      table: "#the-schema-of-the-table",
      allowTwoLeadersOnDisconnect: "#take-over-when-a-connection-ends",
    },
  },
  ZooKeeperOptions: {
    file: "impl/hosts/store/adapters/zookeeper/zookeeper.ts",
    links: { timeoutMs: "README.md#connections" },
  },
  NamedElectorOptions: {
    file: "impl/hosts/node/create.ts",
    links: {
      dataDir: "#data-directory",
      credentials: "#between-machines-tls",
      logDir: "#check-the-logs-afterwards",
      algorithm: "own-host.md#other-algorithms",
      tickMs: "#failover-time",
      graceMs: "README.md#graceful-shutdown-resign-and-close",
      mayLead: "README.md#choose-who-may-lead",
      parameters: "#parameters",
      allowTwoLeadersOnDisconnect: "#take-over-when-a-port-closes",
      onError: "README.md#errors-and-warnings",
    },
  },
  Election: {
    file: "model/scheduler/run/election.ts",
    links: {
      shared: "fakes.md",
      safety: "#allow-two-leaders-with-fencing-tokens",
      faults: "#faults",
    },
  },
  SearchOptions: {
    file: "model/scheduler/search/options.ts",
    links: { table: "#a-verdict-for-each-fault", replay: "#replay-a-schedule" },
  },
  CheckAllStatesOptions: {
    file: "model/testing/check-states.ts",
    links: { faults: "../semantics.md", maxStates: "../checker/unfinished.md" },
  },
};
