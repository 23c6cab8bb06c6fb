/** Small models, right and wrong, as the text of a file. Each has one claim, which is about the crisis beside it. */

/** A model with the verdict that every way into the checker must give. */
export interface SmallModel {
  readonly source: string;
  readonly crisis: string;
  readonly outcome: "passed" | "failed" | "open" | "throws";
}

const imports = `import { always, atMostOneLeads, calm, everyStep, everythingBut, eventually, leads, monotone, oneLeaderPerEpoch, oneLeadsForGood, send, setTimer, sometimes } from "interregnum";`;

/** Process 1 leads from the start, and nothing happens. `protocol` and `rest` replace parts of that. */
export function write(claim: string, protocol = "", rest = ""): string {
  return `${imports}
const later = (value, shift) => ({ ...value, term: shift(value.term) });
export default {
  protocol: {
    name: "small",
    init: ({ self }) => ({ leads: self === 1, term: 0 }),
    durable: () => null,
    leadership: ({ self }, { leads, term }) => ({ leader: leads ? self : null, epoch: term }),
    timers: () => ({ beat: 1 }),
    step: (_, state) => [state],
    ${protocol}
  },
  claims: [${claim}],
  ${rest}
};`;
}

/** Add this to the text of a model, so that it gets no verdicts for all terms. The tracker does not follow `process`. */
export const untracked = "\nprocess.env.MODE?.trim();";

const alone = "atMostOneLeads(everythingBut())";

/** The leader begins a new term at every tick, and the others learn it. */
const terms = `step: ({ processes }, state, event) => {
  if (event.type === "receive") return [{ ...state, term: event.message.term }];
  if (!state.leads) return [state];
  const term = state.term + 1;
  return [{ ...state, term }, ...processes.slice(1).map((other) => send(other, { term })), setTimer("beat")];
},`;
const epochs = "epochs: { state: later, message: later },";

const asking = (answer: string): string => `step: ({ self }, state, event) =>
  event.type === "start" && self === 2 ? [state, send(1, "ask")] : event.message === "ask" ? ${answer} : [state],`;

const noRefusal = `everyStep("nobody refuses", (_, __, ___, { effects }) => effects.every(({ message }) => message !== "no"))`;

const requests = `requests: () => ["promote"],`;

export const smallModels: Readonly<Record<string, SmallModel>> = {
  "one leads": { source: write(alone), crisis: "calm", outcome: "passed" },
  "all lead": { source: write(alone, "init: () => ({ leads: true, term: 0 }),"), crisis: "calm", outcome: "failed" },
  "nobody leads": {
    source: write(alone, "init: () => ({ leads: false, term: 0 }),"),
    crisis: "calm",
    outcome: "failed",
  },
  "a harmless request": { source: write(alone, "", requests), crisis: "calm", outcome: "passed" },
  "a witness that needs a request": {
    source: write(
      `always("low", ({ processes }) => processes.every(({ state }) => state.term < 9), { witness: sometimes("asked", ({ processes }) => processes[1].state.term > 0) })`,
      `step: (_, state, { type }) => [type === "request" ? { ...state, term: 1 } : state],`,
      requests,
    ),
    crisis: "calm",
    outcome: "passed",
  },
  "processes that are compared by identity": {
    source: write(
      `everyStep("alone", (_, after, world) => !leads(after) || world.processes.every((one) => (one === after || !leads(one)) && world.processes.includes(one)))`,
    ),
    crisis: "calm",
    outcome: "passed",
  },
  "an assertion in init, and a claim that reads every state": {
    source: write(
      `always("low", ({ processes }) => processes.every(({ state }) => !(state?.term > 9)), { under: everythingBut() })`,
      `init: ({ self }, ...disk) => { if (disk.length > 0) throw new Error("a disk?"); return { leads: self === 1, term: 0 }; },`,
    ),
    crisis: "crash-and-return",
    outcome: "throws",
  },
  "a request that promotes": {
    source: write(
      alone,
      `step: (_, state, { type }) => [type === "request" ? { ...state, leads: true } : state],`,
      requests,
    ),
    crisis: "calm",
    outcome: "failed",
  },
  "two requests that promote": {
    source: write(
      alone,
      `step: (_, state, { type }) => [type === "request" ? { term: state.term + 1, leads: state.leads || state.term > 0 } : state],`,
      requests,
    ),
    crisis: "calm",
    outcome: "failed",
  },
  "an answer": { source: write(noRefusal, asking(`[state, send(2, "yes")]`)), crisis: "calm", outcome: "passed" },
  "a refusal that changes nothing": {
    source: write(noRefusal, asking(`[state, send(2, "no")]`)),
    crisis: "calm",
    outcome: "failed",
  },
  "a refusal at the start": {
    source: write(noRefusal, `step: (_, state, { type }) => type === "start" ? [state, send(2, "no")] : [state],`),
    crisis: "calm",
    outcome: "failed",
  },
  "an assertion": {
    source: write(alone, asking(`(() => { throw new Error("who asks?"); })()`)),
    crisis: "calm",
    outcome: "throws",
  },
  "a count that a crash forgets": {
    source: write(
      `monotone("the term never falls", ({ state }) => state?.term ?? null)`,
      `step: (_, state) => [{ ...state, term: 1 }],`,
    ),
    crisis: "crash-and-return",
    outcome: "failed",
  },
  "a leader that never comes": {
    source: write(`eventually("process 2 leads", ({ processes }) => leads(processes[1]))`),
    crisis: "calm",
    outcome: "failed",
  },
  "terms without end": { source: write("oneLeaderPerEpoch()", terms, epochs), crisis: "calm", outcome: "passed" },
  "terms that must stay small": {
    source: write(
      `always("terms are small", ({ processes }) => processes.every(({ state }) => !(state?.term > 7)))`,
      terms,
      epochs,
    ),
    crisis: "calm",
    outcome: "failed",
  },
  "terms without end that are neither declared nor followed": {
    source: write(alone, terms) + untracked,
    crisis: "calm",
    outcome: "open",
  },
  "terms without end, and a claim without a mark": {
    source: write(
      `always("process 1 is ahead", ({ processes }) => processes.every(({ state }) => !(state?.term > processes[0].state?.term)))`,
      terms,
      epochs,
    ),
    crisis: "calm",
    outcome: "open",
  },
};
