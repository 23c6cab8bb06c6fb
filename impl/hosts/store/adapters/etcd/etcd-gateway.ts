/** Requests to the JSON gateway of etcd, with a login if it needs one. */
import { HostError } from "../../../portable/error.ts";
import { hostTime } from "../../../portable/time.ts";
import { codeOf, describeFailure } from "../../adapter.ts";

/** Where etcd is, and who asks. */
interface Settings {
  readonly url: string;
  readonly user?: string;
  readonly password?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly fetch?: typeof fetch;
}

const needsLogin = /invalid auth token|user name is empty|revision of auth store is old/;
const remedies: readonly (readonly [RegExp, string])[] = [
  [needsLogin, "Give the options user and password. A token in headers expires, and ends with the server."],
  [/authentication failed/, "Check the user and the password."],
  [/permission denied/, "Grant the user's role readwrite on the prefix of the keys."],
  [
    /space exceeded/,
    "Compact and defragment etcd, disarm its alarm, and start it with --auto-compaction-retention=1h.",
  ],
  [/too large|larger than max/, "Give the election a shorter name."],
  [/no leader|timed out|leader changed/, "Check that a majority of its members run."],
  [/answered 404/, "Give the url of the client port of etcd 3.4 or later, and start it with --enable-grpc-gateway."],
];

/** A login costs etcd a hash with bcrypt, so a refused one is not repeated for this many milliseconds. */
const loginPauseMs = 2_000;

export class EtcdGateway {
  readonly #settings: Settings;
  readonly #url: string;
  /** The name of the server in errors. Each other part of its address may be secret. */
  readonly #name: string;
  readonly #login: { readonly name: string; readonly password: string } | null;
  /** The token, or `null` if etcd demands none. It is absent until the next login. */
  #token: Promise<string | null> | undefined;
  #refused: { readonly error: unknown; readonly atMs: number } | null = null;

