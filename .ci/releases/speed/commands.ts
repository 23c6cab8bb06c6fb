/** Finds the commands of a manual that can be measured. */

export interface Command {
  readonly page: string;
  /** What follows `npx interregnum`. */
  readonly args: string;
  /** The user's file that it reads, as its page shows it. */
  readonly file?: { readonly name: string; readonly code: string };
}

/** These compute a result and end. The others need a server, a browser, the real clock or the files of an earlier command. */
const computing = /^(check |matrix\b|docs |walks |prove\b|costs\b|museum\b|connectivity\b|claims\b|--|$)/;

/**
 * A queue needs a server, a path with a directory needs a clone, and brackets are placeholders. `--resume` needs the
 * checkpoint of an earlier command, which the comparison stops in the release as soon as it has run long enough.
 */
const incomplete = /--queue|--resume|\w\/| [<[(]/;

/** The commands of a page that start a line or fill the first cell of a table's row. */
export function findCommands(page: string, text: string): readonly Command[] {
  const programs = [...text.matchAll(/^```ts.*\n([\s\S]*?)^```/gm)].map(([, code]) => code!);
  const code = programs.find((each) => /^export default\b/m.test(each) && !each.includes("foreign("));
  return [...text.matchAll(/^(?:\| `)?npx interregnum([^`#\n]*)/gm)]
    .map(([, args]) => args!.trim())
    .filter((args) => computing.test(args) && !incomplete.test(args))
    .flatMap((args): readonly Command[] => {
      const name = /\.\/[\w-]+\.ts\b/.exec(args)?.[0];
      if (name === undefined) return [{ page, args }];
      // A file that `new` writes is not the program that the page shows.
      const isCopy = [name, name.slice("./".length)].some((path) => text.includes(`interregnum new ${path}`));
      return code === undefined || isCopy ? [] : [{ page, args, file: { name, code } }];
    });
}
