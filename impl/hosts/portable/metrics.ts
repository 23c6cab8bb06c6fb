import type { Leadership } from "../../../spec/protocol.ts";
import type { Counters } from "./counters.ts";

/** The data for the metrics of a process. */
export interface Measured {
  readonly cluster: string;
  /** The name of this process. */
  readonly process: string;
  readonly leads: boolean;
  readonly leadership: Leadership;
  /** The number of other processes that are connected. */
  readonly connected: number;
  readonly counters: Counters;
}

type Sample = readonly [labels: Readonly<Record<string, string>>, value: number];

/**
 * The metrics of a process in the text format of Prometheus, version 0.0.4.
 *
 * Source: prometheus.io/docs/instrumenting/exposition_formats.
 */
export function metricsOf({ cluster, process, leads, leadership, connected, counters }: Measured): string {
  const { sent, received, dropped, writes, refused } = counters;
  const family = (name: string, type: "gauge" | "counter", help: string, samples: readonly Sample[]): string => {
    const lines = samples.map(([labels, value]) => {
      const all = Object.entries({ cluster, process, ...labels }).map(([label, text]) => `${label}="${escaped(text)}"`);
      return `interregnum_${name}{${all.join(",")}} ${value}\n`;
    });
    return `# HELP interregnum_${name} ${help}\n# TYPE interregnum_${name} ${type}\n${lines.join("")}`;
  };
  const one = (value: number): readonly Sample[] => [[{}, value]];
  return [
    family("leads", "gauge", "1 if this process leads, else 0.", one(leads ? 1 : 0)),
    family("has_leader", "gauge", "1 if this process knows a leader, else 0.", one(leadership.leader === null ? 0 : 1)),
    family("epoch", "gauge", "The latest epoch that this process knows.", one(leadership.epoch ?? 0)),
    family("connected_processes", "gauge", "Other processes that are connected.", one(connected)),
    family("messages_sent_total", "counter", "Messages of the algorithm that were sent.", one(sent)),
    family("messages_received_total", "counter", "Messages of the algorithm that were received.", one(received)),
    family("messages_dropped_total", "counter", "Messages that were thrown away before they were sent.", one(dropped)),
    family("writes_total", "counter", "Writes to the disk.", one(writes)),
    family(
      "refused_total",
      "counter",
      "What arrived and was refused, by the reason.",
      Object.entries(refused).map(([reason, count]) => [{ reason }, count]),
    ),
  ].join("");
}

function escaped(text: string): string {
  return text.replaceAll("\\", "\\\\").replaceAll('"', '\\"').replaceAll("\n", "\\n");
}
