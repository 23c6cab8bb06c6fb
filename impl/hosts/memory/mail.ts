import type { ProcessId } from "../../../spec/vocabulary.ts";

/** A message in flight, with the incarnations of its sender and receiver. */
export interface Mail {
  readonly from: ProcessId;
  readonly incarnation: number;
  readonly to: ProcessId;
  readonly toIncarnation: number | null;
  readonly message: unknown;
}
