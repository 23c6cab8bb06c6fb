/**
 * Decides which schema a table without one is in, for elections and for fences.
 *
 * One of several schemas in `search_path` may belong to one of several logins that share their data, or to a tenant.
 * Those logins need one table, and tenants need one each. Only the user knows which it is. The setting decides, since
 * `current_schemas` leaves out the schemas that are missing, or that this login may not use. The tables in a schema do
 * not count: a new tenant has none yet.
 *
 * | search_path              | schema                                              |
 * |--------------------------|-----------------------------------------------------|
 * | `app`                    | `app`                                               |
 * | `public, extensions`     | `public`                                            |
 * | `public, topology`       | `public`, if an extension is installed there        |
 * | `"$user", public`        | `public`; ambiguous if the login has its own schema |
 * | `acme, public`           | ambiguous                                           |
 * | `public, acme`           | ambiguous                                           |
 */
import { HostError } from "../../../portable/error.ts";

const firstUsable = "select name from unnest(current_schemas(false)) as name where name !~ '^pg_' limit 1";
const ofExtensions = "select json_agg(nspname) from pg_namespace where oid in (select extnamespace from pg_extension)";

/** An expression whose text has the setting, the first of its schemas that this login can use, and those of extensions. */
export const searchPath: string = `json_build_array(current_setting('search_path'), (${firstUsable}), (${ofExtensions}))::text`;

/** Entries of a `search_path` that name no fixed place for a program's tables. */
const unfixed = ["$user", "pg_catalog", "pg_temp", "information_schema", ""];

/** The most schemas that an error lists. */
const mostListed = 5;

/**
 * The schema for a new table; `null` if the path is ambiguous.
 *
 * @param answer - the value of {@link searchPath}
 */
export function chooseSchema(answer: string): string | null {
  const [setting, usable, extensions] = JSON.parse(answer) as [string, string | null, readonly string[] | null];
  const [first, ...others] = new Set(splitPath(setting).filter((schema) => !unfixed.includes(schema)));
  if (first === undefined || (usable !== null && usable !== first)) return null;
  // Supabase has a schema of this name on the path of each login.
  const areForExtensions = others.every((schema) => schema === "extensions" || extensions?.includes(schema));
  return others.length === 0 || (first === "public" && areForExtensions) ? first : null;
}

/** The names in a `search_path`. PostgreSQL reads the ASCII letters of those without quotes in lower case. */
function splitPath(setting: string): readonly string[] {
  return Array.from(
    setting.matchAll(/"((?:[^"]|"")*)"|[^\s,]+/g),
    ([whole, inner]) => inner?.replaceAll('""', '"') ?? whole.replace(/[A-Z]/g, (letter) => letter.toLowerCase()),
  );
}

/** What the server knows about a name without a schema. */
interface Survey {
  readonly path: string;
  /** The schema of the table that the path leads to. */
  readonly found: string | null;
  /** The other schemas that have such a table, as JSON. */
  readonly others: string | null;
}

/**
 * The schema of a table of elections. An existing table does not settle an ambiguous path: it may be one of several that
 * should be one, or one that tenants share by mistake.
 *
 * @param run - runs a statement whose parameter is the value as JSON
 * @throws HostError `option` if the path is ambiguous
 */
export async function findSchema(
  run: (text: string, value: string) => Promise<readonly unknown[]>,
  table: string,
): Promise<string> {
  const name = "($1::text::json #>> '{}')";
  const tables = `pg_class join pg_namespace on pg_namespace.oid = relnamespace where relname = ${name}::name`;
  const found = `select nspname::text from ${tables} and pg_table_is_visible(pg_class.oid)`;
  const others = `select json_agg(nspname order by nspname)::text from ${tables} and not pg_table_is_visible(pg_class.oid)`;
  const [row] = await run(`select ${searchPath} as path, (${found}) as found, (${others}) as others`, table);
  const survey = row as Survey;
  const schema = chooseSchema(survey.path);
  if (schema === null) throw describeAmbiguity(table, survey);
  return survey.found ?? schema;
}

function describeAmbiguity(table: string, { path, found, others }: Survey): HostError {
  const [setting] = JSON.parse(path) as [string];
  const cause = `the table ${table} has no schema, and search_path is ${setting}, so two logins could each elect a leader, or two tenants share one job`;
  const option = `table: ${JSON.stringify(`${found ?? "SCHEMA"}.${table}`)}`;
  const remedies = [
    found === null ? `Give ${option}.` : `This process finds its records in ${found}: give ${option} to keep them.`,
    "Name the same schema in all processes that share an election or a job, and another one for each tenant.",
  ];
  if (others !== null) {
    const schemas = JSON.parse(others) as readonly string[];
    const more = schemas.length > mostListed ? ` and ${schemas.length - mostListed} more` : "";
    remedies.push(`Records may also be in the table of ${schemas.slice(0, mostListed).join(", ")}${more}.`);
  }
  if (found !== null || others !== null) remedies.push("Stop all processes before you move any to another table.");
  return new HostError("option", `postgres: ${cause}\n${remedies.join(" ")}`);
}
