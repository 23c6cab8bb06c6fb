/**
 * A small election by majority as the text of a user's file, in which each rule can be replaced.
 *
 * Processes 1 and 2 bid for the next term whenever their timer runs out. Each process backs one bid in a term, and keeps that
 * choice on its disk. A bidder with a majority of backers leads. The others never bid, which keeps real searches small.
 */
import type { Model } from "../../../../spec/model.ts";
import { trackText } from "../../test/tracked.ts";

export interface Variation {
  /** Statements. */
  readonly top?: string;
  /**
   * Properties that replace the usual rules, or add steps. A step has the name of its timer, its request or the type of its
   * message. It gets the state `own`, and `at`: the cluster with the fields of the message or the request, and the sender.
   */
  readonly rules?: string;
  /** The items of the list of claims. By default, the claim is "one leader per epoch". */
  readonly claims?: string;
  /** Properties of the model. */
  readonly model?: string;
}

function writeAuction({ top = "", rules = "", claims = "oneLeaderPerEpoch()", model = "" }: Variation): string {
  return `import {
  always, broadcast, cancelTimer, epochsNeverGoBack, epochsTellLeadersApart, everyStep, followersAgree, isQuorum, leads,
  monotone, never, oneLeaderPerEpoch, send, setTimer, sometimes,
} from "interregnum";
${top}
const tell = ({ self, processes }, type, term) => broadcast(processes.filter((one) => one !== self), { type, term });
const crown = (own) => [{ ...own, role: "leader" }];
const retire = (own) => ({ ...own, role: "idle", backers: [] });
const usual = {
  fields: {},
  timers: {},
  disk: ({ term, choice }) => ({ term, choice }),
  leader: (own, { self }) => (own.role === "leader" ? self : null),
  epoch: (own) => own.term,
  mayBid: ({ self }) => self <= 2,
  next: (own) => own.term + 1,
  isStale: (own, at) => at.term < own.term,
  isNews: (own, at) => at.term > own.term,
  enter: (own, term) => ({ ...retire(own), term, choice: null }),
  isFree: (own) => own.choice === null,
  choose: (own, choice) => ({ ...own, choice }),
  refuse: (own) => [own],
  count: (own, at) => at.processes.filter((one) => one === at.from || own.backers.includes(one)),
  isEnough: (backers, at) => isQuorum(at.processes, backers),
  win: (own) => crown({ ...own, backers: [] }),
  start: (own, at) => (rules.mayBid(at) ? [own, setTimer("bid")] : [own]),
  bid(own, at) {
    const chosen = rules.choose(rules.enter(own, rules.next(own, at)), at.self, at);
    const bidder = { ...chosen, role: "bidder", backers: rules.count(chosen, { ...at, from: at.self }) };
    return [bidder, ...tell(at, "Bid", bidder.term), setTimer("bid")];
  },
  Bid(own, at) {
    if (!rules.isFree(own, at)) return rules.refuse(own, at);
    return [rules.choose(own, at.from, at), send(at.from, { type: "Back", term: at.term })];
  },
  Back(own, at) {
    if (own.role !== "bidder") return [own];
    const backers = rules.count(own, at);
    return rules.isEnough(backers, at) ? rules.win(own, at) : [{ ...own, backers }];
  },
};
const rules = { ...usual, ${rules} };
const protocol = {
  name: "auction",
  init: (_cluster, disk) => ({ term: 0, choice: null, role: "idle", backers: [], ...rules.fields, ...disk }),
  durable: (own) => rules.disk(own),
  leadership: (cluster, own) => ({ leader: rules.leader(own, cluster), epoch: rules.epoch(own, cluster) }),
  timers: () => ({ bid: 2, ...rules.timers }),
  step(cluster, own, { type, timer, request, from, message }) {
    const at = { ...cluster, ...request, ...message, from, old: own };
    if (type !== "receive") return rules[timer ?? at.type ?? type](own, at);
    if (rules.isStale(own, at)) return [own];
    return rules[at.type](rules.isNews(own, at) ? rules.enter(own, at.term) : own, at);
  },
};
export default { protocol, claims: [${claims}], ${model} };
`;
}

export function trackAuction(variation: Variation = {}): Promise<Model> {
  return trackText(writeAuction(variation));
}

/** The property of a model that offers each process requests of these types. */
export function offer(...types: readonly string[]): string {
  return `requests: () => ${JSON.stringify(types.map((type) => ({ type })))}`;
}

/** Rules with which a winner tells the others, who then follow it. */
export const announcing = `fields: { boss: null },
  leader: (own, { self }) => (own.role === "leader" ? self : own.boss),
  enter: (own, term) => ({ ...usual.enter(own, term), boss: null }),
  win: (own, at) => [...usual.win(own), ...tell(at, "Won", own.term)],
  Won: (own, at) => [{ ...retire(own), boss: at.from }]`;

/** A rule that is right for three processes, and wrong for four. */
export const halfIsEnough = "isEnough: (backers, at) => backers.length >= at.processes.length / 2";
