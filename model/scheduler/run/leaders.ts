/** Asks the processes who leads, and checks the claims about that. */
import { builtInClaims } from "./election.ts";
import type { SimulatedProcess } from "./process.ts";
import type { Timeline } from "./timeline.ts";
import { showValue } from "./trace.ts";

export class Leaders {
  readonly #timeline: Timeline;
  readonly #processes: readonly SimulatedProcess[];
  readonly #enter: (process: SimulatedProcess, code: () => void) => void;
  readonly #leaderOfEpoch = new Map<number, SimulatedProcess>();

  /** @param enter - runs code as a process */
  constructor(
    timeline: Timeline,
    processes: readonly SimulatedProcess[],
    enter: (process: SimulatedProcess, code: () => void) => void,
  ) {
    this.#timeline = timeline;
    this.#processes = processes;
    this.#enter = enter;
  }

  /**
   * Checks the claims after a step of a process. A question can change a process, for example if it then runs overdue
   * timers. So the others are asked only if they seem to lead, too.
   */
  observe(process: SimulatedProcess): void {
    if (!this.#ask(process)) return;
    const others = this.#processes.filter((other) => other !== process && other.memory.leads !== false);
    // A paused process cannot act. It counts if it still leads after its next step.
    const leaders = [process, ...others.filter((other) => other.held === null && this.#ask(other))];
    const why =
      leaders.length > 1
        ? `processes ${leaders
            .map(({ id }) => id)
            .sort()
            .join(" and ")} lead`
        : "";
    const haveEpochs = leaders.every(({ memory }) => memory.leads !== true);
    this.#timeline.claim(0, builtInClaims.one, leaders.length === 1, why);
    this.#timeline.claim(0, builtInClaims.fenced, leaders.length === 1 || haveEpochs, why);
  }

  /** The number of processes that lead now, and have not stopped. */
  count(): number {
    return this.#processes.filter(
      (process) => process.memory.leads !== false && this.#ask(process) && !process.memory.hasStopped,
    ).length;
  }

  #ask(process: SimulatedProcess): boolean {
    const { id, memory } = process;
    const { contender, leads: before } = memory;
    if (contender === null) return false;
    this.#enter(process, () => {
      const answer: unknown = contender.leads() ?? false;
      if (typeof answer === "boolean" || Number.isFinite(answer)) memory.leads = answer as boolean | number;
      else throw new TypeError(`leads() returned ${showValue(answer)}. Return a boolean or an epoch, not a promise.`);
    });
    const { leads } = memory;
    if (leads !== before) this.#noteChange(process, leads);
    if (memory.hasStopped)
      this.#timeline.claim(id, builtInClaims.quiet, leads === false, "it leads after stop has settled");
    return leads !== false;
  }

  #noteChange(process: SimulatedProcess, leads: boolean | number): void {
    const { id } = process;
    const text = leads === false ? "no longer leads" : leads === true ? "leads" : `leads in epoch ${leads}`;
    this.#timeline.log(id, "leadership", () => text);
    if (typeof leads === "number") {
      const first = this.#leaderOfEpoch.get(leads) ?? process;
      // A replacement may go on in the epoch of the old program, as a process may after a restart.
      const isSame = first === process || (first.name === process.name && first.memory.leads !== leads);
      this.#leaderOfEpoch.set(leads, isSame ? process : first);
      this.#timeline.claim(0, builtInClaims.fenced, isSame, `processes ${first.id} and ${id} led in epoch ${leads}`);
    }
  }
}
