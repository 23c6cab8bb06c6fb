import { expect, test } from "vitest";
import { formatMetrics, joinMetrics, Meter } from "../metrics.ts";
import { listTraffic } from "./metrics.ts";

test("metrics are lines in the format of Prometheus, with escaped names", () => {
  let nowMs = 0;
  const meter = new Meter(() => nowMs);
  for (const leader of [2, null, 2, 1]) meter.noteLeader({ leader, epoch: 7 });
  meter.noteError();
  nowMs = 1_500;
  const counters = { sent: 3, received: 4, dropped: 5, writes: 6, refused: { silent: 1, "too old": 2 } };
  const text = formatMetrics('a"b\\c\n', "web-0", [...meter.listFamilies(true, true), ...listTraffic(2, counters)]);
  const own = 'cluster="a\\"b\\\\c\\n",process="web-0"';
  expect(text.split("\n").filter((line) => !line.startsWith("#"))).toEqual([
    `interregnum_leads{${own}} 1`,
    `interregnum_has_leader{${own}} 1`,
    `interregnum_epoch{${own}} 7`,
    `interregnum_leader_changes_total{${own}} 2`,
    `interregnum_renewal_age_seconds{${own}} 1.5`,
    `interregnum_errors_total{${own}} 1`,
    `interregnum_healthy{${own}} 1`,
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
  expect(text.match(/^# (HELP|TYPE) /gm)).toHaveLength(26);
});

test("many elections give one text, in which each metric is one group and no series repeats", () => {
  const families = [["a", "gauge", "A.", 1] as const, ["b", "counter", "B.", []] as const];
  const names = ["x", "} 2\n# HELP \r\u2028# HELP ", "x"];
  expect(joinMetrics(names.map((name) => ({ metrics: formatMetrics(name, "p", families) }))).split("\n")).toEqual([
    "# HELP interregnum_a A.",
    "# TYPE interregnum_a gauge",
    'interregnum_a{cluster="x",process="p"} 1',
    'interregnum_a{cluster="} 2\\n# HELP \r\u2028# HELP ",process="p"} 1',
    'interregnum_a{cluster="x",process="p",copy="2"} 1',
    "# HELP interregnum_b B.",
    "# TYPE interregnum_b counter",
    "",
  ]);
  expect(() => joinMetrics([{} as never])).toThrow(/Give electors/);
});
