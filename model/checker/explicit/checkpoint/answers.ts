/**
 * The calls of the protocol and their answers. A checkpoint is valid only for a protocol that still
 * gives the same answers, so that every call is repeated when the checkpoint is read.
 */
import type { Event } from "../../../../spec/event.ts";
import type { Vocabulary } from "../../../../spec/vocabulary.ts";
import { ProgramError } from "../../semantics/foreign.ts";
import type { NumberedEvent, ProtocolCache, StepResult } from "../../semantics/protocol-cache.ts";
import { canonical, frozen } from "../../util/canonical-json.ts";
import { InputError, said, shown } from "../../util/errors.ts";
import type { Decoder, Encoder } from "./codec.ts";
import { damaged } from "./frames.ts";
import { within, writeEach } from "./tables.ts";

/** The types of events, in the order of their numbers in the format. */
const kinds: readonly NumberedEvent["type"][] = ["start", "receive", "timeout", "request"];

/** Writes the calls with their answers, in the order in which they were made. */
export function* writeAnswers<V extends Vocabulary>(
  out: Encoder,
  { callLog }: ProtocolCache<V>,
): Generator<Uint8Array, void> {
  const { boots, durables, leaderships, steps } = callLog;
  yield* writeEach(out, boots.length, (i) => {
    const [configuration, position, durable, local] = boots[i]!;
    // The durable value is -1 if a process boots with nothing.
    out.numbers([configuration, position, durable + 1, local]);
  });
  yield* writeEach(out, durables.length, (i) => out.numbers(durables[i]!));
  yield* writeEach(out, leaderships.length, (i) => {
    const [configuration, position, local, leadership] = leaderships[i]!;
    out.numbers([configuration, position, local]);
    out.text(canonical(leadership));
  });
  yield* writeEach(out, steps.length, (i) => {
    const [configuration, position, local, event, result] = steps[i]!;
    out.numbers([configuration, position, local]);
    writeEvent(out, event);
    out.number(result.local);
    out.text(canonical(result.effects));
  });
}

/**
 * Repeats every call and compares the answers.
 *
 * @throws InputError with the code `checkpoint-protocol` if an answer has changed
 */
export function checkAnswers<V extends Vocabulary>(from: Decoder, protocol: ProtocolCache<V>, name: string): void {
  const inState = (local: number): string =>
    `in the state ${shown(protocol.locals.value(within(local, protocol.locals)))}`;
  each(from, () => {
    const [configuration, position, durable, local] = known(from.numbers(), protocol);
    if (durable! > 0) within(durable! - 1, protocol.durables);
    compare(name, {
      what: "init",
      process: protocol.process(configuration!, position!),
      circumstances: durable === 0 ? "with nothing" : `with ${shown(protocol.durables.value(durable! - 1))}`,
      recorded: protocol.locals.value(within(local!, protocol.locals)),
      call: () => protocol.locals.value(protocol.boot(configuration!, position!, durable! - 1)),
    });
  });
  // These come after the steps: another program knows a state only when a step has led there.
  const ofStates: RecordedCall[] = [];
  each(from, () => {
    const [configuration, position, local, durable] = known(from.numbers(), protocol);
    ofStates.push({
      what: "durable",
      process: protocol.process(configuration!, position!),
      circumstances: inState(local!),
      recorded: protocol.durables.value(within(durable!, protocol.durables)),
      call: () => protocol.durables.value(protocol.durableOf(configuration!, position!, local!)),
    });
  });
  each(from, () => {
    const [configuration, position, local] = known(from.numbers(), protocol);
    ofStates.push({
      what: "leadership",
      process: protocol.process(configuration!, position!),
      circumstances: inState(local!),
      recorded: JSON.parse(from.text()),
      call: () => protocol.leadershipOf(configuration!, position!, local!),
    });
  });
  each(from, () => {
    const [configuration, position, local] = known(from.numbers(), protocol);
    const numbered = readEvent(from, protocol);
    const after = within(from.number(), protocol.locals);
    const event: Event<V> = protocol.eventOf(configuration!, numbered);
    compare(name, {
      what: "step",
      process: protocol.process(configuration!, position!),
      circumstances: `${inState(local!)}, at ${shown(event)}`,
      recorded: [protocol.locals.value(after), ...(JSON.parse(from.text()) as readonly unknown[])],
      call: () => stepAnswer(protocol, protocol.step(configuration!, position!, local!, numbered)),
    });
  });
  for (const call of ofStates) compare(name, call);
}

function stepAnswer<V extends Vocabulary>(
  protocol: ProtocolCache<V>,
  { local, effects }: StepResult,
): readonly unknown[] {
  return [protocol.locals.value(local), ...effects];
}

/** A call of the protocol that is in the checkpoint. */
interface RecordedCall {
  readonly what: string;
  readonly process: number;
  readonly circumstances: string;
  /** The answer that is in the checkpoint. */
  readonly recorded: unknown;
  call(): unknown;
}

function compare(name: string, { what, process, circumstances, recorded, call }: RecordedCall): void {
  let now: string;
  try {
    const answer = call();
    if (canonical(answer) === canonical(recorded)) return;
    now = `returns ${shown(answer)}`;
  } catch (error) {
    if (error instanceof ProgramError) throw error;
    now = `throws ${said(error)}`;
  }
  throw new InputError(
    "checkpoint-protocol",
    `the checkpoint was written with another version of ${name}: ${what} of process ${process}, ${circumstances}\n  then  returned ${shown(recorded)}\n  now   ${now}\n  Start without the checkpoint, or use the version of ${name} that wrote it.`,
  );
}

function each(from: Decoder, read: () => void): void {
  for (let left = from.number(); left > 0; left--) read();
}

/** Returns the numbers if the first two are a configuration and a position that exist. */
function known<V extends Vocabulary>(numbers: readonly number[], protocol: ProtocolCache<V>): readonly number[] {
  const [configuration = 0, position = 0] = numbers;
  const processes = protocol.configurations[configuration]?.processes ?? [];
  if (numbers.length < 3 || position >= processes.length) throw damaged("it names a process that does not exist");
  return numbers;
}

function writeEvent(out: Encoder, event: NumberedEvent): void {
  out.number(kinds.indexOf(event.type));
  if (event.type === "receive") out.number(event.envelope);
  else if (event.type === "timeout") out.number(event.timer);
  else if (event.type === "request") out.text(canonical(event.request));
}

function readEvent<V extends Vocabulary>(from: Decoder, protocol: ProtocolCache<V>): NumberedEvent {
  const type = kinds[from.number()];
  switch (type) {
    case "start":
      return { type };
    case "receive":
      return { type, envelope: within(from.number(), protocol.envelopes) };
    case "timeout":
      return { type, timer: within(from.number(), protocol.timerNames) };
    case "request":
      return { type, request: frozen(from.text()) };
    default:
      throw damaged("it has an event of an unknown type");
  }
}
