/**
 * Titles of built-in claims. The name of a released claim cannot change, since commands and stored files use it. If the
 * name is misleading or hard to read, reports and pages show a title instead.
 *
 * A title is stored under a symbol, so it cannot clash with a key of a user's claim. It records the name that it
 * replaces, so a renamed copy, as in `{ ...claim, name: "mine" }`, does not inherit it.
 */

const key: symbol = /* @__PURE__ */ Symbol.for("interregnum.title");

/**
 * Gives a title to the claim of this name. Spread the result into the claim or into its optional parts.
 *
 * @param title - a statement that is true if the claim holds, also for a `never` claim
 */
export function titled(name: string, title: string): object {
  return { [key]: [name, title] };
}

/** The title of a claim, if it has one. */
export function findTitle(claim: { readonly name: string }): string | undefined {
  const [name, title]: readonly string[] = Reflect.get(claim, key) ?? [];
  return name === claim.name ? title : undefined;
}

/** The fields with which a result names its claim. */
export function identifyClaim(claim: { readonly name: string }): { readonly claim: string; readonly title?: string } {
  const title = findTitle(claim);
  return title === undefined ? { claim: claim.name } : { claim: claim.name, title };
}
