/** Reads the authority that signs certificates, and checks that TLS will accept what it signs. */
import { createPrivateKey, createPublicKey, type KeyObject, sign, verify, X509Certificate } from "node:crypto";
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { InputError } from "../../checker/util/errors.ts";

/** A certificate and its key, in PEM. */
export interface Identity {
  readonly cert: string;
  readonly key: string;
}

/** The largest file of an authority. A usual one has less than 4 kB. */
const mostBytes = 1_000_000;

/** The curves that can sign, by their names in OpenSSL: P-256, P-384 and P-521. */
const curves: readonly unknown[] = ["prime256v1", "secp384r1", "secp521r1"];

/**
 * Reads `authority.pem` and `authority.key` in a directory.
 *
 * @throws InputError with the file and the cause if the authority cannot sign
 */
export function readAuthority(directory: string): Identity {
  const [certFile, keyFile] = [join(directory, "authority.pem"), join(directory, "authority.key")];
  const cert = parseFile(certFile, "a certificate", (text) => new X509Certificate(text));
  if (!cert.ca) refuse(certFile, "is not the certificate of an authority");
  if (cert.subject === cert.issuer && !passes(() => cert.verify(cert.publicKey)))
    refuse(certFile, "is damaged: its signature is wrong");
  if (Date.parse(cert.validTo) < Date.now()) refuse(certFile, `expired on ${cert.validTo}`);
  const key = parseFile(keyFile, "a private key without a password", (text) => createPrivateKey(text));
  if (key.asymmetricKeyType !== "rsa" && !curves.includes(key.asymmetricKeyDetails?.namedCurve))
    refuse(keyFile, "is neither an RSA key nor a key on P-256, P-384 or P-521");
  if (!passes(() => cert.checkPrivateKey(key) && canSign(key))) refuse(keyFile, "is not the key of authority.pem");
  return { cert: cert.toString(), key: key.export({ type: "pkcs8", format: "pem" }).toString() };
}

/** Whether the private part of a key fits its public part. OpenSSL reads a key in which it does not. */
function canSign(key: KeyObject): boolean {
  const text = Buffer.from("test");
  return verify("sha256", text, createPublicKey(key), sign("sha256", text, key));
}

/** OpenSSL throws on some damaged values, and answers false for others. */
function passes(check: () => boolean): boolean {
  try {
    return check();
  } catch {
    return false;
  }
}

function parseFile<T>(file: string, content: string, parse: (text: string) => T): T {
  const stats = statSync(file, { throwIfNoEntry: false });
  if (stats === undefined) refuse(file, "is missing");
  if (!stats.isFile()) refuse(file, "is not a regular file");
  if (stats.size > mostBytes) refuse(file, "is larger than the limit of 1 MB");
  const text = readFileSync(file, "utf8");
  try {
    return parse(text);
  } catch {
    return refuse(file, `does not contain ${content} in PEM format`);
  }
}

function refuse(file: string, cause: string): never {
  throw new InputError(
    "file-unwritable",
    `certificates: ${file} ${cause}\nRestore the authority from a copy, or create all certificates again in an empty directory.`,
  );
}
