/**
 * The connections between two clusters. The checker's network has only messages, so a message to a process of another
 * cluster stands for a call. The host refuses that call, and both ends learn of each other.
 */
import { isFoundedApart } from "../../../impl/hosts/voters/rivals.ts";
import type { Voters, VotersState } from "../../../impl/hosts/voters/vocabulary.ts";
import { finishStep } from "../../../impl/hosts/voters/voters.ts";
import { send } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Protocol, Step } from "../../../spec/protocol.ts";
import type { Cluster } from "../../../spec/vocabulary.ts";

/** A step of the reducer, and what the host adds if it is a message from another cluster. */
export function stepWithCalls(
  reducer: Protocol<Voters>,
  cluster: Cluster<Voters>,
  before: VotersState,
  event: Event<Voters>,
): Step<Voters> {
  const taken = reducer.step(cluster, before, event);
  if (event.type !== "receive") return taken;
  const { from, message } = event;
  if (!isFoundedApart(before.roster, message.report.roster?.identity ?? null)) return taken;
  const [state, ...effects] = taken;
  const request = { type: "rivalMet", process: from } as const;
  const isListed = cluster.processes.includes(from);
  const [next, ...more]: Step<Voters> = isListed ? reducer.step(cluster, state, { type: "request", request }) : [state];
  const [, ...refusal] = finishStep(cluster, [next, send(from, { type: "HelloResponse" })]);
  return [next, ...effects, ...more, ...(message.type === "HelloResponse" ? [] : refusal)];
}
