/**
 * A graph for each process, without any global state.
 *
 * A process may get each message that some process can ever send to it: at any time, again and again, or never. Each armed
 * timer may run out, each offered request may come, and it may crash and come back with its disk.
 *
 * **Invariant.** In a real run, each process follows a path from its first node. That path needs only messages that were
 * delivered to it. It gives every message that the process has sent, and every leader of T that it has named.
 *
 * A crash in the middle of a step needs no edge: the step is on the disk, and its other messages are never delivered.
 */
import type { Effect } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Leadership } from "../../../spec/protocol.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";
import { roots } from "../places.ts";
import type { Process } from "./functions.ts";
import type { Ranked, Ranks } from "./ranks.ts";

/** Something that one process does. */
export interface Fact {
  readonly graph: Graph;
}

/** It sends a message. The receiver gets this event. */
export interface Sending extends Fact {
  readonly event: Ranked;
}

/** It takes somebody for the leader of T. With a period, that has an epoch for each remainder. */
export interface Naming extends Fact {
  readonly leader: ProcessId;
  /** `null` if the leadership has no epoch that is a term. */
  readonly remainder: number | null;
}

export interface Edge {
  readonly target: Node;
  readonly needs: Sending | undefined;
  readonly gives: readonly Fact[];
}

export interface Node {
  readonly id: number;
  readonly status: "starting" | "up" | "down";
  /** The state, or the disk of a process that is down. */
  readonly value: Ranked;
  /** The armed ones, sorted. */
  readonly timers: readonly string[];
  readonly edges: Edge[];
  /** The events that it can get beside messages. */
  readonly events: Ranked[];
  /** How many messages of the inbox have their edges; -1 if it has no edges yet. */
  received: number;
}

export class Graph {
  readonly process: Process;
  /** A run begins in the first one. */
  readonly nodes: Node[] = [];
  readonly inbox: Sending[] = [];
  readonly namings: Map<string, Naming> = new Map();
  readonly #known = new Map<string, Node>();

  constructor(process: Process) {
    this.process = process;
  }

  findNode(status: Node["status"], value: Ranked, timers: readonly string[] = []): Node {
    const key = `${status} ${value.id} ${JSON.stringify(timers)}`;
    if (!this.#known.has(key)) {
      this.nodes.push({ id: this.nodes.length, status, value, timers, edges: [], events: [], received: -1 });
      this.#known.set(key, this.nodes.at(-1)!);
    }
    return this.#known.get(key)!;
  }
}

/** The graphs of one configuration, in one case of T. */
export class Graphs {
  readonly all: readonly Graph[];
  readonly ranks: Ranks;
  /** How many steps were tried. */
  steps = 0;
  readonly #sendings = new Map<string, Sending>();
  readonly #events = new Map<string, Ranked>();

  constructor(processes: readonly Process[], ranks: Ranks) {
    this.ranks = ranks;
    this.all = processes.map((process) => new Graph(process));
    // A first term is fixed, and so has one rank.
    for (const graph of this.all) graph.findNode("starting", ranks.rank([graph.process.first])[0]![0]!);
  }

  /** Adds nodes and edges until none is missing. Yields after each node that has got some. */
  *build(): Generator<void, void> {
    for (let isWhole = false; !isWhole; ) {
      isWhole = true;
      for (const graph of this.all) {
        // The list grows while it is read.
        for (const node of graph.nodes) {
          const isNew = node.received < 0;
          if (!isNew && (node.status !== "up" || node.received === graph.inbox.length)) continue;
          isWhole = false;
          if (isNew) this.#addOwnEdges(graph, node);
          if (node.status === "up") this.#addDeliveries(graph, node);
          yield;
        }
      }
    }
  }

