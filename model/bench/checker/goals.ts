/** The goals for speed and memory, each with its figure from a run of the benchmark. */
import { firstCells, firstMatrix } from "./commands.ts";
import type { BenchRecord } from "./record.ts";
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

function goalsIn({ rows, spin, commands }: BenchRecord): readonly Goal[] {
  const named = <T extends { readonly name: string }>(all: readonly T[], wanted: string): T | undefined =>
    all.find(({ name }) => name === wanted);
  const [beside, plain, raft] = [named(spin, reference), named(rows, reference), named(rows, raftWithPartition)];
  const seconds = (command: string): number | undefined => named(commands, command)?.cpuSeconds;
  const [version, check] = ["--version", "check bully --crisis calm"];
  return [
    ["reference model with diagrams: times as fast as Spin", beside?.diagrams, "at least", 5],
    ["reference model state by state: times as fast as Spin", beside?.ratio, "at least", 4],
    ["reference model state by state: bytes per state", plain && plain.bytes / plain.states, "at most", 16],
    [
      `${raftWithPartition}: million states per processor s`,
      raft && raft.states / raft.cpuSeconds / 1e6,
      "at least",
      1,
    ],
    [`${firstCells} cells of the matrix: processor s`, seconds(firstMatrix), "at most", 45],
    ["`npx interregnum`: elapsed s", named(commands, "npx interregnum")?.wallSeconds, "at most", 10],
    [`\`${version}\`: processor s`, seconds(`npx interregnum ${version}`), "at most", 0.15],
    [`\`${check}\`: processor s`, seconds(`npx interregnum ${check}`), "at most", 0.35],
  ];
}
