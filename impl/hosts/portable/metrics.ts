import type { Family } from "../metrics.ts";
import type { Counters } from "./counters.ts";

/** The metrics that only a host between processes has. */
export function listTraffic(connected: number, { sent, received, dropped, writes, refused }: Counters): Family[] {
  const reasons = Object.entries(refused).map(([reason, count]) => [{ reason }, count] as const);
  return [
    ["connected_processes", "gauge", "Other processes that are connected.", connected],
    ["messages_sent_total", "counter", "Messages of the algorithm that were sent.", sent],
    ["messages_received_total", "counter", "Messages of the algorithm that were received.", received],
    ["messages_dropped_total", "counter", "Messages that were thrown away before they were sent.", dropped],
    ["writes_total", "counter", "Writes to the disk.", writes],
    ["refused_total", "counter", "What arrived and was refused, by the reason.", reasons],
  ];
}
