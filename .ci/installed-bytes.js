// Prints the size of ./node_modules, as on a disk with blocks of 4 kB, whatever this one has.
import { readdirSync, statSync } from "node:fs";

const blocks = readdirSync("node_modules", { recursive: true }).map((file) => {
  const found = statSync(`node_modules/${file}`);
  return found.isDirectory() ? 1 : Math.ceil(found.size / 4096);
});
console.log(String(4096 * blocks.reduce((sum, count) => sum + count)));
