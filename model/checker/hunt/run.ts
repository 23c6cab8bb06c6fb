/**
 * One run of a model. It calls the reducer directly, and stores no state, which makes it ten times as fast as a walk
 * through a state space.
 *
 * **State.** Each process has a view, timers, an inbox and a disk. The cluster has at most one cut, and counts the
 * faults that it has had.
 *
 * **Invariant.** {@link Run.take} accepts a move only if `docs/reference/semantics.md` allows it in the scenario, and a
 * move that it refuses changes nothing. No verdict rests on that: the checker's own semantics replay every finding.
 * `run.test.ts` compares the two. The only bound that a run ignores is `spread`.
 *
 * **Example.** The scenario has one crash. `take({ type: "crash", position: 0 })` returns `true`, and the process loses
 * its timers. A second crash returns `false`. A tick returns `false`, too, until the messages to the crashed process
 * are dropped.
 */
import type { Effect } from "../../../spec/effect.ts";
import type { Event } from "../../../spec/event.ts";
import type { Link } from "../../../spec/scenario.ts";
import type { Envelope, StepView } from "../../../spec/world.ts";
import { type Cut, hasFailingLinks, listCutLinks } from "../semantics/cuts.ts";
import { type BudgetName, budgetIn, budgetNames, type Scenario } from "../semantics/scenario.ts";
import { canonical } from "../util/canonical-json.ts";
import { budgetOfMove, isCutOff, type Move, type Packet } from "./moves.ts";
import { isSameValue } from "./same.ts";
import type { Setting } from "./setting.ts";
import type { Team } from "./teams.ts";
import { type Node, passTick, setTimers } from "./timers.ts";
import { type Surroundings, Watch } from "./watch.ts";

/** The choices that select an initial state. */
export interface Beginning {
  /** The index of the configuration. */
  readonly team: number;
  /** Chooses among the initial states that the model gives. */
  readonly states: number;
  /** By position: the `draw` of its start step. */
  readonly draws: readonly number[];
}

type Send = Extract<Effect, { readonly type: "send" }>;

const crashStep: StepView = Object.freeze({ event: null, effects: [] });

const noFaults = Object.fromEntries(budgetNames.map((name) => [name, 0])) as Record<BudgetName, number>;

function hasEqual(packets: readonly Packet[], { from, to, key }: Packet, except: Packet | null): boolean {
  return packets.some((other) => other.key === key && other.from === from && other.to === to && other !== except);
}

export class Run implements Surroundings {
  readonly setting: Setting;
  readonly scenario: Scenario;
  readonly beginning: Beginning;
  readonly team: Team;
  readonly nodes: readonly Node[];
  readonly watch: Watch;
  readonly moves: Move[] = [];
  readonly used: Record<BudgetName, number> = { ...noFaults };
  cut: Pick<Cut, "sides" | "failing"> | null = null;
  inFlight = 0;
  /** How many messages the last step has returned. */
  sends = 0;
  /** Set if a function of the model has thrown, in the last move or at the start. The run is over then. */
  error: { readonly thrown: unknown } | null = null;
  /** The message that the last step has taken from its inbox. */
  #consumed: Packet | null = null;
  /** How many messages have got in flight, now and before the last step. */
  #sent = 0;
  #sentBefore = 0;
  #mostMoves: number;
  readonly #mostInFlight: number;
  /** By position: the last timeout that has led beyond a bound. A driver tries it again and again while it is due. */
  readonly #refused: { readonly state: unknown; readonly timer: string }[] = [];

