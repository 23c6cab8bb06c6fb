/** `npm run test:releases`: programs, reducers and processes of the released commits meet today's package. */
import "./programs.ts";
import "./manuals.ts";
import "./speed.ts";
import "./reducers.ts";
import "./memory.ts";
import "./jobs.ts";
import "./operations.ts";
import "./processes.ts";
import "./stores.ts";
