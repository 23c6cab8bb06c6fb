/**
 * *Read* and *write if unchanged* for values that do not fit into a record. Some stores keep only 2,000 bytes in one.
 *
 * A document has up to four parts, each compressed JSON. The root record has the digest of each part, and small parts
 * themselves. A larger part lies in pages, and is only read or written if its digest is new. Stores cannot delete, so
 * each part has two sets of pages, `a` and `b`, which are used in turn.
 *
 * A writer (1) reads the versions of the unused pages, (2) writes the root again as it is, (3) writes the pages over
 * those versions, and (4) writes the new root over that of step 2. Step 2 stops earlier writers from reaching step 4,
 * and step 3 makes their writes of the same pages fail. So no page changes while the root names it.
 */
import { createHash } from "node:crypto";
import { deflateRawSync, inflateRawSync } from "node:zlib";
import { HostError } from "../../portable/error.ts";
import type { StoredRecord } from "../store.ts";
import type { Records } from "./records.ts";

const format = "spread-1";
const pageLength = 2_000;
const mostInlineLength = 460;

/** A part as the root names it: `DIGEST:DATA`, or `DIGEST.a12` for 12 pages of the set `a`. */
type Part = { readonly digest: string } & (
  | { readonly data: string }
  | { readonly set: string; readonly pages: number }
);

export interface Document {
  /** `null` if there is no record. */
  readonly version: string | null;
  readonly parts: readonly Part[];
  /** The value of each part. There are none if the document is missing. */
  readonly values: readonly unknown[];
}

export class Documents {
  readonly #records: Records;
  /** The document that was last read or written under each name. */
  readonly #known: Map<string, Document> = new Map();
  /** Parts that are being read, by their digests. The reports of all processes mostly have the same keys. */
  readonly #loading: Map<string, Promise<unknown>> = new Map();

  constructor(records: Records) {
    this.#records = records;
  }

  /** Returns the same object while the record has not changed, and `undefined` if the read has failed. */
  async read(name: string): Promise<Document | undefined> {
    const record = await this.#records.readRecord(name);
    if (record === undefined) return undefined;
    const version = record?.version ?? null;
    if (this.#known.get(name)?.version === version) return this.#known.get(name);
    const parts = record === null ? [] : parseRoot(record.holder ?? "");
    if (parts === undefined) return this.#records.reportForeign(name);
    const values = await Promise.all(parts.map((part, at) => this.#find(name, version, part, at)));
    return values.includes(undefined) ? undefined : this.#remember(name, { version, parts, values });
  }

  /** Writes the values, unless `over` has them already. Returns `undefined` if they may not have been written. */
  async write(name: string, values: readonly unknown[], over: Document): Promise<Document | undefined> {
    const pages: (readonly [name: string, text: string])[] = [];
    const parts = values.map((value, at): Part => {
      const before = over.parts[at];
      if (value === over.values[at]) return before!;
      const json = JSON.stringify(value);
      const digest = digestOf(json);
      if (digest === before?.digest) return before;
      const data = deflateRawSync(json).toString("base64url");
      if (data.length <= mostInlineLength) return { digest, data };
      const set = before !== undefined && "set" in before && before.set === "a" ? "b" : "a";
      const part = { digest, set, pages: Math.ceil(data.length / pageLength) };
      pages.push(
        ...listPages(name, at, part).map(
          (page, n) => [page, data.slice(n * pageLength, (n + 1) * pageLength)] as const,
        ),
      );
      return part;
    });
    if (formatRoot(parts) === formatRoot(over.parts)) return this.#remember(name, { ...over, values });
    const prepared = pages.length === 0 ? over.version : await this.#writePages(name, pages, over);
    const version = prepared === undefined ? undefined : await this.#put(name, formatRoot(parts), prepared);
    return version === undefined ? undefined : this.#remember(name, { version, parts, values });
  }

  /** Steps 1 to 3. Returns the version of the root. */
  async #writePages(
    name: string,
    pages: readonly (readonly [string, string])[],
    over: Document,
  ): Promise<string | undefined> {
    const before = await this.#records.map(pages, ([page]) => this.#readPage(page));
    if (before.includes(undefined)) return undefined;
    const version = await this.#put(name, formatRoot(over.parts), over.version);
    if (version === undefined) return undefined;
    const written = await this.#records.map(pages, ([page, text], at) =>
      this.#writePage(page, text, before[at]?.version ?? null),
    );
    return written.includes(false) ? undefined : version;
  }

  /** A document can have hundreds of pages. If each had only one try, a rare failure would stop every read. */
  async #readPage(page: string): Promise<StoredRecord | null | undefined> {
    const record = await this.#records.readRecord(page);
    return record === undefined ? this.#records.readRecord(page) : record;
  }