  constructor(setting: Setting, beginning: Beginning) {
    const { scenario, model, claims } = setting;
    this.setting = setting;
    this.scenario = scenario;
    this.beginning = beginning;
    this.team = setting.teams.at(beginning.team);
    this.nodes = this.team.members.map(({ cluster, timerNames, durations }) => {
      return { cluster, timerNames, durations, timers: durations.map(() => -1), inbox: [], disk: null };
    });
    const network = { links: scenario.links, failingLinks: hasFailingLinks(scenario), store: model.store };
    this.watch = new Watch(claims, this, network);
    this.#mostMoves = scenario.bounds["depth"] ?? Number.POSITIVE_INFINITY;
    this.#mostInFlight = scenario.bounds["inflight"] ?? Number.POSITIVE_INFINITY;
    try {
      this.#begin();
    } catch (thrown) {
      this.error = { thrown };
    }
  }

  get isCut(): boolean {
    return this.cut !== null;
  }

  isUp(position: number): boolean {
    return this.watch.views[position]!.status === "up";
  }

  /** Whether a budget has a unit left. */
  has(budget: BudgetName): boolean {
    return this.used[budget] < budgetIn(this.scenario, budget);
  }

  /** Whether a message can only be dropped now: its receiver is down, or its link is cut. */
  isStopped({ from }: Packet, position: number): boolean {
    const { status } = this.watch.views[position]!;
    return status === "down" || (this.cut !== null && isCutOff(this.cut, from, position));
  }

  /** Whether a message may wait on a cut link while time passes. */
  mayWait({ from }: Packet, position: number): boolean {
    return this.cut !== null && this.scenario.cutMessages === "wait" && isCutOff(this.cut, from, position);
  }

  listInbox(position: number, isBeforeStep: boolean): readonly Envelope[] {
    const { processes } = this.team.configuration;
    const { inbox } = this.nodes[position]!;
    const isOld = ({ serial }: Packet): boolean => serial < this.#sentBefore;
    const packets = isBeforeStep ? [this.#consumed ?? [], inbox.filter(isOld)].flat() : inbox;
    return packets
      .toSorted((one, other) => one.from - other.from)
      .map(({ from, message }) => ({ from: processes[from]!, to: processes[position]!, message }));
  }

  listFailedLinks(): readonly Link[] {
    if (this.cut?.failing === undefined) return [];
    const { processes } = this.team.configuration;
    const [first, second] = this.cut.sides.map((side) => side.map((position) => processes[position]!));
    return listCutLinks({ cut: [first!, second!], failing: this.cut.failing });
  }

  /** Takes a move if it is possible. A move in which the model throws counts as taken. */
  take(move: Move): boolean {
    if (this.error !== null || this.moves.length >= this.#mostMoves) return false;
    const budget = budgetOfMove[move.type];
    if (budget !== undefined && !this.has(budget)) return false;
    try {
      if (!this.#apply(move)) return false;
      this.watch.noteState(this.moves.length + 1);
    } catch (thrown) {
      this.error = { thrown };
    }
    this.moves.push(move);
    return true;
  }

  /** Takes a move of another run that has had the same beginning and the same moves so far. */
  repeat(move: Move): boolean {
    const serial = move.packet?.serial;
    if (serial === undefined) return this.take(move);
    const packet = this.nodes[move.position]!.inbox.find((one) => one.serial === serial);
    return packet !== undefined && this.take({ ...move, packet });
  }

  #begin(): void {
    const { beginnings } = this.team;
    const states = beginnings[this.beginning.states % beginnings.length]!;
    for (const [position, { cluster }] of this.nodes.entries())
      this.watch.show(position, cluster, { status: "waiting", state: states[position] });
    if (this.scenario.start === "together") {
      for (const position of this.nodes.keys())
        this.#step({ type: "start", position, draw: this.beginning.draws[position] }, { type: "start" }, 0);
    }
    this.watch.noteState(0);
    const isBeyond = this.watch.views.some(({ state }) => this.setting.isBeyond(state));
    if (isBeyond || this.inFlight > this.#mostInFlight) this.#mostMoves = 0;
  }

  #apply(move: Move): boolean {
    const { type, position, content } = move;
    const status = this.watch.views[position]?.status;
    switch (type) {
      case "deliver":
      case "duplicate": {
        const packet = move.packet!;
        if (status !== "up" || this.isStopped(packet, position) || !this.#isNext(packet, position)) return false;
        const from = this.nodes[packet.from]!.cluster.self;
        return this.#step(move, { type: "receive", from, message: packet.message });
      }
      case "timeout": {
        const { timers, timerNames } = this.nodes[position]!;
        const timer = content as string;
        const isDue = timers[timerNames.indexOf(timer)] === 0;
        return isDue && !this.#wasRefused(position, timer) && this.#step(move, { type, timer });
      }
      case "start":
        return status === "waiting" && this.#step(move, { type });
      case "request":
        return status === "up" && this.#step(move, { type, request: content });
      case "restart":
      case "amnesia":
        return status === "down" && this.#step(move, { type: "start" });
      case "loss":
      case "drop":
        return this.#lose(move);
      case "crash":
      case "lostWrite":
        return status === "up" && this.#crashBetweenSteps(move);
      case "cut":
      case "heal":
        if (this.isCut === (type === "cut")) return false;
        this.cut = type === "cut" ? (content as Cut) : null;
        return this.#spend(move);
      default:
        return passTick(this, type, position) && this.#spend(move);
    }
  }

  #wasRefused(position: number, timer: string): boolean {
    const refused = this.#refused[position];
    return refused?.timer === timer && refused.state === this.watch.views[position]!.state;
  }

  #spend({ type }: Move): true {
    const budget = budgetOfMove[type];
    if (budget !== undefined) this.used[budget]++;
    return true;
  }

  /** Whether a message is in flight, and the network lets it arrive next. */
  #isNext(packet: Packet, position: number): boolean {
    const { inbox } = this.nodes[position]!;
    if (this.scenario.network !== "fifo") return inbox.includes(packet);
    return inbox.find(({ from }) => from === packet.from) === packet;
  }

