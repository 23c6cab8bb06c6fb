/** Reducers with and without a bug as algorithms that can be played: those of the museum, and the manual's changes. */
import type { Claim } from "../../../spec/claim.ts";
import type { Protocol } from "../../../spec/protocol.ts";
import type { PlayedAlgorithm } from "./game.ts";

interface Versions {
  /** The address of the exhibit, such as `museum/stale-vote` or `change/raft.one-vote-per-term`. */
  readonly path: string;
  readonly title: string;
  /** The claim that catches the bug. */
  readonly claim: Claim;
  readonly buggy: Protocol;
  readonly mended: Protocol;
}

/** The names of both versions of an exhibit, for use as algorithms. */
export function versionsOf(path: string): { readonly buggy: string; readonly mended: string } {
  const name = path.replace("/", "-");
  return { buggy: name, mended: `${name}-mended` };
}

/** The address of the exhibit that an algorithm is a version of; `null` if it is none. */
export function findPath(algorithm: string): string | null {
  const [, kind, name] = /^(museum|change)-(.*?)(?:-mended)?$/.exec(algorithm) ?? [];
  return kind === undefined ? null : `${kind}/${name}`;
}

/** Both versions of an algorithm, by their names. */
export function exhibited(
  { family: _, ...algorithm }: PlayedAlgorithm,
  { path, title, claim, buggy, mended }: Versions,
): Record<string, PlayedAlgorithm> {
  const names = versionsOf(path);
  const { witness: _witness, ...catching } = claim;
  const withProtocol = (protocol: Protocol): PlayedAlgorithm => ({
    ...algorithm,
    isExhibit: true,
    model: Object.create(algorithm.model, {
      protocol: { value: protocol, enumerable: true },
      claims: { value: [catching], enumerable: true },
    }),
    line: title,
  });
  return { [names.buggy]: withProtocol(buggy), [names.mended]: withProtocol(mended) };
}
