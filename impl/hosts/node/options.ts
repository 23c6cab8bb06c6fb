import type { ProcessId, Vocabulary } from "../../../spec/vocabulary.ts";
import type { Kind } from "../known-options.ts";
import { numberOf } from "../portable/names.ts";
import { type Checked, type CommonOptions, checkOption, commonKinds } from "../portable/options.ts";
import { TcpAddressBook } from "./address-book.ts";
import { addressOf } from "./addresses.ts";
import { type Credentials, checkSecurity, Renewal } from "./credentials.ts";
import type { TcpOptions } from "./tcp.ts";

/** The options of one process of an election. */
export interface ElectorOptions<V extends Vocabulary> extends CommonOptions<V> {
  /** The number of this process. */
  readonly id: ProcessId;
  /**
   * The addresses of all processes, this one included, such as `127.0.0.1:7001`. With an `algorithm`, they must be
   * the same in all processes, so stop all before you change them.
   *
   * @remarks
   * If the algorithm needs one order, `onError` gets both lists when they differ. If it also has epochs, a process
   * waits at its first start for a majority with the same order. A release that sends no order is not compared.
   */
  readonly processes: Readonly<Record<ProcessId, string>>;
  /**
   * The directory for the votes of this process. Give each process a directory of its own.
   *
   * @remarks
   * On Linux and Windows a lock keeps a second program out: `createElector` waits for the first to close, and
   * then throws. The system releases the lock when a program ends. On other systems, and between containers, the other
   * processes refuse the second program as soon as it connects. If a write takes more than 10 seconds, `onError` gets
   * an error, and the process takes no part until it has ended.
   */
  readonly dataDir: string;
  /**
   * The address to listen on, such as `0.0.0.0:7000` in a container.
   *
   * @remarks
   * The process first asks who answers at its own address. While that is another program, it takes no part, and
   * `onError` gets an error. If nobody answers, it takes part and keeps asking: after 50 ms at first, and every two
   * seconds in the end. A program that is being replaced answers until its last write has ended, for at most 10
   * seconds.
   * @defaultValue its address in `processes`
   */
  readonly listen?: string;
  /**
   * The certificates for mutual TLS, which you need between machines. A function is called for each new connection, so
   * that certificates can be renewed without a restart.
   *
   * @remarks
   * The function must not return a promise. While it throws, or the key does not fit the certificate, the earlier
   * credentials stay in use. Open connections stay open, also after their certificate has expired. If a certificate
   * has expired, is from another authority, lacks a key usage or does not name its process, `onError` gets the error
   * `certificate`, once for each direction, and the processes keep trying.
   * @defaultValue none
   */
  readonly credentials?: Credentials | (() => Credentials);
  /**
   * Allows addresses of other machines without credentials. Anyone who reaches the port can then depose the leader.
   * @defaultValue `false`
   */
  readonly insecure?: boolean;
  /**
   * The directory for logs that `interregnum validate` reads, one file for each start.
   *
   * @remarks
   * If the voters have changed, `validate` evaluates only the claims about epochs. If you pass an `algorithm`,
   * it evaluates each claim for each list, and compares the leaders of
   * epochs across the lists. Claims that need the history from the first epoch are only evaluated if the logs begin
   * there, with `firstEpoch: 0` and empty data directories.
   *
   * If a line cannot be written, `onError` gets the error `log` once. The election continues, and the log ends there
   * until the process boots again. Give `validate` such a log with `--crashed`. Unless the process has logged a later
   * boot, it then names the first message that is missing.
   * @defaultValue no logs
   */
  readonly logDir?: string;
  /**
   * The most bytes that the logs of this process take, at least 100,000. The oldest files are deleted.
   *
   * @remarks
   * A new file begins at a tenth of the limit. Files of versions that had no limit are neither counted nor deleted.
   * After a deletion, `validate` still repeats every remaining step, and checks that no two processes led one epoch.
   * It says that it cannot check the messages and most other claims.
   * @defaultValue 100,000,000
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
  const book = new TcpAddressBook(addresses, credentials !== undefined || insecure);
  return {
    addresses: book,
    listen,
    listensElsewhere,
    renewal: credentials === undefined ? null : new Renewal(credentials),
  };
}
