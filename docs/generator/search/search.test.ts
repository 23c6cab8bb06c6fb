import { expect, test } from "vitest";
import { searchIn } from "./ranking.ts";
import type { Section } from "./section.ts";
import { sectionsOf } from "./sections.ts";

/** A page as TypeDoc writes it. */
const page = (content: string): string =>
  `<div class="col-sidebar">pages</div><div class="tsd-page-title"><ul class="tsd-breadcrumb"><li>Above</li></ul></div>${content}<footer>end</footer>`;

const glossary = sectionsOf(
  page(`<h1 id="terms" class="x">Terms<a href="#terms"><svg><use></use></svg></a></h1><p>Words &amp; their meaning.</p>
<h2 id="split-vote" class="x">Split vote</h2><p>Nobody gets a <em>major</em>ity.</p><pre><code>code<button>Copy</button></code></pre>
<dl><dt id="--shard"><code>--shard K/N</code></dt><dd>One of <code>N</code> parts</dd></dl>`),
  "documents/Terms.html",
  ["Concepts", "Terms"],
);
const names = sectionsOf(
  page(
    `<h1>Module raft</h1><p>An election.</p><section class="tsd-panel-group"><h3 id="requestvote">Request<wbr/>Vote</h3><p>Asks for a vote.</p><h3 id="requestvoteterm">term</h3></section>`,
  ),
  "modules/raft.html",
  ["Reference", "API", "raft"],
  ["requestvote"],
);

test("A page is taken apart at its headings and terms, without code, menus and signs", () => {
  expect(glossary.map(({ url, heading, text }) => [url, heading, text])).toEqual([
    ["documents/Terms.html", "Terms", "Words & their meaning."],
    ["documents/Terms.html#split-vote", "Split vote", "Nobody gets a majority."],
    ["documents/Terms.html#--shard", "--shard K/N", "One of N parts"],
  ]);
});

test("A module is one section, and so is each of its exports", () => {
  expect(names).toEqual([
    { url: "modules/raft.html", way: ["Reference", "API", "raft"], heading: "raft", text: "An election." },
    {
      url: "modules/raft.html#requestvote",
      way: ["Reference", "API", "raft", "RequestVote"],
      heading: "RequestVote",
      text: "Asks for a vote.",
    },
  ]);
});

test.each([
  ["split vote", "Split vote"],
  ["split votes", "Split vote"],
  ["splt vote", "Split vote"],
  ["SPLIT", "Split vote"],
  ["--shard", "--shard K/N"],
  ["requestvote", "RequestVote"],
  ["request vote", "RequestVote"],
  // One of the words is nowhere.
  ["majority xylophone", "Split vote"],
])("%s finds %s first", async (query, heading) => {
  const search = await searchIn([...names, ...glossary]);
  expect(search(query, 3)[0]?.heading).toBe(heading);
});

const makeSection = (heading: string, text: string, ...way: readonly string[]): Section => {
  return { url: `${heading}.html`, way: [...way, heading], heading, text };
};

test("Words find a page before a name in the code, and the name finds itself", async () => {
  const type = makeSection("KubernetesLease", "A Lease of Kubernetes.", "Reference", "API");
  const manual = makeSection("Kubernetes", "The record is a Lease.", "Reference", "Stores");
  const search = await searchIn([type, manual]);
  expect(search("kubernetes lease", 3)).toEqual([manual, type]);
  expect(search("KubernetesLease", 3)[0]).toBe(type);
});

test("The field's word finds the section that has our word first, and only once", async () => {
  const meant = makeSection("History variable", "It records the past.", "Concepts");
  const other = makeSection("Variables", "A variable of the environment.", "Concepts");
  expect((await searchIn([other, meant]))("Ghost variables", 3)).toEqual([meant, other]);
});

test("A row or a bold item explains a term, but an option in a table does not", () => {
  const rows = "<tr><td>lost message</td><td>It never arrives.</td></tr><tr>\n<td><code>retries</code></td></tr>";
  const html = page(`<h1 id="a">Faults</h1><table>${rows}</table><ul><li><strong>Pause</strong> (2 ticks)</li></ul>`);
  expect(sectionsOf(html, "faults.html", ["Concepts", "Faults"])[0]!.terms).toEqual(["lost message", "Pause"]);
});

test("A method of a reducer is a section", () => {
  const html = page('<dl><dt id="ring.step"><code>ring.step(event)</code></dt><dd>Handles an event.</dd></dl>');
  expect(sectionsOf(html, "modules/ring.html", ["Reference", "API", "ring"]).at(-1)).toMatchObject({
    url: "modules/ring.html#ring.step",
    heading: "ring.step",
    text: "ring.step(event) Handles an event.",
  });
});

const makePart = (name: string, heading: string, text: string): Section => {
  return { url: `${name}.html#part`, way: ["Invariants", name], heading, text };
};

test("A question that names a page finds the rest of its words there, with or without fillers", async () => {
  const meant = makePart("Ring", "Promises", "After a crash, one leads again.");
  const other = makePart("Tree", "A ring after a crash", "Unlike a ring, a tree survives a crash.");
  const search = await searchIn([other, meant]);
  expect(search("ring crash", 2)).toEqual([meant, other]);
  expect(search("What happens to the ring in a crash?", 2)).toEqual([meant, other]);
});

test("Sections with the heading that is asked for are in the order of the manual, whatever their texts say", async () => {
  const plain = makePart("Ring", "Safety", "Nothing bad happens.");
  const variant = makePart("Double ring", "Safety", "Safety, and more safety.");
  expect((await searchIn([plain, variant]))("safety", 2)).toEqual([plain, variant]);
  expect((await searchIn([variant, plain]))("safety", 2)).toEqual([variant, plain]);
});

test("What is nowhere finds nothing", async () => {
  expect((await searchIn(glossary))("xylophone", 3)).toEqual([]);
});
