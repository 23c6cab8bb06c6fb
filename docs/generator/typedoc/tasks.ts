/** The tasks by which the exports of large entries are listed. The file of an export decides. */

/** By entry: the title of each task, and the paths of its files. The first task that fits gets an export. */
const tasks: Readonly<Record<string, Readonly<Record<string, RegExp>>>> = {
  interregnum: {
    "Write a protocol": /\/(protocol|vocabulary|event|effect|quorum|plain-state)\.ts/,
    "Use ready-made claims": /\/claims\//,
    "Write a model and its claims": /\/(model|claim|world|history|fairness)\.ts/,
    "Choose faults": /\/crisis\.ts/,
    "Reduce the state space": /\/(epochs|symmetry)\.ts/,
    "Prepare a protocol for a host": /\/(host-requirements|messages|values)\.ts/,
  },
  "interregnum/hosts/store": {
    "Elect a leader": /\/(store\/(elector|options|ask-to-resign)|participant)\.ts/,
    "Connect to a store": /\/adapters\//,
    "Protect your data": /\/fence\//,
    "Run a job once": /\/(once|schedule)\//,
    "Spread keys over processes": /\/spread\//,
    "Observe an election": /\/(observer|metrics|warnings|error)\.ts/,
    "Write an adapter": /\/(store|batch-store|batches|check-store)\.ts/,
  },
  "interregnum/model": {
    "Check a model": /\/decide\//,
    "Describe a scenario": /scenario\.ts/,
    "Run one search, and read its result":
      /\/(explore\/(explore|options|result)\.ts|liveness\/|state-space\/|reduction\/)/,
    "Read and replay a trace": /\/(trace-types|schedule|retake)\.ts/,
    "Walk through states": /\/simulate\//,
    "Count messages and ticks": /\/costs\//,
    "Use threads, disks and checkpoints": /\/explicit\//,
    "Handle errors": /\/(errors|exception)\.ts/,
  },
  "interregnum/proof": {
    "Specify a protocol": /\/(specification|relation|theories)\.ts/,
    "Write formulas": /\/formula\.ts/,
    "Link the proof to the code": /\/link\.ts/,
  },
  "interregnum/testing": {
    "Test async code": /\/scheduler\/(?!fakes)/,
    "Fake a database or a browser": /\/fakes\//,
    "Test a reducer or a port": /model\/testing\//,
  },
};

/** Divides the exports of an entry among its tasks, and keeps their order. */
export function groupByTask<T>(
  entry: string,
  exports: readonly T[],
  findFile: (one: T) => string,
): readonly (readonly [title: string, exports: T[]])[] {
  const all = Object.entries({ ...tasks[entry], "Other exports": /^/ });
  const findTask = (one: T): string => all.find(([, files]) => files.test(findFile(one)))![0];
  return all
    .map(([title]) => [title, exports.filter((one) => findTask(one) === title)] as const)
    .filter(([, own]) => own.length > 0);
}
