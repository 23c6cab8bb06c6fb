/**
 * Makes X.509 certificates, version 3, with keys on the curve P-256. Node can read
 * certificates, but cannot make them.
 *
 * Source: RFC 5280, sections 4.1 and 4.2.1; DER is ITU-T X.690.
 */
import {
  createHash,
  createPrivateKey,
  createPublicKey,
  generateKeyPairSync,
  type KeyObject,
  randomBytes,
  sign,
} from "node:crypto";

/** A certificate and its key, in PEM. */
export interface Identity {
  readonly cert: string;
  readonly key: string;
}

/** The content of a certificate. */
interface Statement {
  readonly commonName: string;
  readonly days: number;
  readonly isAuthority: boolean;
}

const tags = { boolean: 0x01, integer: 0x02, bits: 0x03, octets: 0x04, oid: 0x06, utf8: 0x0c, time: 0x18 } as const;

function der(tag: number, ...parts: readonly Buffer[]): Buffer {
  const content = Buffer.concat(parts);
  const { length } = content;
  if (length < 0x80) return Buffer.concat([Buffer.from([tag, length]), content]);
  const digits = Buffer.from(length.toString(16).padStart(length > 0xff ? 4 : 2, "0"), "hex");
  return Buffer.concat([Buffer.from([tag, 0x80 | digits.length]), digits, content]);
}

const sequence = (...parts: readonly Buffer[]): Buffer => der(0x30, ...parts);
const oid = (hex: string): Buffer => der(tags.oid, Buffer.from(hex, "hex"));
/** 1.2.840.10045.4.3.2 */
const ecdsaWithSha256 = sequence(oid("2a8648ce3d040302"));

/** A name that consists only of a common name (2.5.4.3). */
function nameOf(commonName: string): Buffer {
  return sequence(der(0x31, sequence(oid("550403"), der(tags.utf8, Buffer.from(commonName)))));
}

function timeOf(ms: number): Buffer {
  const text = new Date(ms).toISOString().replaceAll(/[-:T]|\.\d+/g, "");
  // Years before 2050 have two digits.
  return Number(text.slice(0, 4)) < 2050 ? der(0x17, Buffer.from(text.slice(2))) : der(tags.time, Buffer.from(text));
}

const spki = (key: KeyObject): Buffer => key.export({ type: "spki", format: "der" });
/** The identifier of a key. A certificate contains that of its own key and that of its signer's. */
const keyNumber = (key: KeyObject): Buffer => createHash("sha256").update(spki(key)).digest().subarray(0, 20);

/**
 * The use of the key (2.5.29.15), whether it signs certificates (2.5.29.19), and the identifiers of both keys
 * (2.5.29.14 and 35).
 */
function extensionsOf(isAuthority: boolean, own: KeyObject, signer: KeyObject): Buffer {
  const critical = der(tags.boolean, Buffer.from([0xff]));
  // Bits from the left: 0 allows signatures, 5 allows signing certificates, 6 allows signing revocation lists.
  const uses = der(tags.bits, Buffer.from(isAuthority ? [0x01, 0x06] : [0x07, 0x80]));
  const constraints = sequence(...(isAuthority ? [critical] : []));
  return der(
    0xa3,
    sequence(
      sequence(oid("551d13"), critical, der(tags.octets, constraints)),
      sequence(oid("551d0f"), critical, der(tags.octets, uses)),
      sequence(oid("551d0e"), der(tags.octets, der(tags.octets, keyNumber(own)))),
      sequence(oid("551d23"), der(tags.octets, sequence(der(0x80, keyNumber(signer))))),
    ),
  );
}

function certificate(
  { commonName, days, isAuthority }: Statement,
  publicKey: KeyObject,
  issuer: string,
  signer: KeyObject,
): string {
  const now = Date.now();
  const day = 24 * 60 * 60 * 1_000;
  // The number must be positive, so its first bit is 0. Its first byte must not be 0.
  const serial = Buffer.concat([Buffer.from([0x40]), randomBytes(15)]);
  const statement = sequence(
    der(0xa0, der(tags.integer, Buffer.from([2]))),
    der(tags.integer, serial),
    ecdsaWithSha256,
    nameOf(issuer),
    // Clocks may differ, so the certificate is valid from a day ago.
    sequence(timeOf(now - day), timeOf(now + days * day)),
    nameOf(commonName),
    spki(publicKey),
    extensionsOf(isAuthority, publicKey, createPublicKey(signer)),
  );
  const signature = der(tags.bits, Buffer.from([0]), sign("sha256", statement, signer));
  const lines =
    sequence(statement, ecdsaWithSha256, signature)
      .toString("base64")
      .match(/.{1,64}/g) ?? [];
  return `-----BEGIN CERTIFICATE-----\n${lines.join("\n")}\n-----END CERTIFICATE-----\n`;
}

/** An authority that signs the certificates of others. */
export function authority(commonName: string, days: number): Identity {
  const { privateKey, publicKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const cert = certificate({ commonName, days, isAuthority: true }, publicKey, commonName, privateKey);
  return { cert, key: privateKey.export({ type: "pkcs8", format: "pem" }).toString() };
}

/** A certificate that an authority signs. */
export function signedBy(issuer: string, issuerKey: string, commonName: string, days: number): Identity {
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256" });
  const signer = createPrivateKey(issuerKey);
  const cert = certificate({ commonName, days, isAuthority: false }, createPublicKey(privateKey), issuer, signer);
  return { cert, key: privateKey.export({ type: "pkcs8", format: "pem" }).toString() };
}
