import type { Lease } from "../../../spec/algorithms/lease/vocabulary.ts";
import type { Leadership, Protocol } from "../../../spec/protocol.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { lease } from "../../algorithms/lease/lease.ts";
import type { Announcer } from "../announcer.ts";
import { Closable } from "../closable.ts";
import { HostError, markPassing } from "../error.ts";
import { findProtocolMistake } from "../given-algorithm.ts";
import { chooseGrace, findGraceMistake, type Grace } from "../grace.ts";
import { type Kind, readOptions } from "../known-options.ts";
import { Lifecycle } from "../lifecycle-runner.ts";
import { formatMetrics, Meter } from "../metrics.ts";
import type { CallOptions, ElectionEvents, Leader, Participant, ReignWithEpoch, Work } from "../participant.ts";
import { restTicks } from "../runner.ts";
import { type WarningOptions, warn } from "../warnings.ts";
import { demandBrowser, findLocks, reportUnhandled } from "./globals.ts";
import { grantorId } from "./register.ts";
import { Tab } from "./tab.ts";
import { browserTime } from "./time.ts";

/** The options of an election among tabs. */
export interface TabElectorOptions extends WarningOptions {
  /** The name of the election, not empty. Tabs of the same origin with the same name have one leader. */
  readonly name: string;
  /**
   * The length of a tick in milliseconds: from 10 to 600,000, 20,000 by default. A tab leads for
   * 4 ticks, and renews this after each tick. If it hangs, another tab leads after 6 to 8 ticks.
   * Browsers run the timers of hidden tabs only once a minute, which the default allows for.
   */
  readonly tickMs?: number;
  /** How many milliseconds `resign()` and `close()` keep the lead while the work stops. Default: 60,000. */
  readonly graceMs?: number;
  /** The first value of `mayLead`: whether this tab competes for the lead. `true` by default. */
  readonly mayLead?: boolean;
  /** Whether to use Web Locks, if the browser has them, to notice at once that a tab is gone. Default: true. */
  readonly locks?: boolean;
  /** The algorithm. Default: `lease`. */
  readonly algorithm?: Protocol<Lease>;
  /**
   * Gets errors, for example if the database is full. The election continues. Default: `reportError`,
   * but `no-leader`, `work-stuck` and `database` are only printed.
   */
  readonly onError?: (error: unknown) => void;
}

/** The options with their defaults. */
interface Settings extends Required<Omit<TabElectorOptions, "graceMs">> {
  readonly grace: Grace;
}

const kinds: Readonly<Record<keyof TabElectorOptions, Kind>> = {
  name: "string",
  tickMs: "number",
  graceMs: "number",
  mayLead: "boolean",
  locks: "boolean",
  algorithm: "unknown",
  onError: "function",
  onWarning: "function",
};

/** The number of this tab for the announcer, since its real number changes each time it joins. */
const me: ProcessId = 0;

/** How long a tab waits before each silent attempt to join again, in milliseconds. */
const retryMs: readonly number[] = [100, 200, 400, 800];

/** What IndexedDB answers while the data of the site are being cleared. */
const closingErrors = ["AbortError", "InvalidStateError", "UnknownError"];

/** One tab of an election. */
export class TabElector extends Closable implements Participant<AbortSignal> {
  readonly #options: Settings;
  readonly #announcer: Announcer<AbortSignal, ReignWithEpoch<AbortSignal>>;
  readonly #lifecycle: Lifecycle<AbortSignal, ReignWithEpoch<AbortSignal>>;
  readonly #meter = new Meter(browserTime.steadyMs);
  readonly #listeners = new AbortController();
  #tab: Tab | null = null;
  /** Aborts when the tab has to leave; `null` if it is not taking part. */
  #stay: AbortController | null = null;
  #leadership: Leadership = { leader: null };
  /** Whether this tab leaves the lead to the others. */
  #abstains = false;
  /** Whether `mayLead` became true again while the work stopped. The tab then does not wait 2 ticks for its turn. */
  #asksAfterRelease = false;
  /** The last error of the database or the algorithm since a tab has led. */
  #failure: string | null = null;
  /** Whether it was reported that the database does not answer, since a tab has led. */
  #isSlow = false;
  /** The attempts to join that have failed in a row. */
  #attempts = 0;
  readonly #complain: (error: unknown) => void;

