/** Whole frames as bytes, for tests that play a process on a socket. */
import { Decoder, encodeText } from "../node/frames.ts";
import { type Frame, type FrameRefusal, formatFrame, parseFrame } from "../portable/frames.ts";

/** The bytes of a frame; `null` if it would be too long. */
export function encoded(frame: Frame): Buffer | null {
  const text = formatFrame(frame);
  return text === null ? null : encodeText(text);
}

/** Reads frames up to the first that is refused, as a connection does. */
export class FrameReader {
  readonly #decoder = new Decoder();
  #refusal: FrameRefusal | null = null;

  push(bytes: Buffer): { readonly frames: readonly Frame[]; readonly refusal: FrameRefusal | null } {
    const { texts, isOversized } = this.#decoder.push(bytes);
    const frames: Frame[] = [];
    for (const frame of texts.map(parseFrame)) {
      if (typeof frame === "string") this.#refusal ??= frame;
      else if (this.#refusal === null) frames.push(frame);
    }
    if (isOversized) this.#refusal ??= "oversized frame";
    return { frames, refusal: this.#refusal };
  }
}