  #remove(packet: Packet, position: number): void {
    const { inbox } = this.nodes[position]!;
    inbox.splice(inbox.indexOf(packet), 1);
    this.inFlight--;
  }

  #lose(move: Move): boolean {
    const { type, position } = move;
    const packet = move.packet!;
    const isFree = this.isStopped(packet, position) && this.scenario.network !== "duplicating";
    const isWaiting = this.watch.views[position]!.status === "waiting";
    const isPossible = type === "loss" || (isFree && !isWaiting);
    if (!isPossible || !this.#isNext(packet, position)) return false;
    this.#remove(packet, position);
    return this.#spend(move);
  }

  /** Calls the reducer, and carries out what it returns, unless that leads beyond a bound. */
  #step(move: Move, event: Event, moves: number = this.moves.length + 1): boolean {
    const { type, position, torn } = move;
    const { protocol } = this.setting.model;
    const node = this.nodes[position]!;
    const view = this.watch.views[position]!;
    const isReturn = view.status === "down";
    const before = isReturn
      ? protocol.init(node.cluster, ...(type === "restart" ? [node.disk!.value] : []))
      : view.state;
    const [state, ...returned] = protocol.step(node.cluster, before, event);
    const sent = returned.filter((effect) => effect.type === "send");
    const sends = sent.length;
    if (torn !== undefined && !(torn < sends && this.#mayCrash(position) && this.has("tornSteps"))) return false;
    const consumed = type === "deliver" && this.scenario.network !== "duplicating" ? move.packet! : null;
    const packets = this.#address(torn === undefined ? sent : sent.slice(0, torn), position, consumed);
    const inFlight = this.inFlight - Number(consumed !== null) + packets.length;
    const isBeyond = state !== before && this.setting.isBeyond(state);
    if (isBeyond && event.type === "timeout") this.#refused[position] = { state: before, timer: event.timer };
    if ((isBeyond || inFlight > this.#mostInFlight) && moves > 0) return false;

    this.sends = sends;
    this.#spend(move);
    this.#noteStep(consumed);
    for (const packet of packets) this.nodes[packet.to]!.inbox.push(packet);
    this.inFlight += packets.length;
    this.#sent += packets.length;
    if (consumed !== null) this.#remove(consumed, position);
    if (type === "timeout") node.timers[node.timerNames.indexOf(move.content as string)] = -1;
    if (isReturn) this.#forgetDisks(position);
    if (torn !== undefined) {
      this.used.tornSteps++;
      this.used.crashes++;
      this.#crash(position, protocol.durable(state), { event, effects: sent.slice(0, torn) });
      return true;
    }
    setTimers(node, returned, move.draw ?? 0, this.scenario.timing === "timely");
    if (this.scenario.lostWrites > 0 && state !== before) this.#noteWrite(node, before, state);
    const isSame = state === view.state && view.status === "up";
    const looks = isSame
      ? null
      : ({ status: "up", state, leadership: protocol.leadership(node.cluster, state) } as const);
    this.watch.noteStep(position, looks, { event, effects: returned }, moves);
    return true;
  }

  /** The messages of a step that get in flight. The others have no link, or the network holds an equal one. */
  #address(sent: readonly Send[], from: number, consumed: Packet | null): readonly Packet[] {
    const { network } = this.scenario;
    const keepsOne = network === "set" || network === "duplicating";
    const packets: Packet[] = [];
    for (const { to: receiver, message } of sent) {
      const to = this.team.configuration.processes.indexOf(receiver);
      if (to < 0 || message === undefined) throw new RangeError("the effect is invalid");
      if (!this.setting.reach.has(this.beginning.team, from, to)) continue;
      const key = keepsOne ? canonical(message) : undefined;
      const packet = { from, to, message, key, serial: this.#sent + packets.length, pace: undefined };
      const isHeld = keepsOne && (hasEqual(this.nodes[to]!.inbox, packet, consumed) || hasEqual(packets, packet, null));
      if (!isHeld) packets.push(packet);
    }
    return packets;
  }

  #noteStep(consumed: Packet | null): void {
    this.#sentBefore = this.#sent;
    this.#consumed = consumed;
  }

  #noteWrite(node: Node, before: unknown, after: unknown): void {
    const { protocol } = this.setting.model;
    const value = protocol.durable(before);
    if (!isSameValue(value, protocol.durable(after))) node.disk = { value };
  }

  #mayCrash(position: number): boolean {
    return this.has("crashes") && (this.setting.crashing?.[this.beginning.team]?.[position] ?? true);
  }

  get #mayReturn(): boolean {
    return this.has("restarts") || this.has("amnesia");
  }

  #crashBetweenSteps({ type, position }: Move): boolean {
    const node = this.nodes[position]!;
    const isLosing = type === "lostWrite";
    if (!this.#mayCrash(position) || (isLosing && (node.disk === null || !this.#mayReturn))) return false;
    this.used.crashes++;
    if (isLosing) this.used.lostWrites++;
    this.#noteStep(null);
    const { state } = this.watch.views[position]!;
    this.#crash(position, isLosing ? node.disk!.value : this.setting.model.protocol.durable(state), crashStep);
    return true;
  }

  #crash(position: number, durable: unknown, step: StepView): void {
    const node = this.nodes[position]!;
    node.timers.fill(-1);
    node.disk = { value: durable };
    const kept = this.#mayReturn && { durable, state: this.setting.model.protocol.init(node.cluster, durable) };
    this.watch.noteStep(position, { status: "down", ...kept }, step, this.moves.length + 1);
  }

  /** A process has returned. If no other one can, claims no longer see the disks of those that are down. */
  #forgetDisks(returned: number): void {
    this.nodes[returned]!.disk = null;
    if (this.#mayReturn) return;
    for (const [position, { status, cluster }] of this.watch.views.entries())
      if (status === "down" && position !== returned) this.watch.show(position, cluster, { status });
  }
}
