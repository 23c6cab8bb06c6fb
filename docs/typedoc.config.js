// @ts-check
import { OptionDefaults } from "typedoc";
import { entries } from "../model/package-entries.ts";

/**
 * Most readers come for a host, so the hosts stand before the algorithms. A name is described in the first entry that
 * exports it, so the store stands before the browser.
 */
const order = [/^interregnum$/, /\/hosts\/store$/, /\/hosts\//, /./];
const rank = (/** @type {string} */ name) => order.findIndex((pattern) => pattern.test(name));
const entryPoints = entries.toSorted((a, b) => rank(a.name) - rank(b.name)).map(({ source }) => `../${source}`);

/** @type {Partial<import("typedoc").TypeDocOptions>} */
const config = {
  name: "interregnum",
  entryPoints,
  tsconfig: "tsconfig.json",
  // `tsc -b` checks the same files.
  skipErrorChecking: true,
  plugin: ["./generator/plugin.ts"],
  out: "site",
  theme: "interregnum",
  router: "interregnum",
  readme: "../README.md",
  // Their places in the navigation: typedoc/groups.ts.
  projectDocuments: [
    "*.md",
    "../CHANGELOG.md",
    "{guides,production,concepts,algorithms,invariants,reference,generated}/**/*.md",
  ],
  customCss: "generator/style.css",
  customJs: "generator/script.js",
  highlightLanguages: [...OptionDefaults.highlightLanguages, "diff", "md", "python", "sql"],
  blockTags: [...OptionDefaults.blockTags, "@invariant", "@premise", "@evidence"],
  // A default can be a sentence, which TypeDoc would otherwise show as code.
  jsDocCompatibility: { defaultTag: false },
  useFirstParagraphOfCommentAsSummary: true,
  excludeInternal: true,
  excludePrivate: true,
  // The name and type of a property usually suffice.
  requiredToBeDocumented: OptionDefaults.requiredToBeDocumented.filter((kind) => kind !== "Property"),
  // The method for `await using` comes from a mapped type, whose members have no comments.
  intentionallyNotDocumented: [
    "browser.TabElector",
    "memory.MemoryProcess",
    "node.Elector",
    "store.Observer",
    "store.Spread",
    "store.StoreElector",
  ].map((name) => `interregnum/hosts/${name}.[asyncDispose]`),
  validation: {
    notExported: true,
    invalidLink: true,
    invalidPath: true,
    rewrittenLink: true,
    notDocumented: true,
    unusedMergeModuleWith: true,
  },
  treatWarningsAsErrors: true,
  treatValidationWarningsAsErrors: true,
  sort: ["source-order"],
  sortEntryPoints: false,
  // What a module is for comes before the types that it needs.
  groupOrder: ["Documents", "Modules", "Variables", "Functions", "Classes", "*", "References"],
  navigation: { includeGroups: false, includeCategories: false, includeFolders: false, excludeReferences: true },
  navigationLinks: { Explorer: "explore/index.html", Invariants: "invariants/index.html", API: "modules.html" },
  headings: { readme: false, document: false },
  hideGenerator: true,
  githubPages: false,
  // The address of the repository is unknown here, so the plugin replaces the links to sources.
  disableGit: true,
  sourceLinkTemplate: "{path}",
};

export default config;
