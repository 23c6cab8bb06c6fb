/**
 * `protect` over a read-only pool of PostgreSQL, where the server does all the refusing. It refuses each write after the
 * end of the transaction. A cursor makes it refuse an early commit too: the commit runs the query of a cursor `with hold`,
 * as the page on `declare` in the manual says, and the error of that query rolls the transaction back.
 */
import type { Adopted } from "./database.ts";
import { takeNumber } from "./numbers.ts";
import type { Run } from "./row.ts";

/** The server repeats this text in its error, as the name of a setting that it does not know. */
const reason = "fence.protect refuses a commit while its work runs or after it has failed";

export function adoptReadOnly(run: Run): Adopted {
  const { number, free } = takeNumber();
  const cursor = `interregnum_fence_${number}`;
  return {
    run,
    prepare: () => run(`declare ${cursor} cursor with hold for select current_setting('${reason}')`),
    succeed: () => run(`close ${cursor}`),
    forget: free,
  };
}
