// A bully-like election by heartbeats: the master advertises, a backup takes over after a silence, and the process
// with fewer restarts, then the higher id, displaces the other. Each start raises an incarnation counter on disk. It
// asks no majority, so both sides of a partition get a master.

import type { Model, ProcessId, Step, Vocabulary } from "../../../../spec/index.ts";
import { broadcast, cancelTimer, setTimer } from "../../../../spec/index.ts";

interface Rank {
  readonly id: ProcessId;
  readonly incarnation: number;
}
interface Router {
  readonly role: "backup" | "claiming" | "master";
  readonly incarnation: number;
  readonly master: Rank | null;
}
interface Priority extends Vocabulary {
  readonly State: Router;
  readonly Message: { readonly type: "claim" | "advert"; readonly incarnation: number };
  readonly Timer: "masterDown" | "objections" | "advert";
  readonly Durable: { readonly incarnation: number };
}

function outranks(a: Rank, b: Rank): boolean {
  return a.incarnation === b.incarnation ? a.id > b.id : a.incarnation < b.incarnation;
}

const model: Model<Priority> = {
  protocol: {
    name: "priority-incarnation",
    init: (_cluster, disk) => ({ role: "backup", incarnation: disk?.incarnation ?? 0, master: null }),
    durable: ({ incarnation }) => ({ incarnation }),
    leadership: (_cluster, { master }) => ({ leader: master?.id ?? null }),
    timers: () => ({ masterDown: [4, 5], objections: 3, advert: 1 }),
    step({ self, processes }, router, event) {
      const { incarnation } = router;
      const me: Rank = { id: self, incarnation };
      const others = processes.filter((id) => id !== self);
      const claim = (): Step<Priority> => [
        { ...router, role: "claiming", master: null },
        ...broadcast(others, { type: "claim", incarnation }),
        setTimer("objections"),
        cancelTimer("masterDown"),
      ];
      const advertise = (): Step<Priority> => [
        { ...router, role: "master", master: me },
        ...broadcast(others, { type: "advert", incarnation }),
        setTimer("advert"),
      ];
      if (event.type === "start") return [{ ...router, incarnation: incarnation + 1 }, setTimer("masterDown")];
      if (event.type === "request") return [router];
      if (event.type === "timeout") return event.timer === "masterDown" ? claim() : advertise();
      const sender: Rank = { id: event.from, incarnation: event.message.incarnation };
      const known = router.master;
      if (known !== null && known.id !== sender.id && outranks(known, sender)) return [router];
      if (outranks(me, sender)) return router.role === "backup" ? claim() : [router];
      const backup: Router = { ...router, role: "backup", master: event.message.type === "advert" ? sender : null };
      return [backup, cancelTimer("objections"), cancelTimer("advert"), setTimer("masterDown")];
    },
  },
  claims: [],
};
export default model;
