/** Certificates for tests, also wrong ones that the command `certificates` would never make. */
import "reflect-metadata";
import { KeyObject, webcrypto } from "node:crypto";
import {
  BasicConstraintsExtension,
  ExtendedKeyUsage,
  ExtendedKeyUsageExtension,
  type JsonGeneralName,
  SubjectAlternativeNameExtension,
  X509CertificateGenerator,
} from "@peculiar/x509";

export interface CertificateOptions {
  /** Such as `CN=process-1`; empty by default. */
  readonly subject?: string;
  /** An alternative name, such as `DNS:localhost` or `IP:127.0.0.1`. */
  readonly alternative?: string;
  /** The days until it expires. With -1, it expired yesterday. */
  readonly days?: number;
  readonly usages?: readonly (keyof typeof ExtendedKeyUsage)[];
}

/** An authority. Certificates and keys are in the format PEM. */
export interface TestAuthority {
  readonly cert: Buffer;
  issue(options: CertificateOptions): Promise<{ readonly cert: Buffer; readonly key: Buffer }>;
}

const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" } as const;
const createKeys = (): Promise<webcrypto.CryptoKeyPair> =>
  webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
const inDays = (days: number): Date => new Date(Date.now() + days * 86_400_000);

function parseName(alternative: string): JsonGeneralName {
  const [type, value] = alternative.split(":");
  return { type: type === "IP" ? "ip" : "dns", value: value! };
}

export async function createTestAuthority(name: string): Promise<TestAuthority> {
  const own = await createKeys();
  const signed = {
    issuer: `CN=${name}`,
    signingKey: own.privateKey,
    signingAlgorithm: algorithm,
    notBefore: inDays(-2),
  };
  const ownCertificate = await X509CertificateGenerator.create({
    ...signed,
    subject: signed.issuer,
    publicKey: own.publicKey,
    notAfter: inDays(2),
    extensions: [new BasicConstraintsExtension(true, undefined, true)],
  });
  return {
    cert: Buffer.from(ownCertificate.toString("pem")),
    async issue({ subject = "", alternative, days = 2, usages = ["serverAuth", "clientAuth"] }) {
      const { publicKey, privateKey } = await createKeys();
      const names =
        alternative === undefined ? [] : [new SubjectAlternativeNameExtension([parseName(alternative)], true)];
      const certificate = await X509CertificateGenerator.create({
        ...signed,
        subject,
        publicKey,
        notAfter: inDays(days),
        extensions: [...names, new ExtendedKeyUsageExtension(usages.map((usage) => ExtendedKeyUsage[usage]))],
      });
      return {
        cert: Buffer.from(certificate.toString("pem")),
        key: Buffer.from(KeyObject.from(privateKey).export({ type: "pkcs8", format: "pem" })),
      };
    },
  };
}
