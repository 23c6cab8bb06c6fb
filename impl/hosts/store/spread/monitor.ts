/** The health, the metrics and the complaints of one process of `spread`. Nothing here changes who owns a key. */
import { type Family, formatMetrics, Meter } from "../../metrics.ts";
import { HostError } from "../../portable/error.ts";
import { hostTime } from "../../portable/time.ts";
import type { Settings } from "../options.ts";
import { explainVacancy } from "../questions.ts";
import { isOwned, type Run, type Share } from "./reducer/share.ts";
import { type Assignment, mostKeysTogether, mostSeats } from "./reducer/vocabulary.ts";
import { leaseTicks, tenureTicks } from "./seats.ts";

/** The time without an owner or a seat that is reported, as in an election. */
const vacancyTicks = 3 * leaseTicks;

/** The metrics that mean the same as in an election. */
const sharedMetrics = ["renewal_age_seconds", "errors_total", "healthy"];

interface View {
  readonly share: Share;
  readonly assignment: Assignment;
  readonly keys: ReadonlyMap<string, unknown>;
  readonly isUnsteady: boolean;
}

export class Monitor {
  /** Whether all seats were taken when the process last looked for one. */
  isFull = false;
  readonly #settings: Settings;
  readonly #look: () => View;
  readonly #meter: Meter = new Meter(hostTime.steadyMs);
  #starts = 0;
  #evictions = 0;
  #ticks = 0;
  /** The last error of the store that was reported, and the last tick with any such error. */
  #failure = "";
  #failedAt: number = Number.NEGATIVE_INFINITY;
  /** The last tick in which the process took part. */
  #memberAt = 0;
  /** The keys without an owner, each with the tick in which that began, and the view that they were computed from. */
  #unowned: ReadonlyMap<string, number> = new Map();
  #viewed: View | null = null;

  constructor(settings: Settings, look: () => View) {
    this.#settings = settings;
    this.#look = look;
  }

  /** Work often waits for the same database as the lease, and then a restart does not help. */
  get isLive(): boolean {
    const { member, runs } = this.#look().share;
    return member === null || !runs.some(({ status }) => status === "stuck");
  }

  get isHealthy(): boolean {
    const { stage, runs } = this.#look().share;
    const isLeftOut = this.#ticks - this.#memberAt >= vacancyTicks && !this.#takesPart();
    return stage === "open" && !isLeftOut && !this.#look().isUnsteady && !runs.some(({ status }) => status === "stuck");
  }

  get isReady(): boolean {
    const { isNew, runs } = this.#look().share;
    return this.isHealthy && this.#isMember() && (!isNew || runs.length > 0);
  }

