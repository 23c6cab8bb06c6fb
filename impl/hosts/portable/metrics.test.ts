import { expect, test } from "vitest";
import { metricsOf } from "./metrics.ts";

test("metrics are lines in the format of Prometheus, with escaped names", () => {
  const text = metricsOf({
    cluster: 'a"b\\c\n',
    process: "web-0",
    leads: true,
    leadership: { leader: 1, epoch: 7 },
    connected: 2,
    counters: { sent: 3, received: 4, dropped: 5, writes: 6, refused: { silent: 1, "too old": 2 } },
  });
  const own = 'cluster="a\\"b\\\\c\\n",process="web-0"';
  expect(text.split("\n").filter((line) => !line.startsWith("#"))).toEqual([
    `interregnum_leads{${own}} 1`,
    `interregnum_has_leader{${own}} 1`,
    `interregnum_epoch{${own}} 7`,
    `interregnum_connected_processes{${own}} 2`,
    `interregnum_messages_sent_total{${own}} 3`,
    `interregnum_messages_received_total{${own}} 4`,
    `interregnum_messages_dropped_total{${own}} 5`,
    `interregnum_writes_total{${own}} 6`,
    `interregnum_refused_total{${own},reason="silent"} 1`,
    `interregnum_refused_total{${own},reason="too old"} 2`,
    "",
  ]);
  // Each family has its help and its type, once.
  expect(text.match(/^# (HELP|TYPE) /gm)).toHaveLength(18);
});