  /** @internal */
  constructor(options: Settings, complain: (error: unknown) => void) {
    super();
    this.#options = { ...options, onError: this.#meter.count(options.onError) };
    this.#complain = this.#meter.count(complain);
    const { algorithm, tickMs, grace, onError, onWarning } = this.#options;
    this.#lifecycle = new Lifecycle({
      self: me,
      meter: this.#meter,
      grace,
      vacancyMs: restTicks(algorithm, { self: me, processes: [grantorId, me], parameters: null }) * tickMs,
      makeController: () => new AbortController(),
      wait: browserTime.wait,
      release: () => {
        this.#tab?.resign();
        if (this.#asksAfterRelease) this.#tab?.askNow();
        this.#asksAfterRelease = false;
      },
      catchUp: () => this.#tab?.catchUp(),
      leave: () => {
        this.#listeners.abort();
        this.#leave();
      },
      abstain: (abstains) => {
        this.#abstains = abstains;
        if (!abstains) this.#tab?.askNow();
      },
      explainVacancy: () => explainVacancy(this.#failure),
      fail: onError,
      report: onError,
      complain: this.#complain,
      warn: onWarning,
    });
    this.#announcer = this.#lifecycle.announcer;
    this.#lifecycle.mayLead = options.mayLead;
    this.#listen();
    this.#join();
  }

  /** The number of this tab; `null` while it joins, while it is frozen, and after `close`. */
  get id(): ProcessId | null {
    return this.#tab?.id ?? null;
  }

  /** The number of the tab that leads, as this one knows it. */
  get leader(): ProcessId | null {
    return this.leadership.leader;
  }

  /** The number of the tab that leads, as this one knows it, and its epoch. */
  get leadership(): Leadership {
    this.#tab?.catchUp();
    return this.#leadership;
  }

