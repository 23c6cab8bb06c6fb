/** Seeded random numbers, and the functions of the runtime that draw from them. */
import crypto from "node:crypto";
import type { Machine, Replacement } from "./machine.ts";

/** Mixes a number into a hash of 32 bits, with the finalizer of MurmurHash3. */
export function mixHash(hash: number, value: number): number {
  let mixed = (Math.imul(hash, 31) + value + 0x9e3779b9) | 0;
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85ebca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2ae35);
  return (mixed ^ (mixed >>> 16)) >>> 0;
}

/** Returns a function like `Math.random` whose numbers depend only on the seeds. */
export function createRandom(...seeds: readonly number[]): () => number {
  const key = seeds.reduce(mixHash, 0);
  let count = 0;
  return () => mixHash(key, count++) / 2 ** 32;
}

function fillBytes<T extends ArrayBufferView | ArrayBuffer>(machine: Machine, target: T, from = 0, size?: number): T {
  const bytes = ArrayBuffer.isView(target)
    ? new Uint8Array(target.buffer, target.byteOffset, target.byteLength)
    : new Uint8Array(target);
  const width = (target as { BYTES_PER_ELEMENT?: number }).BYTES_PER_ELEMENT ?? 1;
  const end = size === undefined ? bytes.length : (from + size) * width;
  for (let i = from * width; i < end; i++) bytes[i] = machine.random() * 256;
  return target;
}

/** Returns the value, or passes it to the callback if there is one. */
function answer<T>(machine: Machine, value: T, callback: unknown): T | undefined {
  if (typeof callback !== "function") return value;
  machine.setTimer(0, () => callback(null, value));
  return undefined;
}

function drawInteger(machine: Machine, ...args: unknown[]): number | undefined {
  const [first = 0, second] = args.filter((arg) => typeof arg === "number");
  const [least, bound] = second === undefined ? [0, first] : [first, second];
  return answer(machine, least + Math.floor(machine.random() * (bound - least)), args.at(-1));
}

function drawUuid(machine: Machine): string {
  const hex = fillBytes(machine, Buffer.alloc(15)).toString("hex");
  return hex.replace(/(.{8})(.{4})(.{3})(.{3})/, "$1-$2-4$3-8$4-");
}

export const randomReplacements: readonly Replacement[] = [
  [Math, "random", (machine) => machine.random()],
  [crypto, "randomBytes", (machine, size, done) => answer(machine, fillBytes(machine, Buffer.alloc(size)), done)],
  [crypto, "randomFillSync", fillBytes],
  [crypto, "randomInt", drawInteger],
  [crypto, "randomUUID", drawUuid],
  [crypto.webcrypto, "randomUUID", drawUuid],
  [crypto.webcrypto, "getRandomValues", fillBytes],
];
