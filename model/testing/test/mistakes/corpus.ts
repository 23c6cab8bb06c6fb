/** The mistakes of `docs/reference/testing/common-mistakes.md`, each with the row of the table that shows it. */
import type { Election, Fault } from "../../index.ts";
import { overAdvisoryLock } from "./advisory.ts";
import type { LoopMistake, Style } from "./campaign.ts";
import { overFetch } from "./http.ts";
import { overMongo } from "./mongo.ts";
import { overRedis } from "./redis.ts";
import { overRow } from "./sql.ts";

export type RowName = Fault | "calm" | "stop" | "stop with a fault";

export interface Mistake {
  readonly name: string;
  readonly row: RowName;
  /** The styles in which it is a mistake. */
  readonly styles: readonly Style[];
}

export interface Family {
  /** Its heading on the page. */
  readonly title: string;
  /** Without a mistake, this is the right version. */
  create(style: Style, mistake?: string): Election<unknown>;
  readonly mistakes: readonly Mistake[];
}

export const styles: readonly Style[] = ["deadline", "flag"];

function defineFamily<Name extends string>(
  title: string,
  create: (style: Style, mistake?: Name) => Election<unknown>,
  rows: Readonly<Record<NoInfer<Name>, RowName | readonly [RowName, only: Style]>>,
): Family {
  const mistakes = Object.entries<RowName | readonly [RowName, Style]>(rows).map(([name, shown]) =>
    typeof shown === "string" ? { name, row: shown, styles } : { name, row: shown[0], styles: [shown[1]] },
  );
  return { title, create: (style, mistake) => create(style, mistake as Name), mistakes };
}

export const corpus: readonly Family[] = [
  defineFamily("The loop", (style, mistake?: LoopMistake) => overRedis(style, undefined, mistake), {
    "counts from the reply": ["late reply", "deadline"],
    "keeps its flag after an error": ["outage", "flag"],
    "ignores the answer to a renewal": "pause",
    "ends at the first error": "outage",
    "does not wait for its last request": "stop",
    "releases before it steps down": "stop with a fault",
  }),
  defineFamily("Redis", overRedis, {
    "releases by GET, then DEL": "stop with a fault",
    "releases by DEL alone": "stop with a fault",
    "takes by SETNX, then EXPIRE": "crash",
    "renews by EXPIRE alone": "pause",
    "renews by GET, then EXPIRE": "late request",
    "has one owner value for all": "pause",
    "gives milliseconds as seconds": "crash",
  }),
  defineFamily("A row in SQL", overRow, {
    "takes by SELECT, then UPDATE": "calm",
    "uses the clock of the process": "clock ahead",
    "renews without the owner": "pause",
    "releases without the owner": "stop with a fault",
  }),
  defineFamily("An advisory lock of PostgreSQL", overAdvisoryLock, {
    "takes the lock through a pool": "lost connection",
    "does not watch its connection": "lost connection",
    "has no listener for errors": "lost connection",
    "takes a transaction lock outside a transaction": "calm",
    "locks at each renewal, and unlocks once": "stop",
  }),
  defineFamily("MongoDB", overMongo, {
    "leaves the expiry to a TTL index": "crash",
    "renews without moving the expiry": "calm",
    "takes by findOne, then updateOne": "calm",
    "upserts without a unique key": "calm",
  }),
  defineFamily("A lease over HTTP", overFetch, {
    "writes without If-Match": "calm",
    "does not look at the status": "calm",
    "compares the holder's time with its own": "clock ahead",
    "has no timeout": ["lost request", "flag"],
    "releases without If-Match": "stop with a fault",
  }),
];
