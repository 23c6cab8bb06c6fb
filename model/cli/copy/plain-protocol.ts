/** Turns the source of a built-in algorithm into that of a protocol as a user would write it. */

/** The call that guards the input of a released reducer, up to its last line. */
const definition = /: ProtocolWithDefaults<(\w+)> = defineAlgorithm<\w+>\(\{\n([\s\S]*?)^\}\);$/m;

/** The input of that call, and the needs that were established only for the unchanged reducer. */
const builtInFields = /^ {2}(usesList|defaults|notFilled|hostRequirements): .*,\n/gm;

/**
 * Replaces the call of `defineAlgorithm` by a plain object. A text without such a call stays as it is.
 *
 * @param name - the new name of the protocol
 */
export function unwrapProtocol(text: string, name: string): string {
  const unwrapped = text.replace(definition, (_, vocabulary: string, fields: string) => {
    const kept = fields.replaceAll(builtInFields, "").replace(/(?<=^ {2}name: )".*"/m, () => JSON.stringify(name));
    return `: Protocol<${vocabulary}> = {\n${kept}};`;
  });
  return unwrapped.replace(/\bProtocolWithDefaults\b/, "Protocol");
}

/**
 * Comments out the field `epochs` of a model. The checker tests that declaration only with some shifts, so a copy that
 * goes wrong in term 1234 would hold “in all epochs”. Symmetry can stay, since it is tested with every renaming.
 */
export function disableEpochs(model: string): string {
  const lines = [
    "Uncomment the next line to check all epochs without a bound. Do so only if your reducer still just compares,",
    "copies and increments them. Otherwise the checker can miss a violation.",
    "$2",
  ];
  return model.replace(/^( +)(.*\bepochs: .*,)$/m, lines.map((line) => `$1// ${line}`).join("\n"));
}