  /** The number of the tab that leads, as text. A tab names itself only during its reign. */
  get leaderName(): string | null {
    const { leader } = this;
    if (leader === this.id && this.#announcer.reign === null) return null;
    return leader === null ? null : String(leader);
  }

  /**
   * The epoch in which this tab leads, and a signal that aborts when it no longer leads; `null` if
   * it does not lead. Read it before each action that only the leader may take: it checks the time,
   * so a tab that was paused for too long learns here that it no longer leads, before any event.
   */
  get reign(): ReignWithEpoch<AbortSignal> | null {
    this.#tab?.catchUp();
    return this.#announcer.reign;
  }

  /** The state of this process in the text format of Prometheus. `joinMetrics` makes one text of several. */
  get metrics(): string {
    this.#tab?.catchUp();
    return formatMetrics(this.#options.name, String(this.id ?? ""), this.#lifecycle.listMetrics());
  }

  /** For a probe that restarts the process: `false` only if it has stuck work. */
  get isLive(): boolean {
    this.#tab?.catchUp();
    return !this.#lifecycle.isStuck;
  }

  /** For an alarm: `false` if this process takes no part, has stuck work, or has known no leader for too long. */
  get isHealthy(): boolean {
    this.#tab?.catchUp();
    return this.#lifecycle.isHealthy;
  }

  /** For a rolling restart: `true` while this process is healthy and knows the leader, which may be itself. */
  get isReady(): boolean {
    this.#tab?.catchUp();
    return this.#lifecycle.isReady;
  }

  /**
   * Calls `listener` on every event of this name, and at once if it already applies, until you call
   * the returned function.
   */
  on<Name extends keyof ElectionEvents<AbortSignal>>(
    name: Name,
    listener: (event: ElectionEvents<AbortSignal, ReignWithEpoch<AbortSignal>>[Name]) => void,
  ): () => void {
    this.#tab?.catchUp();
    return this.#announcer.on(name, listener);
  }

  /** Runs `work` each time this tab becomes the leader, until it is closed: see `Participant`. */
  lead(work: Work<AbortSignal, ReignWithEpoch<AbortSignal>>): Promise<void> {
    this.#tab?.catchUp();
    return this.#lifecycle.lead(work);
  }

  /** Whether this tab competes for the lead. A leader resigns if you set it to `false`: see `Participant`. */
  get mayLead(): boolean {
    return this.#lifecycle.mayLead;
  }

  set mayLead(mayLead: boolean) {
    const before = this.mayLead;
    this.#lifecycle.mayLead = mayLead;
    if (this.mayLead && !before) this.#asksAfterRelease = this.#lifecycle.isDraining;
  }

  /** Waits until a leader is known, and calls `call` once with it: see `Participant`. */
  withLeader<Result>(
    call: (leader: Leader<AbortSignal> & ReignWithEpoch<AbortSignal>) => Result,
    options?: CallOptions<AbortSignal>,
  ): Promise<Awaited<Result>> {
    return this.#lifecycle.withLeader(call, options);
  }

  /** Waits until this tab leads. The result is `null` if it is closed before that. */
  whenLeader(): Promise<ReignWithEpoch<AbortSignal> | null> {
    this.#tab?.catchUp();
    return this.#announcer.whenLeader();
  }

  /**
   * Gives up the lead if this tab leads. Another tab leads as soon as the work has ended. If there is
   * none, this tab asks for the lead again after 2 ticks.
   */
  resign(): void {
    this.#tab?.catchUp();
    this.#lifecycle.resign();
  }

  /** Leaves the election for good: at once if no work runs, and otherwise when it has ended. */
  close(): Promise<void> {
    return this.#lifecycle.close();
  }

  /** Leaves before the page is frozen or cached, and joins again when it returns. */
  #listen(): void {
    const { signal } = this.#listeners;
    const catchUp = (): void => this.#tab?.catchUp();
    const leave = (): void => {
      this.#leave();
      this.#lifecycle.suspend();
    };
    const join = (): void => this.#join();
    addEventListener("pagehide", leave, { signal, capture: true });
    addEventListener("pageshow", join, { signal, capture: true });
    // A worker has no document, and gets no events about sleep. Then the clock detects it.
    if (typeof document !== "undefined") {
      document.addEventListener("freeze", leave, { signal, capture: true });
      document.addEventListener("resume", join, { signal, capture: true });
    }
    for (const name of ["focus", "visibilitychange"]) addEventListener(name, catchUp, { signal, capture: true });
  }

  #join(): void {
    this.#tab?.catchUp();
    if (this.#stay !== null || this.#listeners.signal.aborted) return;
    const stay = new AbortController();
    this.#stay = stay;
    this.#lifecycle.tell(this.#leadership);
    const { name, algorithm: protocol, tickMs, onError } = this.#options;
    const fail = (error: unknown): void => {
      const isSlow = error instanceof HostError;
      this.#failure = isSlow ? null : String(error);
      if (!isSlow) onError(error);
      else if (!this.#isSlow) this.#complain(markPassing(error));
      this.#isSlow ||= isSlow;
    };
    const locks = this.#options.locks ? findLocks() : null;
    const tell = ({ leader, epoch }: Leadership, self: ProcessId): void => {
      const withEpoch = epoch === undefined ? {} : { epoch };
      this.#leadership = { leader, ...withEpoch };
      if (leader !== null) [this.#failure, this.#isSlow] = [null, false];
      const known = leader === self || locks === null ? String(leader) : null;
      this.#lifecycle.tell({ leader: leader === self ? me : leader, ...withEpoch }, known);
    };
    const lost = (): void => {
      if (this.#stay !== stay) return;
      this.#leave();
      this.#join();
    };
    // Without a database, or with an algorithm that throws, the tab cannot take part. It tries again later.
    const broke = (error: unknown): void => {
      if (this.#stay !== stay) return;
      const isClosing = error instanceof DOMException && closingErrors.includes(error.name);
      const soonMs = isClosing ? retryMs[this.#attempts++] : undefined;
      stay.signal.addEventListener(
        "abort",
        browserTime.wait(soonMs ?? (isClosing ? Math.min(tickMs, 2_000) : tickMs), lost),
      );
      this.#drop();
      if (soonMs === undefined) fail(error);
    };
    const abstains = (): boolean => this.#abstains;
    const hasFailed = (): boolean => this.#lifecycle.hasFailed;
    const confirmed = (): void => this.#meter.noteRenewal();
    const seenAlive = (leader: ProcessId): void => this.#lifecycle.confirmLeader(String(leader));
    Tab.join(
      name,
      { protocol, tickMs, locks, tell, seenAlive, confirmed, fail, lost, broke, abstains, hasFailed },
      stay.signal,
    ).then((tab) => {
      if (!stay.signal.aborted) [this.#tab, this.#attempts] = [tab, 0];
    }, broke);
  }

  #leave(): void {
    this.#stay?.abort();
    this.#stay = null;
    this.#drop();
  }

  /** The tab has stopped. */
  #drop(): void {
    this.#tab = null;
    this.#leadership = { leader: null };
    if (this.#announcer.reign !== null) this.#lifecycle.suspend();
    this.#lifecycle.tell(this.#leadership);
  }
}

/** Tabs ask a grantor for a lease, and read its duration from the timer of that name. */
function findLeaseMistake(protocol: Protocol<Lease>): string | null {
  const timers = protocol.timers({ self: me, processes: [grantorId, me], parameters: null });
  if (timers.lease !== undefined) return null;
  return `algorithm is ${protocol.name}, which has no timer lease\nTabs only run lease from "interregnum/lease", or a changed copy of it.`;
}

/** The likely reason why no tab leads, and the remedy. */
function explainVacancy(failure: string | null): string {
  return failure === null
    ? "IndexedDB does not answer in time, perhaps since another tab was stopped during a transaction\nClose or reload the other tabs of this site, or raise tickMs."
    : `the election fails with ${failure}\nCheck that this site may use IndexedDB, and that it has free space.`;
}

/**
 * Takes part in the election of one leading tab among all tabs of this origin.
 *
 * @throws TypeError if the name is empty, or if an option has the wrong type
 * @throws RangeError if `tickMs` or `graceMs` is out of its range
 * @throws HostError `no-browser` outside a page or a worker, such as during server-side rendering
 * @example
 * ```ts
 * import { createTabElector } from "interregnum/hosts/browser";
 * declare function synchronize(signal: AbortSignal): Promise<void>;
 *
 * const elector = createTabElector({ name: "sync" });
 * await elector.lead(({ signal }) => synchronize(signal));
 * ```
 */
export function createTabElector(options: TabElectorOptions): TabElector {
  const given = readOptions(options, kinds, { name: "createTabElector", fail: (message) => new TypeError(message) });
  const { name, tickMs = 20_000, locks = true, algorithm = lease, graceMs, mayLead = true } = given;
  if (typeof name !== "string" || name === "") {
    throw new TypeError(`name is ${JSON.stringify(name)}: give the election a name that is not empty`);
  }
  const mistake = findProtocolMistake("algorithm", algorithm, "lease") ?? findLeaseMistake(algorithm);
  if (mistake !== null) throw new TypeError(`createTabElector: ${mistake}`);
  if (!(tickMs >= 10 && tickMs <= 600_000)) {
    throw new RangeError(`tickMs is ${tickMs}: give a number of milliseconds from 10 to 600000`);
  }
  const graceMistake = findGraceMistake(graceMs);
  if (graceMistake !== null) throw new RangeError(`createTabElector: ${graceMistake}`);
  demandBrowser();
  // An error that `onError` throws must not reach the election.
  const onError = (error: unknown): void => {
    try {
      (given.onError ?? reportUnhandled)(error);
    } catch (thrown) {
      reportUnhandled(thrown);
    }
  };
  const complain = given.onError ? onError : (error: unknown): void => console.error(error);
  const onWarning = (warning: HostError): void => warn(given.onWarning, warning);
  const grace = chooseGrace(graceMs);
  return new TabElector({ name, tickMs, grace, locks, mayLead, algorithm, onError, onWarning }, complain);
}
