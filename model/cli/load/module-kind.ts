/**
 * Whether a file without a declared kind can be loaded as an ES module.
 *
 * @remarks
 * The file must have the syntax of ES modules and use nothing of CommonJS, and so must each file that it imports. The
 * result is also false for an import of a package, whose exports may differ for an ES module. Only Node's own modules
 * and this package are allowed.
 *
 * A copy of a built-in algorithm is marked by a comment, and may import anything. Other files that import ts-pattern
 * stay CommonJS, since they may rely on sloppy mode or on `NODE_PATH`.
 *
 * The text of this function also runs in another thread, so it must not refer to anything outside of itself.
 *
 * @param url - the URL of the file
 * @param read - returns the text of a file, or null if there is none
 */
export function isOfModules(
  url: string,
  read: (url: string) => string | null,
  known: Set<string> = new Set<string>(),
): boolean {
  if (known.has(url)) return true;
  known.add(url);
  const source = read(url) ?? read(url.replace(/js$/, "ts"));
  if (source === null || !/^[ \t]*(?:import|export)\b(?![ \t]*[.(])/m.test(source)) return false;
  const text = source.replace(/\/\/.*|\/\*[\s\S]*?\*\//g, "");
  if (/\b(?:require|exports|module|__dirname|__filename)\b/.test(text)) return false;
  if (source.includes("// interregnum loads this copy as strict code.")) return true;
  const withoutTypes = text.replace(/\b(?:import|export)\s+type\s[^;"']*\bfrom\s*["'][^"']+["']/g, "");
  return [...withoutTypes.matchAll(/\b(?:from|import)\s*["']([^"']+)["']/g)].every(([, name = ""]) => {
    if (/^(?:node:|interregnum(?:\/|$))/.test(name)) return true;
    return /^\.\.?\/.*\.[jt]s$/.test(name) && isOfModules(new URL(name, url).href, read, known);
  });
}
