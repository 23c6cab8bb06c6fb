/** Links as they are typed: `1-2` for both directions, `1:2` only from 1 to 2. */
import { InputError, type Link } from "../../checker/index.ts";

/**
 * Reads links such as `1-2,2:3`.
 *
 * @throws InputError if one of them is not a link, or is given twice
 */
export function linksFrom(text: string): readonly Link[] {
  const links = text.split(",").flatMap(linkFrom);
  const twice = links.find((link, i) => links.findIndex((other) => other.join() === link.join()) !== i);
  if (twice !== undefined) {
    throw new InputError(
      "option-links",
      `check: --links “${text}” has the link from ${twice[0]} to ${twice[1]} twice\nGive it once; 1-2 is both ways.`,
    );
  }
  return links;
}

function linkFrom(text: string): readonly Link[] {
  const [, one, how, other] = /^\s*(\d+)\s*([-:])\s*(\d+)\s*$/.exec(text) ?? [];
  if (one === undefined || other === undefined || Number(one) === Number(other)) {
    throw new InputError(
      "option-links",
      `check: --links has “${text}”, which is not a link between two processes\nFor example, --links 1-2,2:3 is a link between 1 and 2 in both directions, and one from 2 to 3.`,
    );
  }
  const link: Link = [Number(one), Number(other)];
  return how === ":" ? [link] : [link, [link[1], link[0]]];
}

/** Links in the form of `--links`. A link in both directions is a single entry. */
export function linksAsTyped(links: readonly Link[]): string {
  return written(links, "-", ":").join(",");
}

/** Links for reports, such as `1–2, 2→3`. */
export function linksInWords(links: readonly Link[]): string {
  return links.length === 0 ? "no links" : `links ${written(links, "–", "→").join(", ")} only`;
}

function written(links: readonly Link[], bothWays: string, oneWay: string): readonly string[] {
  const has = (from: number, to: number): boolean => links.some((link) => link[0] === from && link[1] === to);
  return links.flatMap(([from, to]) => {
    if (!has(to, from)) return [`${from}${oneWay}${to}`];
    return from < to ? [`${from}${bothWays}${to}`] : [];
  });
}

/** The links of a scenario, or that each of them was the missing one. */
export function describeLinks(links: readonly Link[], coversAllLinks = false): string {
  return coversAllLinks ? "each link missing in turn" : linksInWords(links);
}
