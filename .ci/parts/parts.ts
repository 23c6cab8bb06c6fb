/**
 * The parts of `.ci/run --full`. A part should take at most 20 minutes on two slow processors. If one takes longer,
 * give its suite more `shards` or `slices`.
 */
import { files } from "../test/sources.ts";

/** What `.ci/install` can install. */
export type Need = "debian" | "firefox" | "conda" | "stores" | "tools" | "go";

/** Test files that run together. A file belongs to the first suite that has the beginning of its path. */
interface Suite {
  readonly name: string;
  readonly paths: readonly string[];
  /** Divides its files among this many parts. */
  readonly shards?: number;
  /** Divides the tests within each file among this many parts. */
  readonly slices?: number;
  /** Its files run one at a time, since a search beside them would make leases run out. */
  readonly hasRealClocks?: boolean;
  readonly needs?: readonly Need[];
}

const servers: readonly Need[] = ["debian", "conda", "stores"];

const suites: readonly Suite[] = [
  { name: "servers/rules", paths: ["impl/hosts/test/stores/stores.test.ts"], hasRealClocks: true, needs: servers },
  {
    name: "servers/topologies",
    paths: ["topologies", "copies", "switchover"].map((name) => `impl/hosts/test/stores/${name}.test.ts`),
    hasRealClocks: true,
    needs: servers,
  },
  { name: "servers/stores", paths: ["impl/hosts/test/stores/"], hasRealClocks: true, needs: [...servers, "tools"] },
  {
    name: "servers/processes",
    paths: [
      "impl/hosts/node/",
      "impl/hosts/test/lifecycle/",
      "impl/hosts/test/networks/",
      "impl/hosts/test/runtimes/",
      "model/cli/cluster/",
      "model/cli/test/queue/",
      "model/foreign/",
      "model/web/page.test.ts",
    ],
    shards: 2,
    hasRealClocks: true,
    needs: [...servers, "tools", "go"],
  },
  { name: "jobs", paths: ["impl/hosts/test/schedules/jobs.test.ts"] },
  { name: "schedules", paths: ["impl/hosts/test/schedules/"] },
  { name: "async/mistakes", paths: ["model/testing/test/mistakes/mistakes.test.ts"], slices: 20 },
  { name: "async/others", paths: ["model/scheduler/", "model/testing/"], needs: ["tools"] },
  { name: "catalogue/costs", paths: ["model/catalogue/costs/recorded.test.ts"] },
  { name: "catalogue/pins", paths: ["model/catalogue/catalogue.test.ts", "model/catalogue/pins.test.ts"] },
  { name: "catalogue/copies", paths: ["docs/test/exercises.test.ts", "model/cli/copy/"] },
  { name: "catalogue/others", paths: ["model/catalogue/"], shards: 2 },
  { name: "matrix/breaking", paths: ["model/matrix/breaking/recorded.test.ts"], slices: 13 },
  { name: "matrix/pages", paths: ["model/cli/test/every-page.test.ts"], slices: 8 },
  { name: "matrix/command", paths: ["docs/test/matrix.test.ts"] },
  { name: "matrix/others", paths: ["model/matrix/"] },
  { name: "checker", paths: ["model/checker/", "model/prover/", "proofs/"], shards: 2, needs: ["debian"] },
  { name: "rest", paths: [""], shards: 3, needs: ["debian", "stores", "tools"] },
];

/** A call of Vitest. */
export interface Tests {
  readonly files: readonly string[];
  readonly hasRealClocks: boolean;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

export interface Part {
  readonly name: string;
  readonly needs: readonly Need[];
  /** Tests, or a line for the shell. */
  readonly run: Tests | string;
}

/** The checks that Vitest does not run. */
const others: readonly Part[] = [
  { name: "quick", needs: [], run: ".ci/run --quick" },
  { name: "releases/programs", needs: servers, run: "npm run test:releases" },
  {
    name: "releases/manual",
    needs: ["debian"],
    run: "node .ci/commands.js && npm run docs && node --import tsx .ci/site.js docs/site",
  },
  { name: "firefox", needs: ["firefox"], run: "npm run docs && npm run test:firefox" },
  { name: "releases/package", needs: [], run: ".ci/consumer" },
  { name: "newest-node", needs: [], run: ".ci/newest-node" },
];

export const testFiles: readonly string[] = files.filter((file) => file.endsWith(".test.ts"));

export function findSuite(file: string): Suite {
  return suites.find(({ paths }) => paths.some((path) => file.startsWith(path)))!;
}

function divide(suite: Suite): readonly Part[] {
  const { name, shards, slices, hasRealClocks = false, needs = [] } = suite;
  const own = testFiles.filter((file) => findSuite(file) === suite);
  const count = shards ?? slices ?? 1;
  return Array.from({ length: count }, (_, index) => {
    const share = `${index + 1}/${count}`;
    const args = shards === undefined ? [] : [`--shard=${share}`];
    const env = shards === undefined && slices !== undefined ? { INTERREGNUM_SLICE: share } : {};
    return { name: count === 1 ? name : `${name}/${index + 1}`, needs, run: { files: own, hasRealClocks, args, env } };
  });
}

export const parts: readonly Part[] = [...others, ...suites.flatMap(divide)];

/** Whether a name selects a part: `servers` selects `servers/rules`. */
export function isSelectedBy(wanted: string, { name }: Part): boolean {
  return name === wanted || name.startsWith(`${wanted}/`);
}
