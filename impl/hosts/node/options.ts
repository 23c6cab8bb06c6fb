import type { ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import type { Kind } from "../known-options.ts";
import { numberOf } from "../portable/names.ts";
import { type Checked, type CommonOptions, checkOption, commonKinds } from "../portable/options.ts";
import { addressOf } from "./addresses.ts";
import { type Credentials, checkSecurity, Renewal } from "./credentials.ts";
import type { TcpOptions } from "./tcp.ts";

/** The options of one process of an election. */
export interface ElectorOptions<V extends Vocabulary> extends CommonOptions<V> {
  /** The number of this process. */
  readonly id: ProcessId;
  /**
   * The addresses of all processes, this one included, such as `127.0.0.1:7001`. They must be the
   * same in all processes.
   */
  readonly processes: Readonly<Record<ProcessId, string>>;
  /** The directory for the votes of this process. No other process with the same number may use it. */
  readonly dataDir: string;
  /** The address to listen on, if it is not the address of this process. */
  readonly listen?: string;
  /**
   * Certificates. With these, every connection uses TLS, and both ends authenticate. A function is
   * called for each new connection, so that certificates can be renewed without a restart.
   */
  readonly credentials?: Credentials | (() => Credentials);
  /**
   * Allows addresses of other machines without credentials, `false` by default. Anyone who reaches
   * the port can then depose the leader.
   */
  readonly insecure?: boolean;
  /**
   * The directory for logs that `interregnum validate` reads, one file for each start. By default
   * nothing is logged.
   */
  readonly logDir?: string;
  /**
   * The most bytes that the logs of this process take: at least 100,000, and 100 million by default.
   * The oldest files are deleted.
   */
  readonly logBytesMost?: number;
}

/** The types of the options. */
export const kinds: Readonly<Record<keyof ElectorOptions<Vocabulary>, Kind>> = {
  ...commonKinds,
  dataDir: "string",
  listen: "string",
  credentials: "object",
  insecure: "boolean",
  logDir: "string",
  logBytesMost: "number",
};

/**
 * Checks the addresses and the credentials of a process.
 *
 * @throws HostError `option`, `address`, `insecure` or `certificate`
 */
export function checkTcpOptions(
  {
    processes,
    listen: given,
    credentials,
    insecure = false,
  }: Pick<ElectorOptions<Vocabulary>, "processes" | "listen" | "credentials" | "insecure">,
  { id, names }: Checked,
): TcpOptions {
  const addresses = new Map(
    Object.entries(processes).map(([name, text]) => [names.of(numberOf(name)), addressOf(text, `process ${name}`)]),
  );
  const texts = [...addresses.values()].map(({ host, port }) => `${host} ${port}`);
  const twice = Object.values(processes).find((_, i) => texts.indexOf(texts[i]!) < i);
  checkOption(
    twice === undefined,
    `processes gives the address ${twice} twice\nGive each process an address of its own.`,
  );
  const own = addresses.get(names.of(id))!;
  const listen = given === undefined ? own : addressOf(given, `process ${names.of(id)}`);
  checkSecurity([listen, ...addresses.values()], credentials, insecure);
  const listensElsewhere = listen.host !== own.host || listen.port !== own.port;
  return { addresses, listen, listensElsewhere, renewal: credentials === undefined ? null : new Renewal(credentials) };
}
