/** Reads XML with a strict parser that is independent of the code that writes it. */
import { parseXml, XmlElement } from "@rgrove/parse-xml";

/**
 * The top element of an XML document.
 *
 * @throws Error with the place where the document is not well-formed
 */
export function readXml(document: string): XmlElement {
  return parseXml(document).root!;
}

/** An element and all elements inside it, outer ones first. */
export function elementsOf(element: XmlElement): readonly XmlElement[] {
  return [element, ...element.children.flatMap((child) => (child instanceof XmlElement ? elementsOf(child) : []))];
}
