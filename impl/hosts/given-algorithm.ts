/**
 * Checks that a user has given a host the right thing as its algorithm. Some hosts take a *protocol*: the reducer, such
 * as `raft`. Others take a *model*, such as `raftModel`, which has the protocol as a field.
 */

const functions = ["init", "step", "durable", "leadership", "timers"] as const;

/** What is wrong with the option `algorithm`, a line break, and the remedy; `null` if it is a model. */
export function findModelMistake(given: unknown): string | null {
  if (isModel(given)) return null;
  const usual = 'Give a model, such as raftModel from "interregnum/raft/model"';
  if (isProtocol(given)) {
    return `algorithm is a protocol, and not its model\n${usual}. In a file that interregnum new has written, the model is the default export. If you have no model, give { protocol }.`;
  }
  const slip = findSlip("algorithm", given, isModel, usual);
  if (slip !== null) return slip;
  const { protocol } = Object(given);
  if (protocol === undefined) return `algorithm has no protocol\n${usual}.`;
  return findProtocolMistake("algorithm.protocol", protocol);
}

/**
 * What is wrong with a protocol, a line break, and the remedy; `null` if nothing is.
 *
 * @param place - what the message calls the value
 * @param example - the name of a protocol that suits the host, and of its entry
 */
export function findProtocolMistake(place: string, given: unknown, example = "raft"): string | null {
  const missing = findMissingFunction(given);
  if (missing === undefined) return null;
  const usual = `Give a protocol, such as ${example} from "interregnum/${example}"`;
  const slip = findSlip(place, given, isProtocol, usual);
  return slip ?? `${place} has no function ${missing}\n${usual}. If you have a model, give model.protocol.`;
}

/** The mistakes of an import, and a name in place of the algorithm itself. */
function findSlip(place: string, given: unknown, fits: (value: unknown) => boolean, usual: string): string | null {
  if (given === undefined) return `${place} is missing\n${usual}. If you have given one, check the name in its import.`;
  if (typeof given === "string") return `${place} is a text\n${usual}, and not its name.`;
  if (Object(given) !== given) return `${place} is ${String(given)}\n${usual}.`;
  const fields = given as Readonly<Record<string | symbol, unknown>>;
  if (typeof fields["then"] === "function") return `${place} is a promise\nAwait it first.`;
  // Compilers to CommonJS mark a module with `__esModule`.
  if (fields[Symbol.toStringTag] !== "Module" && fields["__esModule"] !== true) return null;
  const exported = Object.keys(fields).find((name) => fits(fields[name]));
  return `${place} is a whole module\n${exported === undefined ? usual : `Give its export ${exported}`}.`;
}

function findMissingFunction(value: unknown): string | undefined {
  return functions.find((name) => typeof Object(value)[name] !== "function");
}

function isProtocol(value: unknown): boolean {
  return findMissingFunction(value) === undefined;
}

function isModel(value: unknown): boolean {
  return isProtocol(Object(value).protocol);
}
