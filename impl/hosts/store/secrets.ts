/** Keeps passwords, tokens and signatures out of the errors of adapters, which end up in logs. */

/**
 * Errors of clients that quote a text which they cannot parse. Such a text has no form by which its secret could be
 * found, so the whole message is replaced.
 */
const echoes: readonly (readonly [RegExp, string])[] = [
  [/(not a legal HTTP|invalid) header (value|name)/i, "a header is invalid, such as a token with a line break"],
  [/Invalid URL|parse URL|not a valid URI/i, "the address of the server is no valid URL"],
  [/URL that includes credentials/, "fetch takes no URL with a login"],
];

/** The places of secrets in texts that do have a form. */
const places: readonly (readonly [RegExp, string])[] = [
  // A login, with and without the scheme of its URL.
  [/\/\/\S*@/g, "//***@"],
  [/(?<=^|[\s`'"])[^\s`'":]+:[^\s/]\S*@/g, "***@"],
  // A query, which may be signed, and a part of a connection string.
  [/\?\S*=\S*/g, "?***"],
  [/\b(sig|password|pwd|AccountKey)=[^&;\s]*/gi, "$1=***"],
  // Redis quotes the arguments of a login that it does not know.
  [/, with args beginning with.*/s, ""],
];

/**
 * The message of a client's error, without what may be secret.
 *
 * @param secrets - texts that must not be shown; other values are ignored
 */
export function hideSecrets(text: string, secrets: readonly unknown[] = []): string {
  let hidden = echoes.find(([pattern]) => pattern.test(text))?.[1] ?? text;
  for (const secret of secrets) {
    if (typeof secret !== "string" || secret === "") continue;
    // A short password may be a part of any word.
    const pattern = secret.replace(/[^\w]/g, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`);
    hidden = hidden.replace(new RegExp(secret.length < 6 ? `(?<!\\w)${pattern}(?!\\w)` : pattern, "g"), "***");
  }
  for (const [pattern, replacement] of places) hidden = hidden.replace(pattern, replacement);
  return hidden;
}

/** A wrong name or path for an error. It is left out if it may be a URL or a connection string in the wrong option. */
export function showName(name: string): string {
  return /[:@=]/.test(name) ? "invalid" : JSON.stringify(name);
}
