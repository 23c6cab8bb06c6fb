/** The requests of a job. A store that loses the record lets a finished slot run again, so the job first asks if it can. */
import { HostError } from "../../portable/error.ts";
import { Questions } from "../questions.ts";
import type { StoredRecord } from "../store.ts";
import { locateJob } from "./job-record.ts";
import type { JobSettings } from "./once-options.ts";

export class JobQuestions extends Questions {
  readonly #settings: JobSettings;
  #isAccepted: boolean;

  constructor(settings: JobSettings) {
    const { store, name, tickMs, allowTwoRunsOnDataLoss } = settings;
    super(store, locateJob(name), tickMs, settings);
    this.#settings = settings;
    this.#isAccepted = allowTwoRunsOnDataLoss || store.findDataLoss === undefined;
  }

  /** Reads the record. There is no answer until the store is accepted, so nothing is written before that. */
  override async read(): Promise<StoredRecord | null | undefined> {
    const record = await super.read();
    if (record !== undefined && !this.#isAccepted) await this.ask((signal) => this.#checkStore(signal));
    return this.#isAccepted ? record : undefined;
  }

  /** @throws HostError `option` if the store can lose the record */
  async #checkStore(signal: AbortSignal): Promise<void> {
    const { store, name } = this.#settings;
    const loss = await store.findDataLoss!(locateJob(name), signal);
    if (loss !== null) {
      const cause = `the job ${JSON.stringify(name)} could run a finished slot again: ${loss}`;
      throw new HostError("option", `${cause} If a slot may run twice, give the job allowTwoRunsOnDataLoss: true.`);
    }
    this.#isAccepted = true;
  }
}
