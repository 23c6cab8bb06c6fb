/** The inboxes of all processes as numbers, and what sending and receiving do to them. */
import type { Vocabulary } from "../../../spec/vocabulary.ts";
import type { Inbox } from "../semantics/networks.ts";
import type { ProtocolCache } from "../semantics/protocol-cache.ts";
import type { Transitions } from "../semantics/transitions.ts";
import { Integers, IntTable } from "../util/int-arrays.ts";
import { PairMap } from "../util/int-maps.ts";
import { NumberedLists } from "../util/numbered-lists.ts";

/** Numbers inboxes. Each change of an inbox is computed once for all cells that have it. */
export class Inboxes<V extends Vocabulary> {
  /** The batches: envelopes that one transition sends to one process, in the order of sending. */
  readonly batches: NumberedLists = new NumberedLists();
  /** Lists of the envelopes that may arrive next. A list begins with its length; after each envelope comes the inbox without it. */
  readonly arrivals: Integers = new Integers();

  readonly #protocol: ProtocolCache<V>;
  readonly #transitions: Transitions<V>;
  readonly #lists = new NumberedLists();
  /** By inbox. */
  readonly #senders = new Integers();
  readonly #arrivalsFrom = new IntTable();
  /** By inbox and batch. */
  readonly #afterBatch = new PairMap();

  constructor(protocol: ProtocolCache<V>, transitions: Transitions<V>) {
    this.#protocol = protocol;
    this.#transitions = transitions;
  }

  /** The number of an inbox that is in canonical order. */
  numberOf(inbox: Inbox): number {
    const number = this.#lists.numberOf(inbox);
    if (number < this.#senders.length) return number;
    let senders = 0;
    for (let i = 0; i < inbox.length; i++) senders |= 1 << this.#protocol.envelopes.value(inbox[i]!).from;
    this.#senders.push(senders);
    return number;
  }

  /** The number of the inbox to which these envelopes were sent, in this order. */
  holding(envelopes: readonly number[]): number {
    return this.numberOf(this.#transitions.sent([], envelopes));
  }

  /** The envelopes in an inbox. */
  at(inbox: number): Inbox {
    return this.#lists.at(inbox);
  }

  /** How many envelopes are in an inbox. */
  lengthOf(inbox: number): number {
    return this.#lists.lengthOf(inbox);
  }

  /** The positions that have sent the messages in an inbox, as bits. */
  sendersOf(inbox: number): number {
    return this.#senders.at(inbox);
  }

  /** An inbox after a batch was sent to it. */
  afterBatch(inbox: number, batch: number): number {
    const known = this.#afterBatch.get(inbox, batch);
    if (known >= 0) return known;
    const after = this.numberOf(this.#transitions.sent(this.at(inbox), this.batches.at(batch)));
    this.#afterBatch.add(inbox, batch, after);
    return after;
  }

  /** The index in {@link arrivals} at which the list of an inbox begins. */
  arrivalsFrom(number: number): number {
    const known = this.#arrivalsFrom.get(number);
    if (known >= 0) return known;
    const start = this.arrivals.length;
    const inbox = this.at(number);
    const deliverable = this.#transitions.deliverable(inbox);
    this.arrivals.push(deliverable.length);
    for (const envelope of deliverable) {
      const rest = this.#transitions.taken(inbox, envelope);
      this.arrivals.push(envelope);
      this.arrivals.push(rest === inbox ? number : this.numberOf(rest));
    }
    return this.#arrivalsFrom.set(number, start);
  }
}
