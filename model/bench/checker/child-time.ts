/** Measures the processor time of child processes. */
import { execFileSync } from "node:child_process";

/** The processor time of all children that have ended, in seconds, from the shell's `times`. */
export function childSeconds(): number {
  const ticks = 100;
  const stat = execFileSync("cat", [`/proc/${process.pid}/stat`], { encoding: "utf8" });
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return (Number(fields[13]) + Number(fields[14])) / ticks;
}
