/**
 * The programs of the pages on stores as they were released, from the history of the repository. Each has a function
 * `save`, which refuses a lower epoch than that of the last write. The page on etcd is missing here, since it was right.
 */
import { execFileSync } from "node:child_process";
import { releases } from "../../../../../.ci/releases/table.ts";
import { type Snippet, snippetsOfText } from "../../../../../docs/test/snippets.ts";
import { clientsFolder } from "../servers/kind.ts";

const release = releases["0.2.0"];

/** The pages did not show how to read the total. */
const reads: Readonly<Record<string, string>> = {
  postgres: '(await pool.query("select total from totals")).rows[0].total',
  mysql: '(await pool.query("select total from totals"))[0][0].total',
  sqlite: 'database.prepare("select total from totals").get().total',
  redis: 'await client.hget("totals", "total")',
  mongodb: "(await totals.findOne({ _id: insertedId })).total",
  s3: "JSON.parse(await (await client.getObject(place)).Body.transformToString()).total ?? 0",
  "azure-blob": "await blob.downloadToBuffer()",
  gcs: "(await file.download())[0]",
  kubernetes: '(await core.readNamespacedConfigMap({ namespace, name: "total" })).data.total ?? 0',
  zookeeper: 'await new Promise((done) => client.getData("/total", (_, data) => done(JSON.parse(data).total ?? 0)))',
};

export const releasedPages: readonly string[] = Object.keys(reads);

/** The program of a page, with a leader that reads the total and gives `save` the next one. */
export function readReleasedRecipe(page: string): Snippet {
  const file = `docs/elect/store/${page}.md`;
  const text = execFileSync("git", ["show", `${release}:${file}`], { cwd: clientsFolder, encoding: "utf8" });
  const [{ code }] = snippetsOfText(file, text) as [Snippet];
  const save = {
    postgres: "(await save(total + 1, epoch)).rowCount",
    sqlite: "save.run(total + 1, epoch, epoch).changes",
  }[page];
  const leader = `await elector.lead(async ({ epoch }) => {
  const total = Number(${reads[page]});
  if (!(${save ?? "await save(total + 1, epoch)"})) throw new Error("fenced");
});
Number(${reads[page]}); // 1
`;
  const program = code
    .replace(/^const epoch = .*\n/m, "")
    .replace(/^.*save\S*\(10, epoch.*\n.*\n/m, () => leader)
    // Today's programs have left their data under these names.
    .replaceAll(/\btotals\b|(?<=(?:name: |Key: |file\(|Client\()"|"\/)total/g, "released$&");
  return { where: `released ${file}`, code: program };
}
