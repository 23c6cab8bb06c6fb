/** A plugin for TypeDoc: everything by which this site differs from what TypeDoc makes of the sources alone. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import {
  type Application,
  Comment,
  type Context,
  Converter,
  type DeclarationReflection,
  type DocumentReflection,
  IndexEvent,
  JSX,
  type Reflection,
  ReflectionKind,
  Renderer,
} from "typedoc";
import { exportedClaims } from "./claims.ts";
import type { Section } from "./search/section.ts";
import { sectionsOf } from "./search/sections.ts";
import { writeSearch } from "./search/write.ts";
import { locateSources, writeSourcePages } from "./sources.ts";
import { decorateBlocks } from "./typedoc/blocks.ts";
import { describeClaims } from "./typedoc/claims.ts";
import { describeEntries } from "./typedoc/entries.ts";
import { withExplorer } from "./typedoc/explorer.ts";
import { fileOf } from "./typedoc/files.ts";
import { linkCommandsToGuides } from "./typedoc/guides.ts";
import { sortLargeModules } from "./typedoc/large-modules.ts";
import { withLinksFromHere } from "./typedoc/links.ts";
import { listPaths, wayTo } from "./typedoc/navigation.ts";
import { putOptionsFirst } from "./typedoc/options-first.ts";
import { describeReducers } from "./typedoc/reducers.ts";
import { SiteRouter } from "./typedoc/router.ts";
import { describeSharedExports } from "./typedoc/shared-exports.ts";
import { simplifySignatures } from "./typedoc/signatures.ts";
import { addLinePlaces, linkDefinition, linkToSourceLines } from "./typedoc/source-lines.ts";
import { decorateTables } from "./typedoc/tables.ts";
import { SiteTheme } from "./typedoc/theme.ts";
import { checkTuples } from "./typedoc/tuples.ts";

/** Called by TypeDoc, before it reads any page. */
export async function load(app: Application): Promise<void> {
  app.renderer.defineTheme("interregnum", SiteTheme);
  app.renderer.defineRouter("interregnum", SiteRouter);
  writeSourcePages();
  const sources = locateSources();
  const claims = await exportedClaims();
  checkTuples(app);

  app.converter.on(Converter.EVENT_CREATE_DOCUMENT, (_context: unknown, document: DocumentReflection) => {
    const [, heading] = /^# (.+)$/m.exec(Comment.combineDisplayParts(document.content)) ?? [];
    if (heading !== undefined) document.name = heading;
  });
  app.converter.on(Converter.EVENT_RESOLVE_BEGIN, ({ project }: Context) => {
    app.logger.info(`${describeClaims(project, claims)} exported claims carry their evidence`);
    describeReducers(project);
    describeEntries(project);
    linkCommandsToGuides(project);
    for (const page of project.documents ?? []) {
      page.content = linkToSourceLines(page.content, fileOf(page, project), sources);
    }
  });
  // The address of the repository is unknown. So “Defined in” is a link only for the files that the site shows.
  app.converter.on(Converter.EVENT_RESOLVE_END, ({ project }: Context) => {
    for (const reflection of Object.values(project.reflections)) {
      for (const source of (reflection as DeclarationReflection).sources ?? []) linkDefinition(source, sources);
    }
  });

  // The list of modules is about the API alone. All other pages are in the navigation.
  app.renderer.on(Renderer.EVENT_BEGIN, ({ project }) => {
    project.groups = project.groups?.filter(({ title }) => title !== "Documents") ?? [];
    sortLargeModules(project);
    putOptionsFirst(project);
    describeSharedExports(project);
    simplifySignatures(project);
  });
  app.renderer.hooks.on("body.begin", () =>
    JSX.createElement("a", { class: "skip", href: "#page-text" }, "Skip to the text"),
  );
  const sectionsByPage = new Map<string, readonly Section[]>();
  /** The places of the exports that stand on the page of a module. */
  const listMembers = ({ children = [] }: DeclarationReflection): readonly string[] => {
    const router = app.renderer.router!;
    const own = children.filter((child) => child.parent?.kindOf(ReflectionKind.Module) && !child.isReference());
    return own.flatMap((child) => (router.hasOwnDocument(child) ? [] : router.getAnchor(child)!));
  };
  app.renderer.on(Renderer.EVENT_END_PAGE, (page) => {
    if (page.contents === undefined) return;
    page.contents = withLinksFromHere(
      withExplorer(addLinePlaces(decorateBlocks(decorateTables(page.contents)))),
      Object.values(app.options.getValue("navigationLinks")),
    );
    // On a phone, the name of an entry point then wraps after a slash.
    page.contents = page.contents.replace(/(?<=<h1>Module )[^<]+/, (name) => name.replaceAll("/", "/<wbr>"));
    // TypeDoc writes `any` for a kind of export that it does not expect on the page of a module.
    if (page.url.startsWith("modules/") && page.contents.includes('"tsd-signature-type">any</span></div>')) {
      app.logger.error(`${page.url} shows an export with the type “any”`);
    }
    // A page may name places itself. Then TypeDoc knows of them, too, and finds links that lead nowhere.
    const slugger = app.renderer.router?.getSlugger(page.model as Reflection);
    for (const [, place] of page.contents.matchAll(/<(?:a|dt) id="([^"]+)"/g)) slugger?.slug(place!);
    const way = wayTo((app.renderer.theme as SiteTheme).getNavigation(page.project), page.url);
    if (way.length === 0) return;
    const names = way.map(({ text }) => text);
    const members = listMembers(page.model as DeclarationReflection);
    sectionsByPage.set(page.url, sectionsOf(page.contents, page.url, names, members));
  });
  // The site has a search of its own.
  app.renderer.on(IndexEvent.PREPARE_INDEX, ({ searchResults }) => searchResults.splice(0));
  app.renderer.postRenderAsyncJobs.push(({ outputDirectory, project }) => {
    const paths = new Set(listPaths((app.renderer.theme as SiteTheme).getNavigation(project)));
    const sections = [...paths].flatMap((path) => sectionsByPage.get(path) ?? []);
    return writeSearch(outputDirectory, sections);
  });
  // The page of `interregnum explore` is a part of the documentation.
  app.renderer.on(Renderer.EVENT_END, ({ outputDirectory }) => {
    cpSync(new URL("../../dist/page", import.meta.url), join(outputDirectory, "explore"), { recursive: true });
  });
}
