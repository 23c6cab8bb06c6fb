/** Removes from the source of a built-in algorithm what was established only for the unchanged reducer. */

/** The call that defines a built-in protocol, up to its last line. */
const definition = /= defineAlgorithm<\w+>\(\{\n[\s\S]*?^\}\);$/m;

/**
 * Gives a protocol another name, and removes its `hostRequirements`. Hosts recognise our algorithms by these two.
 * It keeps its defaults, but not the checks of its input: those would refuse a changed `durable`.
 * A text without a protocol stays as it is.
 */
export function detachProtocol(text: string, name: string): string {
  const renamed = text.replace(definition, (call) => {
    const kept = call.replaceAll(/^ {2}(hostRequirements|usesList): .*,\n/gm, "");
    return kept.replace(/(?<=^ {2}name: )".*"/m, () => JSON.stringify(name));
  });
  return renamed
    .replace('{ defineAlgorithm } from "../define.ts"', '{ withDefaults } from "../defaults.ts"')
    .replace("= defineAlgorithm<", "= withDefaults<");
}

/**
 * Comments out the field `epochs` of a model. The checker tests that declaration only with some shifts, so a copy that
 * goes wrong in term 1234 would hold “in all epochs”. Symmetry can stay, since it is tested with every renaming.
 */
export function disableEpochs(model: string): string {
  const lines = [
    "The commands find the epochs by themselves. Uncomment the next line only for --relative-epochs, and only if",
    "your reducer still just compares, copies and increments them. Otherwise the checker can miss a violation.",
    "$2",
  ];
  return model.replace(/^( +)(.*\bepochs: .*,)$/m, lines.map((line) => `$1// ${line}`).join("\n"));
}