  /** A write whose answer was lost is refused when it is repeated. Then the page itself shows that it has succeeded. */
  async #writePage(page: string, text: string, over: string | null): Promise<boolean> {
    if ((await this.#put(page, text, over)) ?? (await this.#put(page, text, over))) return true;
    const record = await this.#readPage(page);
    return record?.holder === text && record.version !== over;
  }

  async #put(name: string, holder: string, over: string | null): Promise<string | undefined> {
    return (await this.#records.writeRecord(name, { epoch: 1, holder, leaseMs: 0 }, over)) ?? undefined;
  }

  #remember(name: string, document: Document): Document {
    this.#known.set(name, document);
    return document;
  }

  async #find(name: string, version: string | null, part: Part, at: number): Promise<unknown> {
    const { digest } = part;
    for (const { parts, values } of this.#known.values()) if (parts[at]?.digest === digest) return values[at];
    if (!this.#loading.has(digest)) {
      const loading = this.#load(name, version, part, at).finally(() => this.#loading.delete(digest));
      this.#loading.set(digest, loading);
    }
    return this.#loading.get(digest);
  }

  async #load(name: string, version: string | null, part: Part, at: number): Promise<unknown> {
    const pages =
      "set" in part ? await this.#records.map(listPages(name, at, part), (page) => this.#readPage(page)) : [];
    if (pages.includes(undefined)) return undefined;
    const value = unpack("data" in part ? part.data : pages.map((page) => page?.holder ?? "").join(""), part.digest);
    // Mostly a later writer has used the pages again, and then this write is refused. Otherwise the store has lost a
    // page. Processes that remember the part would never notice, so the document is emptied, and they write it anew.
    if (value === undefined && (await this.#put(name, formatRoot([]), version)) !== undefined) {
      const cause = `a part of the record ${JSON.stringify(name)} is lost or damaged, so the record is written anew`;
      this.#records.report(new HostError("record", `${cause}\nDo not let the store evict or expire these records.`));
    }
    return value;
  }
}

function listPages(
  name: string,
  at: number,
  { set, pages }: { readonly set: string; readonly pages: number },
): readonly string[] {
  return Array.from({ length: pages }, (_, page) => `${name}.${at}${set}${page}`);
}

function formatRoot(parts: readonly Part[]): string {
  return [
    format,
    ...parts.map((part) => part.digest + ("data" in part ? `:${part.data}` : `.${part.set}${part.pages}`)),
  ].join(" ");
}

/** The parts in a root; `undefined` for any other text. */
function parseRoot(text: string): readonly Part[] | undefined {
  const [first, ...words] = text.split(" ");
  const parts = words.flatMap((word): readonly Part[] => {
    const [, digest, data, set, pages] = /^([\w-]{22})(?::([\w-]+)|\.([ab])(\d{1,4}))$/.exec(word) ?? [];
    if (digest === undefined) return [];
    return [data === undefined ? { digest, set: set!, pages: Number(pages) } : { digest, data }];
  });
  return first === format && parts.length === words.length ? parts : undefined;
}

function digestOf(json: string): string {
  return createHash("sha256").update(json).digest("base64url").slice(0, 22);
}

function unpack(data: string, digest: string): unknown {
  try {
    const json = inflateRawSync(Buffer.from(data, "base64url")).toString();
    return digestOf(json) === digest ? JSON.parse(json) : undefined;
  } catch {
    return undefined;
  }
}
