/** `interregnum certificates`: writes the certificates with which processes trust each other. */
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { InputError } from "../../checker/index.ts";
import { said } from "../../checker/util/errors.ts";
import { type Identity, readAuthority } from "../cluster/authority.ts";
import { type Command, type Context, helpOption } from "../options/command.ts";
import { parsed } from "../options/options.ts";
import type { ExitStatus } from "../process/stage.ts";

const options = { ...helpOption } as const;

/** The common name of the authority. */
const issuer = "interregnum";
/** How long certificates are valid, in days. */
const days = 3_650;
/** The longest common name that TLS libraries accept, without the prefix. */
const longest = 64 - "process-".length;

/** The command `certificates`. */
export const certificates: Command = {
  name: "certificates",
  summary: "Create TLS certificates for processes on several machines",
  usage: "certificates <directory> <process>...",
  description: [
    "Writes an authority's certificate, and a certificate and a key for each process. Give createElector these files as credentials, and the same names as processes.",
    "An authority that is already there signs the new certificates, and no file is overwritten. Keep authority.key secret: it admits anyone to the election.",
    "Certificates are valid for ten years. An authority that is damaged or expired, or has a file of more than 1 MB, is refused.",
    "Exit status: 0 the files were written, 2 they were not.",
  ],
  options: [["Options", options]],
  examples: [
    ["interregnum certificates tls 1 2 3", "Write process-1.pem, process-1.key and so on to the directory tls."],
    ["interregnum certificates tls web-3", "Add a certificate for another process."],
  ],
  run,
};

async function run(args: readonly string[], context: Context): Promise<ExitStatus> {
  const { positionals } = parsed("certificates", options, Number.POSITIVE_INFINITY, args);
  const { terminal } = context;
  const [path, ...processes] = positionals;
  if (path === undefined || path.trim() === "" || processes.length === 0)
    throw new InputError(
      "argument-missing",
      "certificates: the directory or the processes are missing\nFor example: interregnum certificates tls 1 2 3",
    );
  for (const name of processes) checkName(name);
  const directory = resolve(terminal.directory, path);
  const taken = processes.find((name) => existsSync(join(directory, `process-${name}.pem`)));
  if (taken !== undefined)
    throw new InputError(
      "file-exists",
      `certificates: ${path} already contains a certificate for process ${taken}\nDelete it first.`,
    );
  // The overview of all commands imports this file, and should not wait for the library.
  const { createAuthority, issueCertificate } = await import("../cluster/x509.ts");
  try {
    mkdirSync(directory, { recursive: true });
    if (!existsSync(join(directory, "authority.pem")))
      write(directory, "authority", await createAuthority(issuer, days));
    const authority = readAuthority(directory);
    for (const name of new Set(processes))
      write(directory, `process-${name}`, await issueCertificate(authority, `process-${name}`, days));
  } catch (error) {
    if (error instanceof InputError) throw error;
    throw new InputError("file-unwritable", `certificates: ${path} cannot be used: ${said(error)}`);
  }
  terminal.out(
    [
      `${path} contains a certificate and a key for each process. In process ${processes[0]}, use:`,
      "",
      `  const read = (file) => readFileSync(\`${path}/\${file}\`);`,
      `  const credentials = { cert: read("process-${processes[0]}.pem"), key: read("process-${processes[0]}.key"), ca: read("authority.pem") };`,
    ].join("\n"),
  );
  return 0;
}

function checkName(name: string): void {
  if (/^[\w.-]+$/.test(name) && name.length <= longest) return;
  throw new InputError(
    "process-name",
    `certificates: “${name}” cannot be the name of a process in a certificate\nUse at most ${longest} letters, digits, dots, hyphens and underscores.`,
  );
}

function write(directory: string, name: string, { cert, key }: Identity): void {
  writeFileSync(join(directory, `${name}.key`), key, { flag: "wx", mode: 0o600 });
  writeFileSync(join(directory, `${name}.pem`), cert, { flag: "wx" });
}
