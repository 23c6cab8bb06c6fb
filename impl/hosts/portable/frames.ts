/**
 * The format of messages between two hosts: frames, each a text of JSON.
 *
 * Every frame contains the version of this format, the cluster, the sender with its incarnation,
 * and the receiver. Every part of a frame is checked before it is used.
 */
import { fromJson, toJson } from "../../../spec/values.ts";
import type { ProcessId } from "../../../spec/vocabulary.ts";

/** The version of the format of frames. */
export const wireVersion = 1;

/** The version of the greeting: a `hello`, then `terms`, then pulses. A process with a lower one is refused. */
export const greeting = 2;

/** The longest JSON of a frame, in bytes. */
export const mostBytes = 65_536;

/** The content of a frame. */
export interface Frame {
  readonly cluster: string;
  readonly from: ProcessId;
  /** The incarnation of the sender. */
  readonly incarnation: number;
  readonly to: ProcessId;
  /**
   * The incarnation of the receiver; `null` if the sender knew of none. In a hello, the version of
   * the sender's greeting. In a pulse, the sender's news.
   */
  readonly toIncarnation: number | null;
  readonly kind: FrameKind;
  /** The message. In a hello, the name of the protocol. */
  readonly content: unknown;
}

const kinds = ["hello", "terms", "pulse", "refusal", "message", "observe", "leader", "probe"] as const;

/**
 * The type of a frame. The first one on a connection, from both ends, is a `hello`. `terms` contain
 * the configuration of the sender, a `pulse` is a sign of life, and a `refusal` says why the sender
 * closes the connection.
 *
 * An observer sends an `observe` instead of a hello, and nothing else. It gets a `leader` when the
 * leader changes, and every beat.
 *
 * A process that looks for a twin sends a `probe` instead of a hello, and gets one back.
 */
export type FrameKind = (typeof kinds)[number];

/** Why bytes are refused. */
export type FrameRefusal = "oversized frame" | "garbage" | "another version";

/** The text of a frame; `null` if it would be too long. */
export function formatFrame(frame: Frame): string | null {
  const { cluster, from, incarnation, to, toIncarnation, kind } = frame;
  const content = kind === "message" ? toJson(frame.content) : frame.content;
  const text = JSON.stringify([wireVersion, cluster, from, incarnation, to, toIncarnation, kind, content]);
  return isTooLong(text) ? null : text;
}

/** A unit of UTF-16 takes one to three bytes. */
function isTooLong(text: string): boolean {
  return text.length > mostBytes || (3 * text.length > mostBytes && new TextEncoder().encode(text).length > mostBytes);
}

/** The frame in a text, or why it is refused. */
export function parseFrame(body: string): Frame | FrameRefusal {
  if (typeof body !== "string") return "garbage";
  if (body.length > mostBytes) return "oversized frame";
  let parts: unknown;
  try {
    parts = JSON.parse(body);
    // This throws, too, if the text is nested more deeply than the stack allows.
    if (body.includes('"$')) parts = fromJson(parts);
  } catch {
    return "garbage";
  }
  if (!Array.isArray(parts) || parts.length === 0) return "garbage";
  // A later version may have other parts, but its number must stay in this place.
  if (parts[0] !== wireVersion) return Number.isSafeInteger(parts[0]) ? "another version" : "garbage";
  if (parts.length !== 8) return "garbage";
  const [, cluster, from, incarnation, to, toIncarnation, kind, content] = parts as readonly unknown[];
  const isFine =
    typeof cluster === "string" &&
    Number.isSafeInteger(from) &&
    Number.isSafeInteger(to) &&
    Number.isSafeInteger(incarnation) &&
    (toIncarnation === null || Number.isSafeInteger(toIncarnation)) &&
    (kinds as readonly unknown[]).includes(kind);
  if (!isFine) return "garbage";
  return { cluster, from, incarnation, to, toIncarnation, kind, content } as Frame;
}
