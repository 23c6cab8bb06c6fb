/** The section of the manual on the names that commands accept. */
import { writeTable } from "../../model/output/pages/markdown.ts";
import { type Aliases, algorithmAliases, claimAliases, crisisAliases } from "../../model/output/text/aliases.ts";
import { plainName } from "../../model/output/text/words.ts";

function writeAliases(what: string, aliases: Aliases): string {
  const rows = Object.entries(aliases).map(([name, others]) => [`\`${plainName(name)}\``, others.join("; ")]);
  return writeTable([what, "aliases"], rows);
}

/** Markdown, with its heading. */
export const aliasSection: string = `## Names and aliases

You can type the name of an algorithm, a crisis or a claim in any case, with spaces or hyphens. You can also use the title of an algorithm, or an alias from the tables below. These commands are the same:

\`\`\`text
npx interregnum check raft --crisis crash-and-return --claim one-leader-per-epoch
npx interregnum check Raft --crisis crash-recovery --claim "Election Safety"
\`\`\`

JSON, files and suggested commands always have the official name.

Some built-in claims have a *title*, because their name is misleading or hard to read. Reports, pages and the explorer show the title, such as “followers have a real leader”. JUnit, traces, expected tables and the functions of the package use the name, “the followed lead”. In JSON, \`claim\` is the name, and the verdicts of \`check\` also have \`title\`. \`--claim\` takes both, and \`interregnum claims bully\` lists both. Your own claims are shown by their names, which take precedence over our titles and aliases.

${writeAliases("algorithm", algorithmAliases)}

${writeAliases("crisis", crisisAliases)}

${writeAliases("claim", claimAliases)}`;
