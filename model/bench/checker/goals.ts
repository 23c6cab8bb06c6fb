/** The goals for speed and memory, each with its figure from a run of the benchmark. */
import {
  etcdCheck,
  inAllTerms,
  oneTermChecks,
  plainChecks,
  questions,
  recoveries,
  trackedBug,
  trackedChecks,
  trackedMatrices,
} from "./commands.ts";
import type { BenchRecord } from "./record.ts";
import { twins } from "./spin.ts";
import { raftWithPartition, reference } from "./subjects.ts";

/** What is measured, its figure if it was, and the goal. */
type Goal = readonly [what: string, figure: number | undefined, side: "at least" | "at most", goal: number];

/** The goals that have a figure, as a table in Markdown. */
export function goalsTable(record: BenchRecord): string {
  const lines = goalsIn(record).flatMap(([what, figure, side, goal]) => {
    if (figure === undefined) return [];
    const isReached = side === "at least" ? figure >= goal : figure <= goal;
    return `| ${what} | ${figure.toFixed(figure < 1 ? 2 : 1)} | ${side} ${goal} | ${isReached ? "yes" : "**no**"} |`;
  });
  return ["| what | measured | goal | reached |", "|---|--:|--:|---|", ...lines].join("\n");
}

function goalsIn({ rows, spin, commands, choices }: BenchRecord): readonly Goal[] {
  const named = <T extends { readonly name: string }>(all: readonly T[], wanted: string): T | undefined =>
    all.find(({ name }) => name === wanted);
  const [plain, raft] = [named(rows, reference), named(rows, raftWithPartition)];
  const [four, five] = [4, 5].map((nodes) => named(commands, `npx interregnum --nodes ${nodes}`));
  const seconds = (command: string): number | undefined => named(commands, command)?.cpuSeconds;
  const [version, check] = ["--version", "check bully --crisis calm"];
  return [
    ...spin.map(
      ({ name, spinSeconds, commandSeconds }): Goal => [
        `${name}: times as fast as Spin`,
        spinSeconds / commandSeconds,
        "at least",
        name === twins.at(-1)!.name ? 10 : 4,
      ],
    ),
    ...recoveries.map(({ name }): Goal => [`\`${name}\`: processor s`, seconds(name), "at most", 120]),
    ...inAllTerms.map(({ name }): Goal => [`\`${name}\`: processor s`, seconds(name), "at most", 20]),
    ...[...trackedChecks, trackedBug].map(
      ({ name }): Goal => [`\`${name}\`: processor s`, seconds(name), "at most", 5],
    ),
    ...[...oneTermChecks, ...plainChecks].map(
      ({ name, mostSeconds }): Goal => [`\`${name}\`: processor s`, seconds(name), "at most", mostSeconds],
    ),
    ...trackedMatrices.flatMap(({ name }): readonly Goal[] => [
      [`\`${name}\`: cells without a bound`, named(commands, name)?.cells?.definite, "at least", 45],
      [`\`${name}\`: elapsed s`, named(commands, name)?.wallSeconds, "at most", 10],
    ]),
    ["`check raft --crisis calm`: processor s", seconds("npx interregnum check raft --crisis calm"), "at most", 5.2],
    ["`--nodes 4`: elapsed s", four?.wallSeconds, "at most", 60],
    ["`--nodes 5`: elapsed s", five?.wallSeconds, "at most", 600],
    ["`--nodes 5`: MB", five?.megabytes, "at most", 4096],
    ...questions.map(
      ({ name }): Goal => [
        `\`${name}\`: processor s`,
        seconds(name),
        "at most",
        named(commands, name)?.words === "violated" ? 5 : 30,
      ],
    ),
    ...choices.map(
      ({ name, cpuSeconds, best, bestSeconds }): Goal => [
        `${name}: times as long as \`${best}\``,
        cpuSeconds / bestSeconds,
        "at most",
        2,
      ],
    ),
    ["reference model state by state: bytes per state", plain && plain.bytes / plain.states, "at most", 16],
    [
      `${raftWithPartition}: million states per processor s`,
      raft && raft.states / raft.cpuSeconds / 1e6,
      "at least",
      1,
    ],
    ["`npx interregnum`: elapsed s", named(commands, "npx interregnum")?.wallSeconds, "at most", 7],
    ["etcd's raft package under a crash and return: processor s", seconds(etcdCheck), "at most", 10],
    [`\`${version}\`: processor s`, seconds(`npx interregnum ${version}`), "at most", 0.15],
    [`\`${check}\`: processor s`, seconds(`npx interregnum ${check}`), "at most", 0.35],
  ];
}
