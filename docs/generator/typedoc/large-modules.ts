/** An entry of the package with many exports has a list of them in alphabetical order, and a page for each. */
import {
  type DeclarationReflection,
  type ProjectReflection,
  type Reflection,
  ReflectionGroup,
  ReflectionKind,
} from "typedoc";

/** With more exports, one page would be longer than about twenty screens. */
const mostOnOnePage = 40;

/** Whether this is such an entry. */
export function hasPagesForExports(module: Reflection | undefined): boolean {
  if (!module?.isDeclaration() || !module.kindOf(ReflectionKind.Module)) return false;
  return (module.children ?? []).filter((child) => !child.isReference()).length > mostOnOnePage;
}

/** Sorts the lists of these entries. The functions that make a store get a list of their own. */
export function sortLargeModules(project: ProjectReflection): void {
  for (const module of (project.children ?? []).filter(hasPagesForExports)) {
    const { groups = [] } = module;
    for (const { children } of groups) children.sort((a, b) => a.name.localeCompare(b.name, "en"));
    // The navigation has this order.
    module.childrenIncludingDocuments = groups.flatMap(({ children }) => children);
    const functions = groups.find(({ title }) => title === "Functions");
    if (!functions?.children.some(makesStore)) continue;
    const stores = new ReflectionGroup("Stores", functions.owningReflection);
    stores.children = functions.children.filter(makesStore);
    functions.children = functions.children.filter((child) => !makesStore(child));
    groups.splice(groups.indexOf(functions) + 1, 0, stores);
  }
}

function makesStore(child: Reflection): boolean {
  return (child as DeclarationReflection).signatures?.[0]?.type?.toString() === "Store";
}