  /** @throws HostError `option` */
  constructor(settings: Settings) {
    const { url, fetch: send } = settings;
    const parsed = URL.canParse(url) ? new URL(url) : null;
    // A function of the user may understand any address.
    if (url === undefined || (send === undefined && !/^https?:$/.test(parsed?.protocol ?? ""))) {
      const what = url === undefined ? "is missing" : "is no address for HTTP";
      throw new HostError("option", `etcd: url ${what}\nGive one such as http://127.0.0.1:2379.`);
    }
    // The path of a request is appended, so a query cannot work. An @ behind the host is from a broken login.
    const hasPlainPath = parsed !== null && !/[?#@]/.test(parsed.pathname + parsed.search + parsed.hash);
    if (send === undefined && !hasPlainPath) {
      const remedy = "Give a login as user and password, and a token in headers.";
      throw new HostError("option", `etcd: url has ?, # or @ after its host\n${remedy}`);
    }
    if (Symbol.iterator in (settings.headers ?? {}) || !areValid(settings.headers)) {
      const remedy = "Give a plain object such as { authorization: token }, without line breaks in its texts.";
      throw new HostError("option", `etcd: headers is invalid\n${remedy}`);
    }
    // `fetch` refuses an address with a password, and prints it.
    const hasLogin = send === undefined && parsed !== null && parsed.username + parsed.password !== "";
    const inUrl = hasLogin ? `${decodeUrlPart(parsed.username)}:${decodeUrlPart(parsed.password)}` : undefined;
    const { user = inUrl, password } = settings;
    const [name, ...rest] = user?.split(":") ?? [];
    if (name === undefined && password !== undefined) {
      throw new HostError("option", "etcd: there is a password, but no user\nGive both.");
    }
    this.#settings = settings;
    this.#url = (hasLogin ? parsed.origin + parsed.pathname : url).replace(/\/$/, "");
    this.#name = hasPlainPath && parsed.host !== "" ? `etcd at ${parsed.protocol}//${parsed.host}` : "etcd";
    this.#login = name === undefined ? null : { name, password: password ?? rest.join(":") };
  }

  /** Sends a request. If the token is no longer valid, it logs in and sends it again. */
  async ask(path: string, body: unknown, signal: AbortSignal, mayRepeat = true): Promise<unknown> {
    if (this.#login === null) return this.#post(path, body, null, signal);
    this.#token ??= this.#logIn(signal);
    const token = this.#token;
    const forget = (): void => {
      if (this.#token === token) this.#token = undefined;
    };
    token.catch(forget);
    try {
      return await this.#post(path, body, await token, signal);
    } catch (error) {
      if (!mayRepeat || !needsLogin.test(String(error))) throw error;
      forget();
      return this.ask(path, body, signal, false);
    }
  }

  /** Sends requests whose answers go on until `signal` aborts. */
  async stream(path: string, requests: readonly object[], signal: AbortSignal): Promise<AsyncIterable<Uint8Array>> {
    // A watch with an old token is only cancelled. Another request renews the token first.
    if (this.#login !== null) await this.ask("kv/txn", {}, signal);
    const body = requests.map((request) => JSON.stringify(request)).join("\n");
    const response = await this.#send(path, body, (await this.#token) ?? null, signal);
    if (!response.ok) throw new RangeError(`etcd answered ${response.status}`);
    return response.body as AsyncIterable<Uint8Array>;
  }

  /** Sends the cheapest request. */
  async ping(signal: AbortSignal, more: Readonly<Record<string, string>> = {}): Promise<void> {
    const { fetch: send = fetch, headers = {} } = this.#settings;
    await (await send(`${this.#url}/version`, { method: "GET", headers: { ...headers, ...more }, signal })).text();
  }

  /**
   * `fetch` chooses its connections itself. This request closes the idle one on which requests have failed. If that
   * one is busy, the answer shows that another one works.
   */
  reconnect(signal: AbortSignal): Promise<void> {
    return this.ping(signal, { connection: "close" });
  }

  /** The page `/metrics`, which needs no login; empty if there is none. */
  async readMetrics(signal: AbortSignal): Promise<string> {
    const { fetch: send = fetch, headers = {} } = this.#settings;
    const response = await send(`${this.#url}/metrics`, { method: "GET", headers, signal });
    const text = await response.text();
    return response.ok ? text : "";
  }

  async #logIn(signal: AbortSignal): Promise<string | null> {
    if (this.#refused !== null && hostTime.steadyMs() - this.#refused.atMs < loginPauseMs) throw this.#refused.error;
    try {
      return ((await this.#post("auth/authenticate", this.#login, null, signal)) as { readonly token: string }).token;
    } catch (error) {
      if (/authentication is not enabled/.test(String(error))) return null;
      if (/authentication failed/.test(String(error))) this.#refused = { error, atMs: hostTime.steadyMs() };
      throw error;
    }
  }

  #send(path: string, body: string, token: string | null, signal: AbortSignal): Promise<Response> {
    const { fetch: send = fetch, headers = {} } = this.#settings;
    const all = { "content-type": "application/json", ...headers, ...(token === null ? {} : { authorization: token }) };
    return send(`${this.#url}/v3/${path}`, { method: "POST", headers: all, body, signal });
  }

  async #post(path: string, body: unknown, token: string | null, signal: AbortSignal): Promise<unknown> {
    const { headers = {} } = this.#settings;
    try {
      const response = await this.#send(path, JSON.stringify(body), token, signal);
      if (response.ok) return await response.json();
      const text = await response.text();
      const message = /"message":\s*"([^"]*)"/.exec(text)?.[1] ?? text;
      throw Object.assign(new Error(`it answered ${response.status}: ${message}`), { code: response.status });
    } catch (error) {
      const remedy = remedies.find(([pattern]) => pattern.test(String(error)))?.[1];
      // A proxy may quote a header, also without a first word such as Bearer.
      const values = Object.values(headers).map((value) => String(value).trim().replace(/^\w+ /, ""));
      throw describeFailure(this.#name, error, remedy, [this.#login?.password, token, ...values]);
    }
  }
}

/** The error, if one key of a transaction can cause it; otherwise `null`. */
export function findItemError(error: unknown): Error | null {
  const isOwn = /permission denied|too large|larger than max|too many operations|duplicate key/.test(String(error));
  return isOwn && codeOf((error as Error).cause) !== "" ? (error as Error) : null;
}

/** `fetch` would refuse each request, and quote the header. */
function areValid(headers: Settings["headers"]): boolean {
  try {
    new Headers({ ...headers });
    return true;
  } catch {
    return false;
  }
}

function decodeUrlPart(part: string): string {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}
