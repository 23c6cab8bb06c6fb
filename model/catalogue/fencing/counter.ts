/**
 * Leaders that add to a counter in your data, over the unchanged reducer of an election.
 *
 * A process that begins to lead raises the fence, and waits for the answer. Then it reads the counter, adds 1 and
 * writes the sum, twice. It never looks whether it still leads: only a refusal or a crash ends its work early. Each
 * request and each answer is a message, so the checker can hold a leader back between any two of them.
 */
import { match } from "ts-pattern";
import { raft } from "../../../impl/algorithms/raft/raft.ts";
import { recordLease } from "../../../impl/algorithms/record-lease/record-lease.ts";
import { type Effect, send } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Protocol, Step } from "../../../spec/protocol.ts";
import type { Cluster, ProcessId } from "../../../spec/vocabulary.ts";
import type { Data, DataAnswer, DataRequest, Elector, Fencing } from "./vocabulary.ts";

/** How often a leader adds 1. */
const additions = 2;

const emptyData: Data = { fence: 0, total: 0, readIn: 0, accepted: [], refusedAfterRead: null };

/** The counter over the lease over a record. */
export const counterOverRecordLease: Protocol<Fencing> = addCounter(recordLease as Protocol);

/** The counter over Raft. */
export const counterOverRaft: Protocol<Fencing> = addCounter(raft as Protocol);

function addCounter(election: Protocol): Protocol<Fencing> {
  return {
    name: `counter over ${election.name}`,
    init(cluster, durable) {
      if (cluster.self === dataOf(cluster)) return (durable as Data | undefined) ?? emptyData;
      return { election: election.init(electorsOf(cluster), durable), works: [] };
    },
    step(cluster, state, event) {
      if ("fence" in state) {
        return event.type === "receive" ? serve(state, event.from, event.message as DataRequest) : [state];
      }
      const isAnswer = event.type === "receive" && event.from === dataOf(cluster);
      return isAnswer ? work(state, event.from, event.message as DataAnswer) : elect(election, cluster, state, event);
    },
    durable: (state) => ("fence" in state ? state : election.durable(state.election)),
    leadership: (cluster, state) =>
      "fence" in state ? { leader: null } : election.leadership(electorsOf(cluster), state.election),
    timers: (cluster) => election.timers(electorsOf(cluster)),
  };
}

/** A process takes a step of the election. If a reign begins with this step, so does its work. */
function elect(election: Protocol, cluster: Cluster<Fencing>, state: Elector, event: Event<Fencing>): Step<Fencing> {
  const electors = electorsOf(cluster);
  const [next, ...effects] = election.step(electors, state.election, event);
  const before = election.leadership(electors, state.election);
  const { leader, epoch = 0 } = election.leadership(electors, next);
  const isNewReign = leader === cluster.self && (before.leader !== leader || before.epoch !== epoch);
  if (!isNewReign) return [{ ...state, election: next }, ...effects];
  const works = [...state.works, { epoch, left: additions }];
  // The leader raises the fence before its first read.
  const first: DataRequest = { type: "raise", epoch };
  return [{ election: next, works }, ...effects, send(dataOf(cluster), first)];
}

/** The work of a reign gets an answer, and sends its next request. */
function work(state: Elector, data: ProcessId, answer: DataAnswer): Step<Fencing> {
  const { epoch } = answer;
  const own = state.works.find((one) => one.epoch === epoch);
  if (own === undefined) return [state];
  const read = send(data, { type: "get", epoch });
  const ended: Elector = { ...state, works: state.works.filter((one) => one !== own) };
  const counted: Elector = {
    ...state,
    works: state.works.map((one) => (one === own ? { epoch, left: own.left - 1 } : one)),
  };
  return match<DataAnswer, Step<Fencing>>(answer)
    .with({ type: "raised" }, () => [state, read])
    .with({ type: "value" }, ({ total }) => [state, send(data, { type: "set", epoch, total: total + 1 })])
    .with({ type: "accepted" }, () => (own.left > 1 ? [counted, read] : [ended]))
    .with({ type: "refused" }, () => [ended])
    .exhaustive();
}

/** Your data answers a request in one atomic step. It does not check the epoch of a read. */
function serve(data: Data, leader: ProcessId, request: DataRequest): Step<Fencing> {
  const { epoch } = request;
  const { readIn } = data;
  const answer = (type: DataAnswer["type"]): Effect<Fencing> => send(leader, { type, epoch });
  const isOutdated = epoch < data.fence;
  return match<DataRequest, Step<Fencing>>(request)
    .with({ type: "raise" }, () =>
      isOutdated ? [data, answer("refused")] : [{ ...data, fence: epoch }, answer("raised")],
    )
    .with({ type: "get" }, () => [
      { ...data, readIn: Math.max(readIn, epoch) },
      send(leader, { type: "value", epoch, total: data.total }),
    ])
    .with({ type: "set" }, ({ total }) =>
      isOutdated
        ? [epoch < readIn ? { ...data, refusedAfterRead: { epoch, readIn } } : data, answer("refused")]
        : [{ ...data, fence: epoch, total, accepted: [...data.accepted, epoch] }, answer("accepted")],
    )
    .exhaustive();
}

function dataOf({ processes }: Cluster<Fencing>): ProcessId {
  return processes.at(-1)!;
}

/** The cluster as the election knows it: without your data. */
function electorsOf(cluster: Cluster<Fencing>): Cluster {
  return { ...cluster, processes: cluster.processes.slice(0, -1) };
}
