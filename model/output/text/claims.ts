/** The names of claims in reports. */

/**
 * The name of a claim as it is shown beside its verdict.
 *
 * @remarks
 * The name of a `never` claim says what must not happen. Without this prefix, *holds* would mean the opposite.
 */
export function claimInWords(name: string, kind: string | undefined): string {
  return kind === "never" ? `never: ${name}` : name;
}
