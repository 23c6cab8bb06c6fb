/** Tiny protocols as the text of a user's file. None declares its epochs or its symmetry. */

/** Code that adds to the usual toy, or replaces parts of it. */
export interface Sketch {
  /** Statements. They begin in the line {@link firstLine}. */
  readonly top?: string;
  /** Properties: the steps, by "start", the name of a timer or the type of a message. Other events change nothing. */
  readonly on?: string;
  /** Properties of the protocol. */
  readonly protocol?: string;
  /** The items of the list of claims. By default, the claim is "at most one leads". */
  readonly claims?: string;
  /** Properties of the model. */
  readonly model?: string;
  /** The texts of further files beside it, by their names. */
  readonly files?: Readonly<Record<string, string>>;
}

export const firstLine = 2;

/**
 * In the usual toy, process 1 leads. It begins a new term in each tick, and sends it to process 2 in the message `Round`.
 * The others do nothing, so they stay in term 0.
 */
export function writeToy({
  top = "",
  on = "",
  protocol = "",
  claims = "atMostOneLeads()",
  model = "",
}: Sketch): string {
  return `import { always, atMostOneLeads, everyStep, oneLeaderPerEpoch, send, setTimer } from "interregnum";
${top}
const usual = {
  start: (state, { self }) => (self === 1 ? [{ ...state, role: "leader" }, setTimer("round")] : [state]),
  round: (state) => announce(state, state.term + 1),
};
const announce = (state, term) => [{ ...state, term }, send(2, { type: "Round", term }), setTimer("round")];
const leadIf = (condition, state) => [condition ? { ...state, role: "leader" } : state];
const on = { ...usual, ${on} };
const protocol = {
  name: "toy",
  init: (_cluster, disk) => ({ term: disk?.term ?? 0, role: "idle" }),
  durable: ({ term }) => ({ term }),
  leadership: ({ self }, { term, role }) => ({ leader: role === "leader" ? self : null, epoch: term }),
  timers: () => ({ round: 1 }),
  step(cluster, state, { type, timer, from, message }) {
    return on[message?.type ?? timer ?? type]?.(state, { ...cluster, ...message, from }) ?? [state];
  },
};
export default {
  protocol: { ...protocol, ${protocol} },
  claims: [${claims}],
  ${model}
};
`;
}