  /**
   * Whether a lost disk or write leads only to nodes that the graphs have. A process then starts from its first node, or
   * with the disk of an earlier state. Only that of a state before its start step may have no node.
   */
  hasEarlierDisks(): boolean {
    return this.all.every(({ nodes, process }) => {
      const disks = new Set(nodes.filter(({ status }) => status === "down").map(({ value }) => value));
      return nodes
        .filter(({ status }) => status === "starting")
        .every(({ value }) => this.ranks.call(process.durable, [value]).every(([disk]) => disks.has(disk!)));
    });
  }

  /** An event without terms. */
  findEvent(event: Event): Ranked {
    const { shape } = this.ranks.shapes.split(event, roots.event);
    return this.ranks.find(shape);
  }

  #addOwnEdges(graph: Graph, node: Node): void {
    const { process } = graph;
    const go = (status: Node["status"], callee: "init" | "durable"): void => {
      for (const [value] of this.ranks.call(process[callee], [node.value]))
        node.edges.push({ target: graph.findNode(status, value!), needs: undefined, gives: [] });
    };
    const take = (key: string, event: Event, timers: readonly string[]): void => {
      const ranked = this.#events.get(key) ?? this.#events.set(key, this.findEvent(event)).get(key)!;
      node.events.push(ranked);
      this.#addStep(graph, node, ranked, timers);
    };
    node.received = 0;
    if (node.status === "starting") take("start", { type: "start" }, []);
    if (node.status === "down") go("starting", "init");
    if (node.status !== "up") return;
    go("down", "durable");
    for (const timer of node.timers) {
      const others = node.timers.filter((other) => other !== timer);
      take(`timeout ${timer}`, { type: "timeout", timer }, others);
    }
    for (const [i, request] of process.requests.entries())
      take(`request ${process.cluster.self} ${i}`, { type: "request", request }, node.timers);
  }

  #addDeliveries(graph: Graph, node: Node): void {
    while (node.received < graph.inbox.length) {
      const sending = graph.inbox[node.received++]!;
      this.#addStep(graph, node, sending.event, node.timers, sending);
    }
  }

  /** @param armed - the timers when the step begins */
  #addStep(graph: Graph, node: Node, event: Ranked, armed: readonly string[], needs?: Sending): void {
    this.steps++;
    for (const [state, ...effects] of this.ranks.call(graph.process.step, [node.value, event])) {
      const timers = new Set(armed);
      const sent: Fact[] = [];
      for (const ranked of effects) {
        const effect = ranked.shape.data as Effect;
        if (effect.type === "send") sent.push(this.#findSending(graph, ranked, effect));
        else if (effect.type === "setTimer") timers.add(effect.timer);
        else timers.delete(effect.timer);
      }
      const target = graph.findNode("up", state!, [...timers].sort());
      // A path to this node has given its namings already.
      if (target === node && sent.length === 0) continue;
      node.edges.push({ target, needs, gives: [...sent, ...this.#listNamings(graph, state!)] });
    }
  }

  #findSending(graph: Graph, { id, ranks }: Ranked, { to, message }: Effect & { readonly type: "send" }): Sending {
    const from = graph.process.cluster.self;
    const key = `${from} ${id}`;
    if (!this.#sendings.has(key)) {
      const { shape } = this.ranks.shapes.split({ type: "receive", from, message }, roots.event);
      this.#sendings.set(key, { graph, event: this.ranks.find(shape, ranks) });
      this.all.find(({ process }) => process.cluster.self === to)!.inbox.push(this.#sendings.get(key)!);
    }
    return this.#sendings.get(key)!;
  }

  #listNamings(graph: Graph, state: Ranked): readonly Naming[] {
    return this.ranks.call(graph.process.leadership, [state]).flatMap(([leadership]) => {
      const { leader, epoch } = leadership!.shape.data as Leadership;
      // No other field of a leadership can hold a term.
      const [rank] = leadership!.ranks;
      if (leader === null || rank === "below" || rank === "above") return [];
      const remainder = rank === "T" ? epoch! : null;
      const key = `${leader} ${remainder}`;
      return graph.namings.get(key) ?? graph.namings.set(key, { graph, leader, remainder }).get(key)!;
    });
  }
}
