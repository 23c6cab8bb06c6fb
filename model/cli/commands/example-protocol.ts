/** The protocol that `interregnum new` writes. */

/**
 * The text of the file.
 *
 * @param name - of the protocol, as reports show it
 * @param isTyped - whether it is TypeScript
 */
export function exampleProtocol(name: string, isTyped: boolean): string {
  const typed = (text: string): string => (isTyped ? text : "");
  return `// Every process waits for a while. If it hears of no leader, it becomes one and tells the others.
import { atMostOneLeads, broadcast, everythingBut, setTimer, sometimes${typed(", type Model, type ProcessId, type Vocabulary")} } from "interregnum";
${typed(`
interface Election extends Vocabulary {
  readonly State: { readonly leader: ProcessId | null };
  readonly Message: "I lead";
  readonly Timer: "patience";
}
`)}
const model${typed(": Model<Election>")} = {
  protocol: {
    name: ${JSON.stringify(name)},
    // The state in which a process starts, or restarts with what its disk holds.
    init: () => ({ leader: null }),
    // What survives a crash: nothing here.
    durable: () => null,
    // The leader, as a process knows it.
    leadership: (_cluster, { leader }) => ({ leader }),
    // How long each timer runs, in ticks: a number, or a range.
    timers: () => ({ patience: [1, 3] }),
    // What a process does: its next state, then effects.
    step: ({ self, processes }, state, event) => {
      if (event.type === "start") return [state, setTimer("patience")];
      if (event.type === "receive") return [{ leader: event.from }];
      if (event.type !== "timeout" || state.leader !== null) return [state];
      const others = processes.filter((process) => process !== self);
      return [{ leader: self }, ...broadcast(others, "I lead")];
    },
  },
  // What must be true. The model checker shows a shortest run in which it is false.
  claims: [
    // Claimed under every fault. everythingBut("partition") would leave one out.
    atMostOneLeads(everythingBut()),
    sometimes("all follow one", ({ processes }) => {
      return processes.every(({ leadership }) => leadership.leader === 1);
    }),
  ],
};

export default model;
`;
}
