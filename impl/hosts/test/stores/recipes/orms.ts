/** Completes the examples of the page on fences, which continue the program of the page on PostgreSQL. */
import { type Snippet, snippetsOfPage } from "../../../../../docs/test/snippets.ts";
import { readRecipe } from "../../recipe.ts";

export const fencePage = "docs/reference/hosts/raise-fence.md";

/** The code that ends an ORM, by the call that creates it. */
const endings: Readonly<Record<string, string>> = {
  "knex(": "await db.destroy();",
  "new DataSource(": "await db.destroy();",
  "new PrismaClient(": "await prisma.$disconnect();",
};

export function readFencePrograms(): readonly Snippet[] {
  const [setUp] = snippetsOfPage("docs/reference/stores/postgres.md")[0]!.code.split("await elector.lead(");
  const readOnlyPool = readRecipe("reference/hosts/raise-fence.md", "A read-only pool");
  return snippetsOfPage(fencePage).map(({ where, code }) => {
    const ending = Object.entries(endings).find(([call]) => code.includes(call))?.[1];
    const parts = ending === undefined ? [code] : [readOnlyPool, code, ending, "await leaderPool.end();"];
    return { where, code: [setUp, ...parts, "await pool.end();\n"].join("\n") };
  });
}

export const prismaSchema = `generator client {
  provider            = "prisma-client"
  output              = "./prisma"
  importFileExtension = "ts"
}

datasource db {
  provider = "postgresql"
}

model totals {
  id    Int @id
  total Int
}
`;

/** The page says that `$client` is the pool of Drizzle's driver. */
export const drizzlePools: Snippet = {
  where: "the pools of Drizzle",
  code: `import { drizzle as overMysql } from "drizzle-orm/mysql2";
import { drizzle as overPg } from "drizzle-orm/node-postgres";
import { drizzle as overPostgresJs } from "drizzle-orm/postgres-js";
import { mysql, postgres, postgresJs } from "interregnum/hosts/store";
import createSql from "postgres";

const a = overPg(process.env["DATABASE_URL"] ?? "");
const b = overPostgresJs(process.env["DATABASE_URL"] ?? "");
const c = overMysql(process.env["MYSQL_URL"] ?? "");

const table = "public.interregnum_elections";
const stores = [postgres(a.$client, { table }), postgresJs(createSql, b.$client, { table }), mysql(c.$client)];
`,
};
