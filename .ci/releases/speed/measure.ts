/** Measures the processor time of a command. Unlike wall time, it changes little on a busy machine. */
import { spawnSync } from "node:child_process";

export interface Measurement {
  /** The processor seconds of all its threads, and of the child processes that it has waited for. */
  readonly seconds: number;
  /** Its exit status, or `stopped` if it has reached its limit. */
  readonly status: number | "stopped";
  /** Whether it has printed anything on its standard output. */
  readonly hasOutput: boolean;
  readonly stderr: string;
}

const killedStatus = 128 + 9;

/** Runs a line of Bash. The system stops it after `secondsMax` of processor time, rounded up to a whole second. */
export function measure(line: string, cwd: string, secondsMax: number): Measurement {
  // The limit is set in a subshell. `times` prints the user and system time of the shell and of its children.
  const script = `(ulimit -t ${Math.ceil(secondsMax)}\n${line}\n) >&3; status=$?; times; exit $status`;
  const { status, stdout, stderr, output, error } = spawnSync("bash", ["-c", script], {
    cwd,
    encoding: "utf8",
    stdio: ["ignore", "pipe", "pipe", "pipe"],
    maxBuffer: 1 << 28,
  });
  const times = [...(stdout ?? "").matchAll(/(\d+)m(\d+)[.,](\d+)s/g)];
  if (status === null || times.length === 0) throw new Error(`Bash did not run ${line}: ${error ?? stderr}`);
  const seconds = times.reduce(
    (sum, [, minutes, whole, part]) => sum + 60 * Number(minutes) + Number(`${whole}.${part}`),
    0,
  );
  // The system kills a command with the same signal if memory runs out.
  const hasReachedLimit = status === killedStatus && seconds >= 0.9 * secondsMax;
  return { seconds, status: hasReachedLimit ? "stopped" : status, hasOutput: output[3] !== "", stderr };
}
