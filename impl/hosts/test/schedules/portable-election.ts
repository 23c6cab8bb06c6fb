/** The host between processes as an election for the scheduler: over messages, with a storage that can fail. */
import { allFaults, type Election, type Self } from "../../../../model/testing/index.ts";
import { emptyLog } from "../../../../spec/algorithms/raft/vocabulary.ts";
import { describeFile } from "../../portable/agreed-voters/file.ts";
import type * as portable from "../../portable/index.ts";
import { formatKept } from "../../stored-text.ts";
import { graceMs, Program, tickMs, Witness } from "./program.ts";

export type Host = Pick<typeof portable, "createElector" | "overMessages">;
type Shared = { readonly witness: Witness };

export const storageClaims = {
  serial: "saves do not overlap",
  current: "a save never overwrites what another program has saved since the last load",
  fails: "a process whose storage fails reports it, and does not lead",
} as const;

/** The file of a process whose cluster has been founded, and has had no election yet. */
function describeFounded(process: number): string {
  const roster = { identity: "founded", voters: [1, 2, 3], term: 0, version: 0 };
  const file = describeFile({ core: { term: 0, votedFor: null, log: emptyLog }, roster, forgotten: 0 }, []);
  return formatKept(
    { incarnation: 0, tickMs, ...file },
    { cluster: "interregnum", process, protocol: "raft-production" },
  );
}

class Disk implements portable.Storage {
  isOpen = false;
  hasFailed = false;
  /** What `load` returns before the first save. */
  firstText: string | null = null;
  #isSaving = false;
  /** The text that this program has loaded or saved last. */
  #known: unknown;
  readonly #self: Self<Shared>;
  readonly #program: Program;
  readonly #troubles: readonly string[];

  constructor(self: Self<Shared>, program: Program, hasFaults: boolean) {
    this.#self = self;
    this.#program = program;
    this.#troubles = hasFaults ? ["slow save", "failed save"] : [];
  }

  load(): string | null {
    this.isOpen = true;
    this.#known = this.#self.kept.get("text");
    return (this.#known as string | undefined) ?? this.firstText;
  }

  /** The text is kept only after some time, so a crash can come before that. */
  async save(text: string): Promise<void> {
    const self = this.#self;
    this.#program.use("the storage");
    self.claim(storageClaims.serial, this.isOpen && !this.#isSaving);
    this.#isSaving = true;
    const trouble = self.choose("save", this.#troubles);
    await new Promise((resolve) => setTimeout(resolve, trouble === "slow save" ? 12 * tickMs : 2));
    this.#isSaving = false;
    self.claim(storageClaims.current, self.kept.get("text") === this.#known);
    if (trouble !== "failed save") return void self.kept.set("text", (this.#known = text));
    this.hasFailed = true;
    self.retire();
    throw Object.assign(new Error("the disk is full"), { code: "ENOSPC" });
  }

  close(): void {
    this.#self.claim(storageClaims.serial, !this.#isSaving);
    this.isOpen = false;
  }
}

/**
 * @param hasFaults - if not, processes only resign and close, and their work misbehaves
 * @param algorithm - further options, such as those that choose another algorithm
 * @param mayResume - whether that lets a process lead again in its last epoch
 * @param isPlain - whether the storage has no `close`, so that the host may read it at any time
 * @param isFounded - whether agreed voters start with files. To found a cluster, they need all three processes
 */
export function createPortableElection(
  { createElector, overMessages }: Host,
  hasFaults: boolean,
  algorithm: object = {},
  mayResume = false,
  isPlain = false,
  Kind: typeof Program = Program,
  isFounded: boolean = !("algorithm" in algorithm),
): Election<Shared> {
  return {
    leaseMs: 6 * tickMs,
    processes: 3,
    quorum: isFounded || "algorithm" in algorithm ? 2 : 3,
    safety: hasFaults ? "fenced" : "one",
    faults: hasFaults ? allFaults : [],
    ordered: false,
    slowClockRate: 0.8,
    windowMs: 9 * tickMs,
    recoveryMs: 200 * tickMs,
    shared: () => ({ witness: new Witness() }),
    async process(_, self) {
      const program = new Kind(self, !hasFaults, mayResume);
      const storage = new Disk(self, program, hasFaults);
      if (isFounded) storage.firstText = describeFounded(self.id);
      let isListening = false;
      const transport = overMessages({
        send(to, text) {
          program.use("the network");
          self.send(Number(to), text);
        },
        listen(receive) {
          isListening = true;
          self.listen((text) => isListening && receive(text as string));
          return () => (isListening = false);
        },
      });
      const { onError, onWarning } = program;
      const plain = { load: () => storage.load(), save: (text: string) => storage.save(text) };
      const given = { transport, storage: isPlain ? plain : storage, onError, onWarning, ...algorithm };
      const elector = await createElector({ id: self.id, processes: [1, 2, 3], tickMs, graceMs, ...given });
      const contender = program.start(elector, () =>
        isListening ? "a listener" : storage.isOpen && !isPlain ? "the storage" : null,
      );
      return {
        ...contender,
        leads() {
          if (storage.hasFailed) self.claim(storageClaims.fails, elector.reign === null && program.errors.length > 0);
          return contender.leads();
        },
      };
    },
  };
}
