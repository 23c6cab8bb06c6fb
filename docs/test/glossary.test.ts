import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { withInverseTable } from "../generator/glossary.ts";

test("The glossary maps the same words in both directions", async () => {
  const page = readFileSync(new URL("../concepts/glossary.md", import.meta.url), "utf8");
  await expect(withInverseTable(page)).toMatchFileSnapshot("../concepts/glossary.md");
});

test("Each word of the field gets one row, with all our words for it", () => {
  const page = `| in this package | in the field |
|---|---|
| stuck | deadlock |
| claim | property; assertion |
| dead end | deadlock |

<!-- inverse: written by TEST -->
<!-- end of inverse -->`;
  expect(withInverseTable(page)).toContain(
    "| assertion | claim |\n| deadlock | stuck; dead end |\n| property | claim |\n",
  );
});
