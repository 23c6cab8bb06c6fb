/** Tells the lifecycle of one process who leads, and the user why nobody does. */
import type { Leadership } from "../../../spec/protocol.ts";
import type { HostError } from "../error.ts";
import type { Lifecycle } from "../lifecycle-runner.ts";
import type { Errors } from "./error.ts";
import type { Files } from "./files.ts";
import { describeMissing, explainVacancy, type Outlook } from "./vacancy.ts";

/** What it reads of the process. */
export interface Circumstances extends Outlook {
  readonly leadership: Leadership;
  /** Whether it transfers the lead. It then still leads for some time, but no longer reports it. */
  readonly isLeaving: boolean;
  /** Whether it needs more processes than a majority, since it knows no cluster yet. */
  readonly awaitsAll: boolean;
  readonly files: Pick<Files, "isStalled" | "slowness">;
  /** The last error between this process and another one; empty if there was none. */
  readonly refusal: string;
}

export class Herald {
  readonly #lifecycle: () => Lifecycle<AbortSignal>;
  readonly #look: () => Circumstances;
  readonly #errors: Errors;
  #told: Leadership | null = null;
  /** Whether this process has ever been connected to enough others, or to any while it knew a leader. */
  #hasMet = false;

  constructor(lifecycle: () => Lifecycle<AbortSignal>, look: () => Circumstances, errors: Errors) {
    this.#lifecycle = lifecycle;
    this.#look = look;
    this.#errors = errors;
  }

  /**
   * Passes on a change of the leader, of the connections or of the storage.
   *
   * @param hasStopped - whether the process has stopped, which is then why a reign ends
   */
  update(hasStopped = false): void {
    const now = this.#look();
    const { leadership, files, requirements, cluster, connected } = now;
    const { leader } = leadership;
    if (leader === cluster.self && now.isLeaving) return;
    // An algorithm without failover does not notice that its leader is gone.
    const isGone =
      requirements.lacks.includes("failover") &&
      leader !== null &&
      leader !== cluster.self &&
      !connected.includes(leader);
    const [before, after] = [this.#told, isGone || files.isStalled ? { leader: null } : leadership];
    const reachesEnough = !now.awaitsAll && describeMissing(now) === null;
    const isMeeting = !this.#hasMet && ((leader !== null && connected.length > 0) || reachesEnough);
    this.#hasMet ||= isMeeting;
    this.#told = after;
    const lifecycle = this.#lifecycle();
    // The time without a leader counts anew, now as an error.
    const isCountedAnew = isMeeting && after.leader === null;
    if (isCountedAnew || ((hasStopped || files.isStalled) && lifecycle.announcer.reign !== null)) lifecycle.suspend();
    else if (before?.leader === after.leader && before.epoch === after.epoch) return;
    // A listener of `lost` may have caused a later change.
    if (this.#told === after) lifecycle.tell(after, after.leader === null ? null : now.names.of(after.leader));
  }

  /**
   * The likely reason why nobody leads, a line break, and the remedy.
   *
   * @param wait - the same for a process that waits for a change; otherwise `null`
   */
  explain(wait: string | null): string {
    const now = this.#look();
    return now.files.slowness ?? wait ?? explainVacancy(now, this.#hasMet, now.refusal);
  }

  /** Reports `no-leader` or `work-stuck`. To wait for the others at the start is no error. */
  complain(error: HostError): void {
    if (error.code === "no-leader" && !this.#hasMet) this.#errors.warn(error);
    else this.#errors.report(error);
  }
}
