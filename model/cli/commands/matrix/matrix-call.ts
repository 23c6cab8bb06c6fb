import { usualStatesOfACell } from "../../../checker/decide/index.ts";
import { calmScenario } from "../../../checker/index.ts";
import { quoted } from "../../../output/text/shell.ts";
import { everyCrisisOptions } from "../../options/every-crisis.ts";
import type { Given } from "../../options/options.ts";

/** The protocol as it was typed, and the options that can change an answer. */
export interface MatrixCall {
  readonly subject: string;
  readonly options: readonly (readonly [name: string, value?: string])[];
}

interface GivenQuestion extends Given<typeof everyCrisisOptions> {
  readonly "max-states": number | undefined;
  readonly safe: boolean;
}

const defaults: Partial<GivenQuestion> = { nodes: calmScenario.nodes, "max-states": usualStatesOfACell };

/** The options are sorted and have no defaults, so that the same question gives the same list. */
export function readCall(subject: string, given: GivenQuestion): MatrixCall {
  const names = [...Object.keys(everyCrisisOptions), "max-states", "safe"].sort() as (keyof GivenQuestion)[];
  const options = names.flatMap((name): MatrixCall["options"] => {
    const value = given[name];
    if (value === undefined || value === false || value === defaults[name]) return [];
    if (value === true) return [[name]];
    if (typeof value !== "object") return [[name, String(value)]];
    const texts: readonly string[] = Array.isArray(value) ? value : Object.entries(value).map((pair) => pair.join("="));
    return texts.toSorted().map((text) => [name, text]);
  });
  return { subject, options };
}

/** The options as they are typed in a shell. */
export function writeOptions({ options }: MatrixCall): string {
  return options.map(([name, value]) => (value === undefined ? `--${name}` : `--${name} ${quoted(value)}`)).join(" ");
}

/** The same call with further words. */
export function writeCommand(call: MatrixCall, ...words: readonly string[]): string {
  return ["npx interregnum matrix", quoted(call.subject), writeOptions(call), ...words.map(quoted)]
    .filter(Boolean)
    .join(" ");
}

/** A name for the expected table of a protocol: `election.matrix.json` for `./election.ts`. */
export function nameExpectedTable(subject: string): string {
  return `${subject.replace(/^\.\//, "").replace(/\.\w+$/, "")}.matrix.json`;
}
