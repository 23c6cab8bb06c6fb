/** How interfaces, overloads and shared exports look on the page of a module. */
import { type DeclarationReflection, type DefaultThemeRenderContext, JSX, type ReferenceReflection } from "typedoc";
import { firstParagraph, linkTo, parts } from "./parts.ts";

/** The declaration and the comment of an interface. TypeDoc adds its fields below. */
export function showInterface(context: DefaultThemeRenderContext, shown: DeclarationReflection): JSX.Element {
  return JSX.createElement(
    JSX.Fragment,
    null,
    context.reflectionPreview(shown),
    context.commentSummary(shown),
    shown.typeParameters?.length ? context.typeParameters(shown.typeParameters) : null,
    context.commentTags(shown),
    context.memberSources(shown),
  );
}

/** With more signatures, a function shows only its first until the reader asks for the others. */
const mostOpenSignatures = 2;

/**
 * The signatures of a function.
 *
 * @param show - TypeDoc's way to show all signatures of a function
 */
export function showSignatures(
  shown: DeclarationReflection,
  show: (reflection: DeclarationReflection) => JSX.Element,
): JSX.Element {
  const { signatures = [] } = shown;
  if (signatures.length <= mostOpenSignatures) return show(shown);
  const showOnly = (some: typeof signatures): JSX.Element =>
    show(Object.create(shown, { signatures: { value: some } }));
  const others = signatures.slice(1);
  const summary = JSX.createElement("summary", null, `${others.length} more signatures`);
  const fold = JSX.createElement("details", { class: "overloads" }, summary, showOnly(others));
  return JSX.createElement(JSX.Fragment, null, showOnly(signatures.slice(0, 1)), fold);
}

/** The summary of an export that is described elsewhere, and a link to that place. */
export function showSharedExport(context: DefaultThemeRenderContext, shown: ReferenceReflection): JSX.Element {
  const target = shown.getTargetReflectionDeep() as DeclarationReflection;
  const comment = target.comment ?? target.signatures?.[0]?.comment;
  const text = parts(firstParagraph(comment?.summary), " See ", linkTo(target, target.name, "@linkcode"), ".");
  return JSX.createElement(JSX.Fragment, null, context.displayParts(text));
}
