/**
 * The claims about transfers can fail: if a leader never gives up, if time stands still, or if a lease is
 * taken up again.
 */

import { expect, test } from "vitest";
import { transfersAreGivenUpCleanly, transfersEnd } from "../../../spec/algorithms/raft-production/transfer-claims.ts";
import type { RaftProduction } from "../../../spec/algorithms/raft-production/vocabulary.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import { explore, type VerdictName } from "../../checker/index.ts";
import { anyModel } from "../registry.ts";
import { raftTransferEntries } from "./raft-transfer.ts";

const [calm, lost] = raftTransferEntries;

function verdictOf(
  { model, scenario }: NonNullable<typeof calm>,
  change: Partial<typeof model>,
  claim: string,
): VerdictName | undefined {
  const { verdicts } = explore({ ...anyModel(model), ...change }, scenario, { claims: [claim], relativeEpochs: true });
  return verdicts.find((verdict) => verdict.claim === claim)?.verdict;
}

/** The reducer of an entry, with another step at the end of a transfer. */
function ending(step: (step: ReturnType<Protocol["step"]>) => ReturnType<Protocol["step"]>) {
  const { protocol } = calm!.model;
  return {
    protocol: {
      ...protocol,
      step: (...[cluster, state, event]: Parameters<Protocol["step"]>) => {
        const taken = protocol.step(cluster, state, event);
        return event.type === "timeout" && event.timer === "transfer"
          ? step([state, ...taken.slice(1)] as never)
          : taken;
      },
    },
  };
}

// openraft did this (databendlabs/openraft#2088).
test("a transfer never ends if the request to stand is lost and the leader waits forever", {
  tags: ["long", "gate"],
}, () => {
  expect(
    verdictOf(
      lost!,
      ending((same) => same),
      transfersEnd.name,
    ),
  ).toBe("violated");
});

test("if time may stand still, a transfer need not end, although every message arrives", {
  tags: ["long", "gate"],
}, () => {
  const timeless = { ...transfersEnd, fairness: { ...transfersEnd.fairness, time: "none" as const } };
  expect(verdictOf(lost!, { claims: [timeless as never] }, transfersEnd.name)).toBe("violated");
});

test("a leader that takes up its lease again after it gave up a transfer is detected", {
  tags: ["long", "gate"],
}, () => {
  const again = ending(([state, ...effects]) => {
    const leader = state as Extract<RaftProduction["State"], { role: "leader" }>;
    return [{ ...leader, transferee: null, lease: "held" }, ...effects];
  });
  expect(verdictOf(lost!, again, transfersAreGivenUpCleanly.name)).toBe("violated");
});
