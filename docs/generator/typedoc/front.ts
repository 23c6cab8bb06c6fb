/** The front page of the site: the README, with a running election and a program after its first paragraph. */
import { withFirstScreenAsTable } from "./first-screen.ts";

/** The program, with the elector that the README recommends first. `docs/test/front.test.ts` compiles and runs it. */
export const frontProgram = `import { createStoreElector, postgres } from "interregnum/hosts/store";
import pg from "pg";
const store = postgres(new pg.Pool(), { table: "public.interregnum_elections" });
const elector = await createStoreElector({ store, name: "export", leaseMs: 10_000 });
// The leader runs this function. Do your work here, until reign.signal aborts.
await elector.lead(async (reign) => console.log("leading in epoch", reign.epoch));
`;

/** Where the front page leads to: an address or the file of a page, with a line about it. Six fill rows of 1, 2 or 3. */
const ways = [
  ["guides/keep-a-leader.md", "Keep a leader", "Paste a program, and watch a failover."],
  ["guides/learn-leader-election.md", "Learn leader election", "Watch and break the ring, Bully and Raft."],
  ["concepts/which-algorithm.md", "Which algorithm?", "Raft, Paxos or a lease: choose one for your system."],
  ["invariants/README.md", "Invariants", "Safety and liveness of each algorithm, with counterexamples."],
  ["modules.html", "API", "Each entry point, with an example or a guide."],
  ["concepts/glossary.md", "Glossary", "Split brain, fencing token, quorum: what the words mean."],
] as const;

/** What a reader of the site does not need: a picture of the explorer, and how to build the site. */
const onlyForClones = [/<p><img [^>]*watch\.png[^>]*><\/p>/, /<p>(?:(?!<\/p>).)*<code>npm run docs<\/code>.*?<\/p>/s];

/**
 * @param readme - the README as HTML
 * @param program - {@link frontProgram} as HTML
 * @param locate - gives the address of a page in `docs`
 */
export function makeFrontPage(readme: string, program: string, locate: (file: string) => string): string {
  const cards = ways.map(([to, title, text]) => {
    return `<a href="${to.endsWith(".md") ? locate(to) : to}"><strong>${title}</strong> ${text}</a>`;
  });
  const hero = `<figure class="election hero">
<iframe src="explore/index.html#front" title="A running election among four processes that share a database"></iframe>
${program}
<figcaption>Four processes (nodes) compete for a lease in a database, as copies of this program do.
Click a process or a link to make it fail. The <code>epoch</code> is the fencing token with which you
<a href="${locate("guides/keep-a-leader.md")}">protect your data from split brain</a>.</figcaption>
</figure>`;
  const nav = `<nav class="ways" aria-label="Ways into the manual">${cards.join("")}</nav>`;
  const forSite = onlyForClones.reduce((html, part) => html.replace(part, ""), readme);
  const text = withFirstScreenAsTable(forSite, locate);
  // The sentence before the picture no longer leads up to it.
  return text
    .replace(/(exploring\.html">[^<]*<\/a>):<\/p>/, "$1.</p>")
    .replace("</p>", () => `</p>${hero}`)
    .replace("<h2", `${nav}<h2`);
}
