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
      mayLead: "../hosts/may-lead.md",
      wakeUps: "#wake-ups",
      onError: "../hosts/README.md#errors-and-warnings",
    },
  },
  ScheduledJob: {
    file: "impl/hosts/store/schedule/options.ts",
    links: {
      catchUp: "#if-a-slot-is-missed",
      retries: "#retry-with-backoff",
      allowSplitSlots: "#one-name-for-each-job",
      allowTwoRunsOnDataLoss: "#the-record",
      tickMs: "#options-of-runonce",
      signal: "#stop-long-work-for-a-deployment",
    },
  },
  RunOnceFields: {
    file: "impl/hosts/store/once/once-options.ts",
    links: {
      everyMs: "#everyms",
      takeOver: "#failed-and-late-calls",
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
      readOnlyPool: "../stores/orms.md#a-read-only-pool",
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
      algorithm: "other-algorithms.md",
      tickMs: "#failover-time",
      graceMs: "README.md#graceful-shutdown-resign-and-close",
      mayLead: "may-lead.md",
      parameters: "#parameters",
      allowTwoLeadersOnDisconnect: "#take-over-when-a-port-closes",
      onError: "README.md#errors-and-warnings",
    },
  },
  Election: {
    file: "model/scheduler/run/election.ts",
    links: {
      shared: "fakes.md",
      safety: "claims.md#allow-two-leaders-with-fencing-tokens",
      faults: "faults.md#what-is-tried",
    },
  },
  SearchOptions: {
    file: "model/scheduler/search/options.ts",
    links: { table: "table.md", replay: "#replay-a-schedule" },
  },
  CheckAllStatesOptions: {
    file: "model/testing/check-states.ts",
    links: { faults: "../semantics.md", maxStates: "../checker/large-models.md" },
  },
};
