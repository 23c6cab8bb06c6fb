/** On the page of a module, the options of its functions stand before the other types, since every caller needs them. */
import type { ProjectReflection, Reflection } from "typedoc";
import { hasPagesForExports } from "./large-modules.ts";

/** Moves them to the top of their group. A variant has a longer name, so `RunnerOptions` precedes `NamedRunnerOptions`. */
export function putOptionsFirst(project: ProjectReflection): void {
  const isOptions = ({ name }: Reflection): boolean => name.endsWith("Options");
  const modules = (project.children ?? []).filter((module) => !hasPagesForExports(module));
  for (const group of modules.flatMap(({ groups = [] }) => groups)) {
    const options = group.children.filter(isOptions).sort((a, b) => a.name.length - b.name.length);
    group.children = [...options, ...group.children.filter((child) => !isOptions(child))];
  }
}
