/**
 * The metrics of all hosts, in the text format of Prometheus, version 0.0.4.
 *
 * Source: prometheus.io/docs/instrumenting/exposition_formats.
 */
import type { Leadership } from "../../spec/protocol.ts";

type Labels = Readonly<Record<string, string>>;

/** A metric: its name without the prefix, its type, its help, and its values with their own labels. */
export type Family = readonly [
  name: string,
  type: "gauge" | "counter",
  help: string,
  samples: number | readonly (readonly [Labels, number])[],
];

/** Counts what happens to one process. */
export class Meter {
  readonly #readMs: () => number;
  #leader: Leadership = { leader: null };
  #known: Leadership = { leader: null };
  #epoch = 0;
  #changes = 0;
  #errors = 0;
  #renewedAtMs: number;

  /** @param readMs - a clock that cannot be set, in milliseconds */
  constructor(readMs: () => number) {
    this.#readMs = readMs;
    this.#renewedAtMs = readMs();
  }

  /** The leader as this process knows it has changed, or its epoch. */
  noteLeader(leadership: Leadership): void {
    const { leader, epoch } = leadership;
    [this.#known, this.#epoch] = [leadership, epoch ?? this.#epoch];
    if (leader === null || (leader === this.#leader.leader && epoch === this.#leader.epoch)) return;
    [this.#leader, this.#changes] = [leadership, this.#changes + 1];
    this.noteRenewal();
  }

  /** There is a sign that the lead is alive. */
  noteRenewal(): void {
    this.#renewedAtMs = this.#readMs();
  }

  /** A message has arrived. It is such a sign if it is from the leader, or for it. */
  noteMessage(from: number, to: number): void {
    if (from === this.#known.leader || to === this.#known.leader) this.noteRenewal();
  }

  noteError(): void {
    this.#errors += 1;
  }

  /** The same function, which also counts each call as an error. */
  count<Thrown>(report: (error: Thrown) => void): (error: Thrown) => void {
    return (error) => {
      this.noteError();
      report(error);
    };
  }

  listFamilies(leads: boolean, isHealthy: boolean): readonly Family[] {
    const ageSeconds = Math.round(this.#readMs() - this.#renewedAtMs) / 1_000;
    return [
      ["leads", "gauge", "1 if this process leads, else 0.", Number(leads)],
      ["has_leader", "gauge", "1 if this process knows a leader, else 0.", Number(this.#known.leader !== null)],
      ["epoch", "gauge", "The latest epoch that this process knows.", this.#epoch],
      ["leader_changes_total", "counter", "New leaders or epochs that this process has seen.", this.#changes],
      ["renewal_age_seconds", "gauge", "The time since the last sign that the lead is alive.", ageSeconds],
      ["errors_total", "counter", "Errors of the election, of listeners and of the work.", this.#errors],
      ["healthy", "gauge", "1 if isHealthy is true, else 0.", Number(isHealthy)],
    ];
  }
}

/** The text of one process. */
export function formatMetrics(cluster: string, process: string, families: readonly Family[]): string {
  const format = ([name, type, help, samples]: Family): string => {
    const lines = (typeof samples === "number" ? [[{}, samples] as const] : samples).map(([labels, value]) => {
      const all = Object.entries({ cluster, process, ...labels }).map(([label, text]) => `${label}="${escaped(text)}"`);
      return `interregnum_${name}{${all.join(",")}} ${value}\n`;
    });
    return `# HELP interregnum_${name} ${help}\n# TYPE interregnum_${name} ${type}\n${lines.join("")}`;
  };
  return families.map(format).join("");
}

function escaped(text: string): string {
  // Half a character would be replaced in UTF-8 anyway, and then two names could become one.
  return text
    .replaceAll(/\p{Surrogate}/gu, "\uFFFD")
    .replaceAll("\\", "\\\\")
    .replaceAll('"', '\\"')
    .replaceAll("\n", "\\n");
}

/**
 * The metrics of several electors as one valid text, in which each metric is described once.
 *
 * @remarks
 * If electors have the same labels, the second one gets the label `copy="2"`, and so on.
 *
 * @throws TypeError if one of them has no metrics
 */
export function joinMetrics(electors: Iterable<{ readonly metrics: string }>): string {
  const families = new Map<string, string[]>();
  const copies = new Map<string, number>();
  for (const elector of electors) {
    const metrics: unknown = elector?.metrics;
    if (typeof metrics !== "string") throw new TypeError("joinMetrics: an item has no metrics\nGive electors.");
    // A line break in a label is escaped, so only a description can begin a line with this.
    for (const family of metrics.split(/(?<=\n)(?=# HELP )/)) {
      const [help, type, ...samples] = family.split("\n").slice(0, -1);
      if (!families.has(type!)) families.set(type!, [help!, type!]);
      for (const sample of samples) {
        const series = sample.slice(0, sample.lastIndexOf("}"));
        const copy = (copies.get(series) ?? 0) + 1;
        copies.set(series, copy);
        families.get(type!)!.push(copy === 1 ? sample : `${series},copy="${copy}"${sample.slice(series.length)}`);
      }
    }
  }
  return [...families.values()].map((lines) => `${lines.join("\n")}\n`).join("");
}
