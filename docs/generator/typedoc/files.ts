/** The pages that are written in Markdown, by their files. */
import { relative } from "node:path";
import { fileURLToPath } from "node:url";
import type { DocumentReflection, ProjectReflection } from "typedoc";

const docs = fileURLToPath(new URL("../..", import.meta.url));

/** The file of a page, as a path in `docs`. */
export function fileOf(document: DocumentReflection, project: ProjectReflection): string {
  const file = project.files.getReflectionPath(document);
  if (file === undefined) throw new Error(`the page “${document.name}” has no file`);
  return relative(docs, file).replaceAll("\\", "/");
}

/** The page of a file, if there is one. */
export function documentAt(file: string, project: ProjectReflection): DocumentReflection | undefined {
  return project.documents?.find((document) => fileOf(document, project) === file);
}
