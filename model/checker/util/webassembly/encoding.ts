/** The binary format of WebAssembly, as far as it is used: https://webassembly.github.io/spec/core/binary/ */

export type Bytes = readonly number[];

/** Instructions and types, by what they do. */
export const opcodes = {
  nothing: 0x40,
  integer: 0x7f,
  block: 0x02,
  loop: 0x03,
  if: 0x04,
  else: 0x05,
  end: 0x0b,
  branch: 0x0c,
  branchIf: 0x0d,
  return: 0x0f,
  call: 0x10,
  drop: 0x1a,
  getLocal: 0x20,
  setLocal: 0x21,
  teeLocal: 0x22,
  load32: 0x28,
  load8: 0x2d,
  load16: 0x2f,
  store32: 0x36,
  store8: 0x3a,
  store16: 0x3b,
  constant: 0x41,
  isZero: 0x45,
  leadingZeros: 0x67,
  equal: 0x46,
  different: 0x47,
  less: 0x48,
  greater: 0x4a,
  atMost: 0x4c,
  atLeast: 0x4e,
  add: 0x6a,
  subtract: 0x6b,
  multiply: 0x6c,
  divide: 0x6d,
  remainder: 0x6f,
  and: 0x71,
  or: 0x72,
  xor: 0x73,
  shiftLeft: 0x74,
  shiftSigned: 0x75,
  shiftUnsigned: 0x76,
} as const;

/** An unsigned integer in LEB128: seven bits in a byte, the lowest first. */
export function unsigned(value: number): Bytes {
  const bytes: number[] = [];
  let left = value;
  for (; left >= 0x80; left = Math.floor(left / 0x80)) bytes.push((left % 0x80) | 0x80);
  bytes.push(left);
  return bytes;
}

/** A signed 32-bit integer in LEB128. */
export function signed(value: number): Bytes {
  const bytes: number[] = [];
  let left = value | 0;
  for (; left < -0x40 || left >= 0x40; left >>= 7) bytes.push((left & 0x7f) | 0x80);
  bytes.push(left & 0x7f);
  return bytes;
}

/** A list with its length. */
export function list(items: readonly Bytes[]): Bytes {
  return unsigned(items.length).concat(...items);
}

/** Bytes with their number. */
export function sized(bytes: Bytes): Bytes {
  return unsigned(bytes.length).concat(bytes);
}

/** A name, which has ASCII characters only. */
export function named(text: string): Bytes {
  return sized(Array.from(text, (character) => character.charCodeAt(0)));
}
