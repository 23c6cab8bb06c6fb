/** If a report of the network throws, the process ends, and `onError` gets the error. */
import { expect, test, vi } from "vitest";
import { isRaftMessage } from "../../../spec/algorithms/raft/messages.ts";
import { raftModel } from "../../algorithms/raft/model.ts";
import { Clock } from "../clock.ts";
import { Runner } from "../runner.ts";
import { Wire } from "../test/algorithms/wire.ts";
import { Bus, createMemoryStorage } from "../test/bus.ts";
import { advance, Fleet } from "../test/fleet.ts";
import { rewriteFrames, withoutGreeting } from "../test/other-version.ts";
import { AgreedVoters } from "./agreed-voters/agreed-voters.ts";
import { FixedList } from "./fixed-list/fixed-list.ts";
import { Gate } from "./gate.ts";
import { createElector, type Elector, type Transport, type TransportHost } from "./index.ts";
import type { NetworkReports } from "./network.ts";
import { Reporter } from "./reporter.ts";

const fixed = { algorithm: raftModel, isMessage: isRaftMessage };

/** Processes on a virtual clock, and one fault that a test plants in a part of the host. */
class Scene {
  readonly fault = new Error("planted");
  readonly wire = new Wire();
  /** Each elector with its fatal errors. */
  readonly electors: Map<Elector, unknown[]> = new Map();

  constructor() {
    // It sets up the clock, and removes the spies after the test.
    new Fleet();
  }

  async start(id: number, more: object = {}): Promise<Elector> {
    const errors: unknown[] = [];
    const starting = createElector({
      ...{ id, processes: [1, 2], transport: this.wire.connect(), storage: createMemoryStorage() },
      onError: (error) => Object(error).isFatal && errors.push(error),
      onWarning() {},
      ...more,
    });
    await advance(300);
    this.electors.set(await starting, errors);
    return starting;
  }

  async startBoth(more: object = {}): Promise<readonly Elector[]> {
    return [await this.start(1, more), await this.start(2, more)];
  }

  /** Starts a process, and returns what its transport may call. */
  async startListening(): Promise<TransportHost> {
    const transport = this.wire.connect();
    const listen = vi.spyOn(transport, "listen");
    await this.start(1, { transport });
    return listen.mock.calls[0]![0];
  }

  /** Lets a method throw the fault at the first call that `isDue` accepts, and then other errors for that object. */
  plant<Part extends object>(part: Part, name: keyof Part, isDue = (_self: Part, ..._given: unknown[]) => true): void {
    const methods = part as Record<string, (...given: unknown[]) => unknown>;
    const original = methods[name as string]!;
    const { fault } = this;
    let broken: unknown = null;
    vi.spyOn(methods, name as string).mockImplementation(function (this: Part, ...given) {
      if (broken === this) throw new Error("a later error");
      if (broken !== null || !isDue(this, ...given)) return original.apply(this, given);
      broken = this;
      throw fault;
    });
  }
}

type Play = (scene: Scene) => Promise<unknown>;

/** The type demands a case for each report. */
const reports: Readonly<Record<keyof NetworkReports, Play>> = {
  agreed(scene) {
    scene.plant(AgreedVoters.prototype, "judge");
    return scene.startBoth();
  },
  async misunderstood(scene) {
    scene.plant(FixedList.prototype, "noteOtherVersion");
    await scene.start(1, fixed);
    await scene.start(2, { ...fixed, transport: rewriteFrames(scene.wire.connect(), withoutGreeting) });
  },
  meeting(scene) {
    scene.plant(Runner.prototype, "feed", (_, input) => Object(input).type === "meeting");
    return scene.startBoth();
  },
  met(scene) {
    scene.plant(AgreedVoters.prototype, "meet");
    return scene.startBoth();
  },
  heard(scene) {
    scene.plant(FixedList.prototype, "hear");
    return scene.startBoth(fixed);
  },
  message(scene) {
    scene.plant(AgreedVoters.prototype, "read");
    return scene.startBoth();
  },
  welcomed(scene) {
    // The first call of each process comes from `changed`.
    const seen = new Set<unknown>();
    scene.plant(FixedList.prototype, "noteConnections", (self) => seen.size === seen.add(self).size);
    return scene.startBoth(fixed);
  },
  async changed(scene) {
    // When process 1 ends, it loses process 3, too, and so this report throws a second time.
    const all: Elector[] = [];
    for (const id of [1, 2, 3]) all.push(await scene.start(id, { processes: [1, 2, 3] }));
    scene.plant(AgreedVoters.prototype, "lose");
    all[0]!.cutOff([2]);
  },
  async foundClosed(scene) {
    const transports = [1, 2, 3].map(() => scene.wire.connect());
    let dead = "";
    let isAsked = false;
    const isRefused = async (to: string): Promise<boolean> => {
      isAsked ||= to === dead;
      return to === dead;
    };
    for (const [index, wired] of transports.entries()) {
      const transport: Transport = { ...wired, isRefused };
      await scene.start(index + 1, { processes: [1, 2, 3], transport, allowTwoLeadersOnDisconnect: true });
    }
    await advance(2_000);
    const leader = [...scene.electors.keys()].find(({ reign }) => reign !== null)!;
    scene.plant(Clock.prototype, "arm", () => isAsked);
    dead = String(leader.id);
    transports[leader.id - 1]!.kill();
  },
  async foundUnlisted(scene) {
    scene.plant(FixedList.prototype, "noteUnlisted");
    await scene.start(2, { ...fixed, processes: [2, 3] });
    await scene.start(1, { ...fixed, transport: { ...scene.wire.connect(), connectsToAll: true } });
  },
  async foundTwin(scene) {
    const bus = new Bus();
    await scene.start(1, { transport: bus.connect() });
    scene.plant(Gate.prototype, "pause");
    await scene.start(1, { transport: bus.connect() });
  },
  async turnedAway(scene) {
    await scene.startBoth();
    scene.plant(Gate.prototype, "pause");
    const wired = scene.wire.connect();
    const transport: Transport = { ...wired, listen: (host) => wired.listen({ ...host, name: "elsewhere" }) };
    await scene.start(1, { transport });
  },
  async refused(scene) {
    scene.plant(Reporter.prototype, "refuse");
    (await scene.startListening()).refuse("stranger");
  },
  async failed(scene) {
    scene.plant(Reporter.prototype, "reportOnce");
    (await scene.startListening()).report(new Error("the cable is cut"));
  },
};

const others: Readonly<Record<string, Play>> = {
  "the later part of changed"(scene) {
    scene.plant(FixedList.prototype, "noteConnections");
    return scene.startBoth(fixed);
  },
  "the question for the terms"(scene) {
    scene.plant(FixedList.prototype, "describeTerms");
    return scene.startBoth(fixed);
  },
};

test.each(Object.entries({ ...reports, ...others }))("An error in %s ends one process, once", async (_, play) => {
  const scene = new Scene();
  await play(scene);
  await advance(2_000);
  const failed = [...scene.electors].filter(([, errors]) => errors.length > 0);
  expect(failed.map(([, errors]) => errors)).toEqual([[scene.fault]]);
  const { isLive, reign, connected } = failed[0]![0];
  expect({ isLive, reign, connected }).toEqual({ isLive: false, reign: null, connected: [] });
});
