/** Decodes files as browsers do: as UTF-8, unless a byte-order mark says UTF-16, which PowerShell writes. */
import { getBOMEncoding, legacyHookDecode } from "@exodus/bytes/encoding-lite.js";
import { checkHeap } from "../../output/input/limits.ts";
import { type InputFile, readBytes, readInChunks } from "./read-bytes.ts";

/**
 * The text of a file, without its byte-order mark.
 *
 * @throws InputError if it cannot be read or is too large
 */
export function readText(file: InputFile): string {
  const bytes = readBytes(file);
  checkHeap(file.path, 2 * bytes.length);
  return legacyHookDecode(bytes);
}

/** Like {@link readText}, but in pieces. A host can write a log that is longer than the longest string. */
export function* readPieces(file: InputFile): Generator<string, void> {
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  for (const chunk of readInChunks(file)) {
    decoder ??= new TextDecoder(getBOMEncoding(chunk) ?? "utf-8");
    yield decoder.decode(chunk, { stream: true });
  }
  if (decoder !== undefined) yield decoder.decode();
}
