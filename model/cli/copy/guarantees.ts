/** Rewrites what was established only for the unchanged reducer, so that the reader of a copy can see and change it. */
import { listWithTraits } from "../../../impl/algorithms/requirements.ts";
import type { HostRequirements } from "../../../spec/host-requirements.ts";
import { registry } from "../../catalogue/registry.ts";
import { type Node, parseFile } from "../../output/pages/syntax.ts";
import { parseModule, readOwnFile } from "./source-module.ts";

/** The call that defines a built-in protocol, up to its last line. */
const definition = /= defineAlgorithm<\w+>\(\{\n[\s\S]*?^\}\);$/m;

/**
 * Gives a protocol another name, since logs, files and hosts know our algorithms by name, and writes out its
 * `hostRequirements`. A protocol that is only a part of the algorithm, as the synod is of Paxos, needs none.
 * A text without a protocol stays as it is.
 */
export function detachProtocol(text: string, algorithm: string, name: string): string {
  return text.replace(definition, (call) => {
    const isPart = !call.includes(`name: "${algorithm}",`);
    return call
      .replace(/^ {2}hostRequirements: requirements\.(\w+),\n/m, (_, exported: string) =>
        isPart ? "" : writeRequirements(algorithm, exported),
      )
      .replace(/(?<=^ {2}name: )".*"/m, () => JSON.stringify(name));
  });
}

/**
 * The field `hostRequirements` with its comment. It has no `of`, so that it still counts if the user renames the copy.
 *
 * @param exported - the name of its function in `requirements.ts`
 */
function writeRequirements(algorithm: string, exported: string): string {
  const isSpecial = listWithTraits().includes(algorithm);
  const like = isSpecial ? `like: "${algorithm}", ` : "";
  const file = "impl/algorithms/requirements.ts";
  const { code } = parseModule(file, readOwnFile(file)).declarations.find(({ name }) => name === exported)!;
  const { parameters, body } = readFunction(file, code);
  // A function without parameters has one result. Its body may share lists with others, so the result is written out.
  const field =
    parameters.length === 0
      ? `hostRequirements: () => ({ ${like}${writeLists(algorithm)} })`
      : `hostRequirements(${parameters.join(", ")}) ${body.replaceAll(`of: "${algorithm}", `, like)}`;
  const lines = [
    "// Hosts keep these needs, and the checker does not read them. Add one if your change relies on time or on order.",
    ...(isSpecial ? [`// With \`like\`, hosts also follow their special rules for ${algorithm}.`] : []),
    ...`${field},`.split("\n"),
  ];
  return lines.map((line) => `  ${line}\n`).join("");
}

/** The text of a declared function. Its parameters lose their types: the copy does not import these, and needs none. */
function readFunction(file: string, code: string): { readonly parameters: readonly string[]; readonly body: string } {
  const [declaration] = parseFile(file, code)!.program.body as readonly Node[];
  const { params, body } = declaration!.declarations?.[0]?.init ?? declaration!;
  const parameters = params!.map(
    ({ name, start, end, typeAnnotation }) => name ?? code.slice(start, typeAnnotation?.start ?? end),
  );
  const { start, end } = body as Node;
  return { parameters, body: code.slice(start, end) };
}

function writeLists(algorithm: string): string {
  const cluster = { self: 1, processes: [1, 2, 3], parameters: null };
  const { needs, lacks }: HostRequirements = registry[algorithm]!.model.protocol.hostRequirements!(cluster);
  const write = (words: readonly string[]): string => `[${words.map((word) => `"${word}"`).join(", ")}]`;
  return `needs: ${write(needs)}, lacks: ${write(lacks)}`;
}

/**
 * Turns the field `epochs` of a model into `hostEpochs`, which only hosts read. The checker tests a declaration only
 * with some shifts, so a copy that goes wrong in term 1234 would hold “in all epochs”. Symmetry can stay, since it is
 * tested with every renaming.
 */
export function leaveEpochsToHosts(model: string): string {
  const lines = [
    "// Hosts raise the stored epochs with this, so that epochs begin with the clock. The checker does not read it.",
    "$2hostEpochs$3",
    "// The commands find the epochs by themselves. Uncomment the next line only for --relative-epochs, and only if",
    "// your reducer still just compares, copies and increments them. Otherwise the checker can miss a violation.",
    "// $2epochs$3",
  ];
  return model.replace(/^( +)(.*)\bepochs(: .*,)$/m, lines.map((line) => `$1${line}`).join("\n"));
}
