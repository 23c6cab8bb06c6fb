/** Generates the disks that earlier ballots of the synod have left. */
import type { Proposal, Synod } from "../../../spec/algorithms/synod/vocabulary.ts";
import type { Dice, Fact } from "../../../spec/proof/link.ts";

/** Up to four ballots. In each, a majority has promised, and some of these processes have accepted. */
export function generateBallots(
  processes: readonly number[],
  { epoch, choose }: Dice,
): { readonly disks: readonly Synod["Durable"][]; readonly past: readonly Fact[] } {
  const size = processes.length;
  const notes = processes.map(() => ({ promised: 0, accepted: null as Proposal | null }));
  const past: Fact[] = [];
  let ballot = 0;
  let chosen: Proposal | undefined;
  for (let count = choose(5); count > 0; count--) {
    ballot = Math.max(ballot, epoch()) + 1 + choose(size);
    const owner = (ballot - 1) % size;
    const others = [...processes.keys()].filter((process) => process !== owner);
    while (2 * others.length > size) others.splice(choose(others.length), 1);
    const quorum = [owner, ...others];
    const [latest] = quorum.flatMap((one) => notes[one]!.accepted ?? []).sort((a, b) => b.ballot - a.ballot);
    const proposal = { ballot, value: latest?.value ?? processes[owner]! };
    const acceptors = quorum.filter((process) => process === owner || choose(3) === 0);
    for (const process of quorum) {
      notes[process] = {
        promised: ballot,
        accepted: acceptors.includes(process) ? proposal : notes[process]!.accepted,
      };
      past.push(["promised", process, ballot - 1]);
    }
    past.push(["proposed", ballot - 1, processes.indexOf(proposal.value)]);
    for (const process of acceptors) past.push(["accepted", process, ballot - 1]);
    if (acceptors.length === quorum.length) chosen = proposal;
  }
  const disks = notes.map(({ promised, accepted }) =>
    chosen !== undefined && choose(6) === 0 ? { chosen } : { promised: Math.max(promised, epoch()), accepted },
  );
  return { disks, past };
}
