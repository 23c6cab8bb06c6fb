/** A program for the scheduler that also turns `mayLead`, and always has a call of `withLeader` open. */
import type { Contender, Self } from "../../../../model/testing/index.ts";
import type { Leader, Participant } from "../../participant.ts";
import { graceMs, Program, tickMs, type Witness } from "./program.ts";

export const callClaims = {
  permitted: "a process that may not lead has no reign",
  own: "a call names this process only in its reign",
  aborts: "the signal of a call aborts when the reign is known to have ended",
  served: "a call in the leader does not go on waiting",
} as const;

/** How long a local call goes on after its signal has aborted: longer than the work, and within the limit. */
const windMs = graceMs - 50;

export class CallingProgram extends Program {
  readonly #self: Self<{ readonly witness: Witness }>;
  #call: Leader<AbortSignal> | null = null;
  #timer: NodeJS.Timeout | undefined;
  #isOver = false;
  #isRefused = false;

  constructor(...given: ConstructorParameters<typeof Program>) {
    super(...given);
    this.#self = given[0];
  }

  /** The claims about the work also cover a local call. */
  override get isWorking(): boolean {
    return super.isWorking || this.#call?.isSelf === true;
  }

  override start(elector: Participant<AbortSignal>, findLeftover: () => string | null): Contender {
    const self = this.#self;
    // Process 1 never may lead. Over a store, its first write may be under way already.
    elector.mayLead = self.id !== 1;
    const contender = super.start(elector, findLeftover);
    void this.#callUntilClosed(elector);
    return {
      ...contender,
      actions: { ...contender.actions, "may not lead": () => this.#forbidForAWhile(elector) },
      isBusy: () =>
        contender.isBusy!() || this.#isRefused || this.#timer !== undefined || this.#call?.signal.aborted === true,
      leads: () => {
        const { reign, leadership } = elector;
        self.claim(callClaims.permitted, elector.mayLead || reign === null);
        const call = this.#call;
        if (call?.signal.aborted === false) {
          self.claim(callClaims.aborts, call.epoch === leadership.epoch && call.isSelf === (reign !== null));
        }
        return contender.leads();
      },
      atEnd: () => {
        contender.atEnd!();
        if (elector.reign !== null) self.claim(callClaims.served, this.#call !== null);
      },
    };
  }

  #forbidForAWhile(elector: Participant<AbortSignal>): void {
    if (!elector.mayLead || this.#isOver) return;
    elector.mayLead = false;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      elector.mayLead = true;
    }, 10 * tickMs);
  }

  async #callUntilClosed(elector: Participant<AbortSignal>): Promise<void> {
    try {
      for (;;) {
        await elector
          .withLeader((leader) => this.#answer(elector, leader))
          .catch((error) => this.#backOff(elector, error));
      }
    } catch (error) {
      if (Object(error).code !== "closed") throw error;
    }
    this.#isOver = true;
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  /** A leader with stuck work refuses calls. The next one comes after a tick, or at the end of the reign. */
  async #backOff(elector: Participant<AbortSignal>, error: unknown): Promise<void> {
    if (Object(error).code !== "work-stuck") throw error;
    const { reign } = elector;
    if (reign === null) return;
    this.#isRefused = true;
    await new Promise<void>((resolve) => {
      const end = (): void => {
        clearTimeout(timer);
        reign.signal.removeEventListener("abort", end);
        resolve();
      };
      const timer = setTimeout(end, tickMs);
      reign.signal.addEventListener("abort", end);
    });
    this.#isRefused = false;
  }

  async #answer({ reign }: Participant<AbortSignal>, leader: Leader<AbortSignal>): Promise<void> {
    const { name, epoch, isSelf, signal } = leader;
    const hasOwnName = name === String(this.#self.id);
    this.#self.claim(callClaims.own, isSelf ? hasOwnName && reign?.epoch === epoch : !hasOwnName);
    this.#call = leader;
    await new Promise((resolve) => signal.addEventListener("abort", resolve));
    if (isSelf) await new Promise((resolve) => setTimeout(resolve, windMs));
    this.#call = null;
  }
}
