/** How another thread finds the entries of one protocol. They have functions, so they cannot be sent to it. */
import type { Entry } from "../../../catalogue/entry.ts";
import { registry } from "../../../catalogue/registry.ts";
import { entriesFor } from "../../../matrix/any-protocol.ts";
import type { Subject } from "../../load/subject.ts";
import { isUnchanged } from "../../load/unchanged.ts";
import { type everyCrisisOptions, readProtocol } from "../../options/every-crisis.ts";
import type { Given } from "../../options/options.ts";
import { modelOf, type WorkerArgument } from "../../options/worker-model.ts";
import { isForeignLoaded } from "../../process/calls.ts";

/** The protocol and its options, as the user has typed them. */
export interface EntrySource extends WorkerArgument {
  readonly given: Given<typeof everyCrisisOptions>;
}

/** Whether a thread would load the same protocol. Another program is not started once for each thread. */
export function canLoadAgain(subject: Subject): boolean {
  return subject.isBuiltIn ? isUnchanged(subject) : !isForeignLoaded();
}

/** Loads the entries in another thread, after the first one has found them. */
export async function loadEntries(source: EntrySource): Promise<readonly Entry[]> {
  const { argument, given } = source;
  const model = await modelOf({ ...source, isTracked: true });
  const algorithm = Object.hasOwn(registry, argument) ? registry[argument] : undefined;
  const subject = { name: argument, title: argument, line: "", bounds: {}, ...algorithm, model };
  return entriesFor(readProtocol(argument, { ...subject, isBuiltIn: algorithm !== undefined }, given), true);
}
