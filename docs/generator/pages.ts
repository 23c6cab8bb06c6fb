/** The generated pages that are committed: the invariants, the museum and the commands. */
import { existsSync, readdirSync, statSync } from "node:fs";
import { writePage } from "../../model/output/pages/page.ts";
import type { Subject } from "../../model/output/pages/subject.ts";
import { writeCommandPages } from "./commands.ts";
import { type Counterexamples, openCounterexamples } from "./invariants/counterexamples.ts";
import { gatherFencing } from "./invariants/fencing.ts";
import { drawMajorities } from "./invariants/majorities.ts";
import { writeMuseum } from "./invariants/museum.ts";
import { writeOverview } from "./invariants/overview.ts";
import { gatherSubject } from "./invariants/subjects.ts";
import { writeChanges } from "./invariants/teaching.ts";
import { gatherVoters } from "./invariants/voters.ts";
import { rowsInOrder } from "./order.ts";

/** The folder `docs`. */
export const docs: URL = new URL("../", import.meta.url);

/** The folders in which every file is generated, except for those in `writtenByHand`. */
const folders = ["invariants", "reference/commands"];
const writtenByHand = "invariants/hosts/";

/** What the page of an algorithm says, or the page `fencing` or `voters`. */
export async function gatherPage(
  page: string,
  counterexamples: Counterexamples = openCounterexamples(page),
): Promise<Subject> {
  if (page === "fencing") return gatherFencing(counterexamples);
  if (page === "voters") return gatherVoters(counterexamples);
  const row = rowsInOrder.find(({ id }) => id === page);
  if (row === undefined) throw new Error(`There is no page “${page}”. Name an algorithm, fencing, voters or options.`);
  return gatherSubject(row, counterexamples);
}

/** The pages, their pictures and the changes that they play, by their paths in `docs`. */
export async function makePages(
  gather: (page: string) => Promise<Subject> = gatherPage,
): Promise<ReadonlyMap<string, string>> {
  const all: Subject[] = [];
  for (const { id, algorithm } of rowsInOrder) if (id === algorithm) all.push(await gather(id));
  const subjects = [...all, await gather("fencing"), await gather("voters")];
  const invariants = new Map([
    ["README.md", writeOverview(all)],
    ["majorities.svg", drawMajorities()],
    ["museum.md", writeMuseum()],
    ...subjects.flatMap((subject) => [...writePage(subject)]),
  ]);
  return new Map([
    ["../model/museum/changes.jsonl", writeChanges(subjects)],
    ...[...invariants].map(([file, text]) => [`invariants/${file}`, text] as const),
    ...[...(await writeCommandPages())].map(([file, text]) => [`reference/commands/${file}`, text] as const),
  ]);
}

/** The files that are in the folders of generated pages now. */
export function listGenerated(): readonly string[] {
  return folders
    .filter((folder) => existsSync(new URL(folder, docs)))
    .flatMap((folder) =>
      readdirSync(new URL(folder, docs), { recursive: true }).map((file) => `${folder}/${file}`.replaceAll("\\", "/")),
    )
    .filter((file) => !file.startsWith(writtenByHand) && statSync(new URL(file, docs)).isFile());
}
