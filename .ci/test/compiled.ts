import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import ts from "typescript";

const root = fileURLToPath(new URL("../..", import.meta.url));

/**
 * The errors that the compiler finds in these files with the rules of this repository.
 *
 * @remarks
 * Unused names are allowed, because documentation may declare something without using it.
 *
 * @param unwritten - the contents of files that need not exist, by their absolute paths
 */
export function complaintsAbout(
  files: readonly string[],
  unwritten: ReadonlyMap<string, string> = new Map(),
): readonly string[] {
  const { config } = ts.readConfigFile(`${root}/docs/tsconfig.json`, ts.sys.readFile);
  const { options } = ts.parseJsonConfigFileContent({ ...config, include: [], files: [] }, ts.sys, `${root}/docs`);
  const relaxed = {
    ...options,
    noUnusedLocals: false,
    noUnusedParameters: false,
    skipLibCheck: true,
    experimentalDecorators: true,
  };
  const host = ts.createCompilerHost(relaxed);
  const readFile = host.readFile.bind(host);
  host.readFile = (file) => unwritten.get(file) ?? readFile(file);
  const program = ts.createProgram(files, relaxed, host);
  const missing = files.find((file) => program.getSourceFile(file) === undefined);
  if (missing !== undefined) return [`${missing}: there is no such file`];
  // Checking the files that these import would take most of the time. `npm run check:types` does that.
  return program
    .getSourceFiles()
    .filter(({ fileName }) => files.some((one) => dirname(one) === dirname(fileName)))
    .flatMap((file) => ts.getPreEmitDiagnostics(program, file))
    .map(({ file, messageText }) => `${file?.fileName ?? ""}: ${ts.flattenDiagnosticMessageText(messageText, "\n")}`);
}
