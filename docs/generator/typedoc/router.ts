/** The addresses of the site. A page has the path of its file, and an entry of the package has one page, unless it is large. */
import {
  DeclarationReflection,
  KindRouter,
  type PageKind,
  type Reflection,
  ReflectionKind,
  type RouterTarget,
} from "typedoc";
import { fileOf } from "./files.ts";
import { hasPagesForExports } from "./large-modules.ts";

/** What stands on the page of its module. */
const members = ReflectionKind.Variable | ReflectionKind.Function | ReflectionKind.TypeAlias | ReflectionKind.Interface;

/** The router of the site. */
export class SiteRouter extends KindRouter {
  protected override getPageKind(target: RouterTarget): PageKind | undefined {
    if (!(target instanceof DeclarationReflection) || !target.kindOf(members)) return super.getPageKind(target);
    // Only on a page of its own does TypeDoc show all of an interface that can be called or indexed.
    const needsPage = target.kindOf(ReflectionKind.Interface) && (target.signatures ?? target.indexSignatures);
    return needsPage || hasPagesForExports(target.parent) ? super.getPageKind(target) : undefined;
  }

  protected override getIdealBaseName(reflection: Reflection): string {
    if (!reflection.isDocument()) return super.getIdealBaseName(reflection);
    return fileOf(reflection, reflection.project)
      .replace(/^generated\//, "")
      .replace("../CHANGELOG.md", "changelog.md")
      .replace(/\bREADME\.md$/, "index.md")
      .replace(/\.md$/, "");
  }
}
