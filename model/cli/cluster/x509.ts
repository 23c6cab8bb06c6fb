/**
 * Makes X.509 certificates with keys on the curve P-256. Node can read certificates, but cannot make them.
 *
 * The library is large, and adds functions to the global `Reflect`. So import this file only when it is needed.
 */
import "reflect-metadata";
import { createPrivateKey, KeyObject, webcrypto } from "node:crypto";
import {
  AuthorityKeyIdentifierExtension,
  BasicConstraintsExtension,
  KeyUsageFlags,
  KeyUsagesExtension,
  type Name,
  SubjectKeyIdentifierExtension,
  X509Certificate,
  X509CertificateGenerator,
} from "@peculiar/x509";
import type { Identity } from "./authority.ts";

/** The authority that signs a certificate. */
interface Issuer {
  readonly name: Name | string;
  readonly key: webcrypto.CryptoKey;
  /** The identifier of its key. TLS compares it with the one in the authority's own certificate. */
  readonly keyId: string | undefined;
}

const hash = "SHA-256";
const dayMs = 24 * 60 * 60 * 1_000;

/** Creates an authority that signs the certificates of others. */
export function createAuthority(commonName: string, days: number): Promise<Identity> {
  return createIdentity(commonName, days, null);
}

/** Creates a certificate that an authority signs. The key of the authority is an RSA or an elliptic-curve key. */
export async function issueCertificate(authority: Identity, commonName: string, days: number): Promise<Identity> {
  const certificate = new X509Certificate(authority.cert);
  const jwk = createPrivateKey(authority.key).export({ format: "jwk" });
  const algorithm =
    jwk.crv === undefined ? { name: "RSASSA-PKCS1-v1_5", hash } : { name: "ECDSA", namedCurve: jwk.crv };
  return createIdentity(commonName, days, {
    name: certificate.subjectName,
    key: await webcrypto.subtle.importKey("jwk", jwk, algorithm, false, ["sign"]),
    keyId: certificate.getExtension(SubjectKeyIdentifierExtension)?.keyId,
  });
}

/** Creates a key and its certificate. Without an issuer, it is an authority and signs its own certificate. */
async function createIdentity(commonName: string, days: number, issuer: Issuer | null): Promise<Identity> {
  const keys = await webcrypto.subtle.generateKey({ name: "ECDSA", namedCurve: "P-256" }, true, ["sign", "verify"]);
  const subject = `CN=${commonName}`;
  const identifier = await SubjectKeyIdentifierExtension.create(keys.publicKey);
  const { name, key, keyId } = issuer ?? { name: subject, key: keys.privateKey, keyId: identifier.keyId };
  const uses = issuer === null ? KeyUsageFlags.keyCertSign | KeyUsageFlags.cRLSign : KeyUsageFlags.digitalSignature;
  const certificate = await X509CertificateGenerator.create({
    subject,
    issuer: name,
    // Clocks may differ, so the certificate is valid from a day ago.
    notBefore: new Date(Date.now() - dayMs),
    notAfter: new Date(Date.now() + days * dayMs),
    publicKey: keys.publicKey,
    signingKey: key,
    signingAlgorithm: { name: key.algorithm.name, hash },
    extensions: [
      new BasicConstraintsExtension(issuer === null, undefined, true),
      new KeyUsagesExtension(uses, true),
      identifier,
      ...(keyId === undefined ? [] : [new AuthorityKeyIdentifierExtension(keyId)]),
    ],
  });
  return {
    cert: `${certificate.toString("pem")}\n`,
    key: KeyObject.from(keys.privateKey).export({ type: "pkcs8", format: "pem" }).toString(),
  };
}
