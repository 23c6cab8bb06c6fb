/**
 * SHA-256 as in FIPS 180-4, for the numbers of names; nothing secret depends on it. `crypto.subtle` is not used, since
 * it is asynchronous, and missing in pages without HTTPS.
 */

/** The first 32 bits of the fractions of a root of the first 64 primes: sections 4.2.2 and 5.3.3. */
function listFractions(root: (prime: number) => number): number[] {
  const primes: number[] = [];
  for (let n = 2; primes.length < 64; n++) if (primes.every((prime) => n % prime !== 0)) primes.push(n);
  return primes.map((prime) => Math.floor((root(prime) % 1) * 2 ** 32));
}

const rotate = (word: number, by: number): number => (word >>> by) | (word << (32 - by));

type Words = [number, number, number, number, number, number, number, number];

/** The eight words of the hash of a text in UTF-8. */
export function computeSha256(text: string): readonly number[] {
  const bytes = new TextEncoder().encode(text);
  const padded = new Uint8Array(64 * Math.ceil((bytes.length + 9) / 64));
  padded.set(bytes);
  padded[bytes.length] = 0x80;
  const view = new DataView(padded.buffer);
  view.setUint32(padded.length - 4, 8 * bytes.length);
  const constants = listFractions(Math.cbrt);
  let hash = listFractions(Math.sqrt).slice(0, 8);
  for (let block = 0; block < padded.length; block += 64) {
    const schedule = Array.from({ length: 16 }, (_, t) => view.getUint32(block + 4 * t));
    let words = hash as Words;
    for (const [t, constant] of constants.entries()) {
      const [x, y] = [schedule[t + 1]!, schedule[t + 14]!];
      const spread = (rotate(x, 7) ^ rotate(x, 18) ^ (x >>> 3)) + (rotate(y, 17) ^ rotate(y, 19) ^ (y >>> 10));
      schedule.push((spread + schedule[t]! + schedule[t + 9]!) >>> 0);
      const [a, b, c, d, e, f, g, h] = words;
      const first = h + (rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25)) + ((e & f) ^ (~e & g)) + constant + schedule[t]!;
      const second = (rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)) + ((a & b) ^ (a & c) ^ (b & c));
      words = [(first + second) >>> 0, a, b, c, (d + first) >>> 0, e, f, g];
    }
    hash = hash.map((word, i) => (word + words[i]!) >>> 0);
  }
  return hash;
}
