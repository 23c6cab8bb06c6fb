/** Finds out which process a certificate names, and says what is wrong with one. */
import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { HostError } from "../portable/error.ts";
import type { Address } from "./addresses.ts";
import type { Credentials } from "./credentials.ts";

/** The extended key usages of RFC 5280, section 4.2.1.12. */
const usages = { serverAuth: "1.3.6.1.5.5.7.3.1", clientAuth: "1.3.6.1.5.5.7.3.2" } as const;

/** What a process needs its certificate for: to accept connections, or to open them. */
export type Usage = keyof typeof usages;

const remedies = {
  time: "Renew it, or set the clock. If credentials is a function, a renewal needs no restart.",
  authority: "Give all processes the same ca, and certificates that it has signed.",
  usage: "Issue it with the extended key usages serverAuth and clientAuth, or with none.",
} as const;

/** Errors of OpenSSL's verification, by their codes in the documentation of `node:tls`. */
const faults: readonly (readonly [code: RegExp, what: string, remedy: string])[] = [
  [/^CERT_HAS_EXPIRED$/, "has expired, or that of its authority has", remedies.time],
  [/^CERT_NOT_YET_VALID$/, "is not valid yet, or that of its authority is not", remedies.time],
  [/^INVALID_PURPOSE$/, "lacks a key usage", remedies.usage],
  [
    /^UNABLE_TO_(GET_ISSUER|VERIFY_LEAF)|SELF_SIGNED|^CERT_SIGNATURE_FAILURE$/,
    "is not signed by the authority in ca",
    remedies.authority,
  ],
];

/**
 * The error for a certificate that TLS has refused.
 *
 * @param whose - such as `process web-1`
 */
export function describeRefusal(whose: string, code: string): HostError {
  const [, what = `is refused: ${code}`, remedy = remedies.authority] = faults.find(([is]) => is.test(code)) ?? [];
  return new HostError("certificate", `the certificate of ${whose} ${what}\n${remedy}`);
}

/** The names that only this process may have as a subject alternative name. */
function listNames(name: string, addresses: ReadonlyMap<string, Address>): readonly string[] {
  const namesOf = (each: string): readonly string[] => [`process-${each}`, each, addresses.get(each)?.host ?? each];
  const others = [...addresses.keys()].filter((other) => other !== name).flatMap(namesOf);
  const taken = new Set(others.map((other) => other.toLowerCase()));
  return [...new Set(namesOf(name))].filter((one) => !taken.has(one.toLowerCase()));
}

/** The error for a certificate that does not name this process; `null` if it does. A wildcard names nobody. */
export function findNameFault(
  certificate: X509Certificate,
  name: string,
  addresses: ReadonlyMap<string, Address>,
): HostError | null {
  const commonName = certificate.toLegacyObject().subject?.CN;
  if (commonName === `process-${name}`) return null;
  const names = listNames(name, addresses);
  const has = (one: string): boolean =>
    (isIP(one) === 0
      ? certificate.checkHost(one, { subject: "never", wildcards: false })
      : certificate.checkIP(one)) !== undefined;
  const isOfAnother = [...addresses.keys()].some((other) => commonName === `process-${other}`);
  if (!isOfAnother && names.some(has)) return null;
  const found = `common name ${commonName ?? "none"}, alternative names ${certificate.subjectAltName ?? "none"}`;
  return new HostError(
    "certificate",
    `the certificate of process ${name} does not name it: ${found}\nIssue it with the common name process-${name}, or with one of the alternative names ${names.join(", ")}.`,
  );
}

/** What the others will refuse in the certificate of this process. TLS does not tell the end whose certificate it is. */
export function findOwnFaults(
  { cert, ca }: Credentials,
  name: string,
  addresses: ReadonlyMap<string, Address>,
  needed: readonly Usage[],
): readonly HostError[] {
  const chain = parseAll(cert);
  const [own] = chain;
  if (own === undefined) return [];
  const describe = (what: string, remedy: string): HostError =>
    new HostError("certificate", `the certificate of this process, ${name}, ${what}\n${remedy}`);
  // `keyUsage` of Node is the extended key usage.
  const missing = needed.filter((usage) => own.keyUsage?.includes(usages[usage]) === false);
  const authorities = parseAll(ca);
  const isSigned = chain.some((one) => authorities.some((by) => one.checkIssued(by) || one.raw.equals(by.raw)));
  return [
    Date.parse(own.validTo) < Date.now() && describe(`has expired on ${own.validTo}`, remedies.time),
    Date.parse(own.validFrom) > Date.now() && describe(`is not valid before ${own.validFrom}`, remedies.time),
    missing.length > 0 && describe(`lacks the key usage ${missing.join(" and ")}`, remedies.usage),
    authorities.length > 0 &&
      !isSigned &&
      describe(
        `is not signed by the authority in ca, but by ${own.issuer?.replaceAll("\n", ", ")}`,
        remedies.authority,
      ),
    findNameFault(own, name, addresses),
  ].filter((fault) => fault instanceof HostError);
}

/** The certificates in a text in PEM format. TLS ignores what follows a damaged one in `ca`, so this does not throw. */
function parseAll(pem: unknown): readonly X509Certificate[] {
  const blocks = String(pem).match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
  return blocks.flatMap((block) => {
    try {
      return [new X509Certificate(block)];
    } catch {
      return [];
    }
  });
}
