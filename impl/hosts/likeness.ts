/**
 * Checks at the start that a copy of an algorithm still fits what it has inherited.
 *
 * A copy from `interregnum new --from` carries three statements that were true of its original:
 *
 * - `like` in its `hostRequirements` turns on the rules that the hosts have for the original. These read timers, fields
 *   and messages by name. If the user renames `RequestVote`, a restarted process would no longer hold back its vote.
 * - `hostEpochs` says where the stored epochs are. If the user renames `term`, epochs would begin at 1 again.
 * - `isMessage` tests what arrives. If the user adds a field to the heartbeat, each heartbeat would be dropped.
 *
 * The election would go on in each case, and the model checker reads none of the three. So the host tries them on the
 * reducer, which is pure, and throws. It sees only the messages of one election without faults: see `rehearsal.ts`.
 */
import type { Model } from "../../spec/model.ts";
import { fillParameters } from "../../spec/parameters.ts";
import { toJson } from "../../spec/values.ts";
import type { Cluster } from "../../spec/vocabulary.ts";
import { findTraits, listWithTraits, type Marks } from "../algorithms/requirements.ts";
import { HostError } from "./error.ts";
import { findRequirements } from "./needs.ts";
import { type Rehearsed, rehearse } from "./rehearsal.ts";
import { findEpochsMistake } from "./stored-epochs.ts";

/** A model from `hostAlgorithm`. */
type Hosted = Rehearsed & Pick<Model, "epochs" | "hostEpochs">;

/** @throws HostError `option` if `like` or `hostEpochs` does not fit the reducer, or if a timer has no duration */
export function checkCopy(model: Hosted, cluster: Cluster): void {
  const { name } = model.protocol;
  for (const [timer, ticks] of Object.entries(model.protocol.timers(cluster))) {
    if (typeof ticks !== "string") continue;
    refuse(
      `the timer ${timer} of ${name} lasts ${show(ticks)} ticks\nGive a number, also in the parameter that sets it.`,
    );
  }
  const requirements = findRequirements(model, cluster);
  const { like } = requirements;
  const { reads = {} } = findTraits(requirements);
  if (like !== undefined) {
    const known = listWithTraits();
    if (!known.includes(like)) {
      refuse(
        `hostRequirements of ${name} returns like: ${show(like)}\nLeave it out, or give one of: ${known.join(", ")}.`,
      );
    }
    const [missing] = listMissing(model, cluster, reads);
    if (missing !== undefined) {
      const remedy = `The host's rules for ${like} read it. Keep that name, or remove like from hostRequirements.`;
      refuse(`${name} is declared to be like ${like}, but has no ${missing}\n${remedy}`);
    }
  }
  // Without rising epochs, as in a token ring without generations, nothing depends on the first one.
  if (model.hostEpochs === undefined || requirements.lacks.includes("rising epochs")) return;
  const mistake = findEpochsMistake(model, cluster);
  if (mistake === null) return;
  const otherwise =
    "Or remove hostEpochs from the model, and give firstEpoch: 0. Epochs then repeat if disks are lost.";
  refuse(`the epochs of ${name} cannot begin with the clock: ${mistake} ${otherwise}`);
}

/**
 * @param parameters - those of the host. If they do not fit the three processes of a rehearsal, it takes the model's
 * @throws HostError `option` if the test refuses a message that the reducer sends
 */
export function checkMessageTest(
  model: Rehearsed,
  isMessage: (cluster: Cluster, value: unknown) => boolean,
  parameters: unknown,
): void {
  const deliveries = rehearse(model, parameters) ?? rehearse(model);
  const refused = deliveries?.find(({ cluster, message }) => !isMessage(cluster, message));
  if (refused === undefined) return;
  const remedy = "Add each new field and each new message to that test.";
  refuse(`${model.protocol.name} sends ${show(refused.message)}, which the isMessage of its model refuses\n${remedy}`);
}

/** Each name that the protocol lacks, in words. */
function listMissing(model: Hosted, cluster: Cluster, marks: Marks): readonly string[] {
  const { protocol } = model;
  const lacking = (what: string, names: readonly string[] | undefined, owner: unknown): readonly string[] =>
    (names ?? []).filter((name) => !(name in Object(owner))).map((name) => `${what} ${name}`);
  const { preVote } = Object(fillParameters(protocol, model.parameters ?? null));
  const wanted = [...(marks.messages ?? []), ...((preVote && marks.withPreVotes) || [])];
  const deliveries = wanted.length === 0 ? null : rehearse(model);
  const isSent = ([type, ...fields]: readonly string[]): boolean =>
    deliveries?.some(({ message }) => Object(message).type === type && lacking("", fields, message).length === 0) ??
    true;
  return [
    ...lacking("timer", marks.timers, protocol.timers(cluster)),
    ...lacking("state with the field", marks.fields, protocol.init(cluster)),
    ...lacking("parameter", marks.parameters, cluster.parameters),
    ...wanted
      .filter((mark) => !isSent(mark))
      .map((mark) => `message ${mark.join(" with the field ")} in its first election`),
  ];
}

function show(value: unknown): string {
  return JSON.stringify(toJson(value));
}

function refuse(message: string): never {
  throw new HostError("option", message);
}
