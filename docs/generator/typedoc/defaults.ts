/** The defaults of a reducer's parameters. They come from the running reducer, so a page cannot have other ones. */
import { writeCode } from "../../../model/output/pages/markdown.ts";
import type { Model } from "../../../spec/model.ts";
import { isEqual } from "../../../spec/values.ts";

type Values = Readonly<Record<string, unknown>> | null | undefined;

/**
 * Markdown: the default of a parameter, and the model's value if that is another one.
 *
 * @param comment - of the parameter. It must name the default if the reducer fills in none
 * @throws Error if neither has a default
 */
export function describeDefault({ protocol, parameters }: Model, name: string, comment: string): string {
  const usual = (protocol.completeParameters?.(null) as Values)?.[name];
  const ofModel = (parameters as Values)?.[name];
  if (usual === undefined && !/\bdefault\b/.test(comment))
    throw new Error(`the parameter ${name} of ${protocol.name} has no default: say in its comment what applies`);
  const write = (value: unknown): string => writeCode(JSON.stringify(value));
  const sentences = usual === undefined ? [] : [`Default: ${write(usual)}.`];
  if (ofModel !== undefined && !isEqual(ofModel, usual))
    sentences.push(
      `The model has ${write(ofModel)}, which applies in \`check\`, and in a host that is given the model.`,
    );
  return sentences.join(" ");
}
