// Runs a TypeScript source in a thread, as tests need it: compiles sources when they are imported.
import { register } from "tsx/esm/api";

register();
// The only argument is the source to run.
await import(process.argv[2]);