  get metrics(): string {
    const { share, assignment, keys } = this.#look();
    const count = (status: Run["status"]): number => share.runs.filter((run) => run.status === status).length;
    const families: readonly Family[] = [
      ["keys", "gauge", "The keys that this process was given.", keys.size],
      ["keys_owned", "gauge", "The keys that this process owns.", share.runs.filter(isOwned).length],
      [
        "keys_unowned",
        "gauge",
        "Its keys for which this process knows no owner.",
        this.#isMember() ? this.#findUnowned().size : keys.size,
      ],
      ["keys_failed", "gauge", "The keys that wait here after their work has thrown.", count("resting")],
      ["keys_stuck", "gauge", "The keys whose work has not stopped in time.", count("stuck")],
      ["key_starts_total", "counter", "How often this process has got a key.", this.#starts],
      ["leases_expired_total", "counter", "Silent processes whose leases this process has ended.", this.#evictions],
      ["processes", "gauge", "The processes that share the keys.", assignment.members.length],
      ...this.#meter.listFamilies(false, this.isHealthy).filter(([name]) => sharedMetrics.includes(name)),
    ];
    return formatMetrics(this.#settings.name, this.#settings.label, families);
  }

  noteStarts(count: number): void {
    this.#starts += count;
  }

  noteRenewal(): void {
    this.#meter.noteRenewal();
  }

  noteEvictions(count: number): void {
    this.#evictions += count;
  }

  noteRepeat(): void {
    this.#failedAt = this.#ticks;
    this.#meter.noteError();
  }

  reportOfStore(error: unknown): void {
    this.#failure = String(error).split("\n")[0]!.slice(0, 400);
    this.#failedAt = this.#ticks;
    this.report(error);
  }

  /** If the store has not failed, nothing else tells why all work has stopped. */
  warnOfLapse(): void {
    if (this.#ticks - this.#failedAt <= leaseTicks) return;
    const cause = `this process could not renew its lease within ${tenureTicks * this.#settings.tickMs} ms, and has aborted all its work`;
    const remedy = "Check whether it was paused, its event loop was blocked, or the store is slow; or raise tickMs.";
    this.#settings.onWarning(new HostError("store", `${cause}\n${remedy}`));
  }

  reportUnsteadiness(): void {
    const cause = "this process renews its lease too late again and again, so it leaves its keys to others if it can";
    this.report(
      new HostError("store", `${cause}\nCheck its connection to the store and its event loop; or raise tickMs.`),
    );
  }

  report(error: unknown): void {
    this.#meter.noteError();
    this.#settings.onError(error);
  }

  reportStuck(runs: readonly Run[]): void {
    const cause = `the work on ${describeKeys(runs.map(({ key }) => key))} still runs at least ${this.#settings.grace.lossMs} ms after its signal aborted: another process may take over now. This process does not start that work again until it has ended`;
    this.report(new HostError("work-stuck", `${cause}\nLet the work stop when its signal aborts; or raise graceMs.`));
  }

  /** Reports once if the process, or one of its keys, has been left out for too long. */
  tick(): void {
    if (this.#look().share.stage !== "open") return;
    this.#ticks += 1;
    const duration = `${vacancyTicks * this.#settings.tickMs} ms`;
    if (!this.#takesPart()) {
      this.#viewed = null;
      this.#unowned = new Map();
      if (this.#ticks - this.#memberAt === vacancyTicks) this.report(this.#describeAbsence(duration));
      return;
    }
    this.#memberAt = this.#ticks;
    const overdue = [...this.#findUnowned()]
      .filter(([, since]) => this.#ticks - since === vacancyTicks)
      .map(([key]) => key);
    if (overdue.length === 0) return;
    const cause = `no process has owned ${describeKeys(overdue)} for ${duration}`;
    this.report(new HostError("no-leader", `${cause}: ${this.#explain(overdue[0]!)}`));
  }

  /** A member that has its lease only for moments never gets as far as starting its keys. */
  #takesPart(): boolean {
    const { share, assignment } = this.#look();
    if (!this.#isMember()) return false;
    return (
      share.runs.length > 0 || !assignment.entries.some(({ home, owner }) => (owner ?? home) === share.member!.seat)
    );
  }

  #isMember(): boolean {
    const { share, assignment } = this.#look();
    return assignment.members.some(({ lease }) => lease === share.member?.lease);
  }

  #findUnowned(): ReadonlyMap<string, number> {
    const view = this.#look();
    if (view.assignment === this.#viewed?.assignment && view.keys === this.#viewed.keys) return this.#unowned;
    const owned = new Set(view.assignment.entries.filter(({ owner }) => owner !== null).map(({ key }) => key));
    const keys = [...view.keys.keys()].filter((key) => !owned.has(key));
    this.#unowned = new Map(keys.map((key) => [key, this.#unowned.get(key) ?? this.#ticks]));
    this.#viewed = view;
    return this.#unowned;
  }

  #describeAbsence(duration: string): HostError {
    const cause = `this process has not been able to take part for ${duration}`;
    if (this.isFull) {
      const remedy = "Run fewer processes, or divide the processes and their keys among several names.";
      return new HostError("members", `${cause}: spread takes at most ${mostSeats} processes\n${remedy}`);
    }
    return new HostError("no-leader", `${cause}: ${this.#explainDelay()}`);
  }

  #explainDelay(): string {
    if (this.#ticks - this.#failedAt <= vacancyTicks) return explainVacancy(this.#failure);
    return "it has no error of the store, so the store or another process may be too slow\nSee the errors of the other processes, give all the same tickMs, or raise tickMs.";
  }

  #explain(key: string): string {
    const { share, assignment } = this.#look();
    const isListed = assignment.entries.some((entry) => entry.key === key);
    if (!isListed && assignment.entries.length >= mostKeysTogether) {
      return `all processes together have more than ${mostKeysTogether} different keys\nGive them the same keys, or use several names.`;
    }
    if (!isListed && share.keys.length === 0) {
      return "mayLead is false in each process that has the key\nSet mayLead to true in one of them.";
    }
    if (share.keys.length > 0 && !share.runs.some((run) => run.key === key)) return this.#explainDelay();
    return "the work has failed or is stuck in each process that may take the key\nSee the earlier errors of the work.";
  }
}

function describeKeys(keys: readonly string[]): string {
  const shown = keys
    .slice(0, 3)
    .map((key) => JSON.stringify(key.slice(0, 80)))
    .join(", ");
  return `the key${keys.length === 1 ? "" : "s"} ${shown}${keys.length > 3 ? ` and ${keys.length - 3} more` : ""}`;
}
