/// <reference lib="dom" />
/**
 * Answers in the search dialog of TypeDoc, which opens it and has its keys. The script takes the place of TypeDoc's own
 * index, so that TypeDoc finds none, and leaves the answers to it.
 */
import { type Search, searchIn } from "./ranking.ts";
import type { Section } from "./section.ts";
import { withoutFillers } from "./words.ts";

declare global {
  interface Window {
    /** All sections as JSON, compressed, in base64: a page that was opened from disk can load scripts only. */
    interregnumSections?: string;
  }
}

const mostAnswers = 12;
/** How much of a section is shown, in characters. */
const excerptLength = 110;

const base = document.documentElement.dataset["base"] ?? "./";
const part = (name: string): HTMLElement => document.getElementById(`tsd-search-${name}`)!;

function begin(): void {
  const input = part("input") as HTMLInputElement;
  let search: Promise<Search> | undefined;
  /** Returns whether the answers to the current question are shown. */
  const answer = async (): Promise<boolean> => {
    const query = input.value;
    search ??= loaded();
    const find = await search.catch(() => undefined);
    if (find === undefined) {
      search = undefined;
      say("The search index cannot be loaded. Press Enter to try again.");
      return false;
    }
    // Somebody who types on is answered later.
    if (query !== input.value) return false;
    show(query.trim(), query.trim() === "" ? [] : find(query, mostAnswers));
    return true;
  };
  input.addEventListener("focus", answer);
  input.addEventListener("input", answer);
  // TypeDoc's Enter opens only an answer that the arrow keys have chosen.
  input.addEventListener("keydown", async ({ key, isComposing }) => {
    if (key !== "Enter" || isComposing || input.getAttribute("aria-activedescendant")) return;
    if (await answer()) part("results").querySelector("a")?.click();
  });
  part("results").addEventListener("click", closeForAnswer);
  // The dialog may have been opened before this script came.
  if (document.activeElement === input) void answer();
}

/** An answer on the current page loads no other page, so the dialog would stay in front of it. */
function closeForAnswer({ target, ctrlKey, metaKey, shiftKey }: MouseEvent): void {
  const opensElsewhere = ctrlKey || metaKey || shiftKey;
  if (opensElsewhere || (target as Element).closest("a") === null) return;
  // On this event TypeDoc also removes its overlay, and lets the page scroll again.
  document.getElementById("tsd-search")!.dispatchEvent(new Event("cancel"));
}

/** Loads the sections when somebody searches for the first time. */
async function loaded(): Promise<Search> {
  await new Promise((resolve, reject) => {
    const script = document.createElement("script");
    script.src = `${base}assets/sections.js`;
    script.onload = resolve;
    script.onerror = reject;
    document.head.append(script);
  });
  const bytes = Uint8Array.from(atob(window.interregnumSections!), (sign) => sign.charCodeAt(0));
  const text = new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip")));
  return searchIn((await text.json()) as readonly Section[]);
}

function show(query: string, answers: readonly Section[]): void {
  say(query !== "" && answers.length === 0 ? `Nothing found for “${query}”.` : "");
  const results = part("results");
  results.replaceChildren(...answers.map((section, i) => option(section, i, query)));
  results.dataset["query"] = query;
  // The keys have chosen none of the new answers.
  part("input").removeAttribute("aria-activedescendant");
}

function say(text: string): void {
  const line = document.createElement("div");
  line.textContent = text;
  part("status").replaceChildren(...(text === "" ? [] : [line]));
}

function option({ url, way, heading, text }: Section, place: number, query: string): HTMLElement {
  const item = document.createElement("li");
  item.id = `tsd-search-answer-${place}`;
  item.role = "option";
  item.ariaSelected = "false";
  const link = document.createElement("a");
  link.href = base + url;
  link.tabIndex = -1;
  const pages = way.at(-1) === heading ? way.slice(0, -1) : way;
  link.append(element("strong", heading), element("small", pages.join(" › ")), marked(excerpt(text, query), query));
  item.append(link);
  return item;
}

/** The part of a text with the first word of the query. */
function excerpt(text: string, query: string): string {
  const at = Math.max(0, text.toLowerCase().search(pattern(query)));
  const start = at < excerptLength / 2 ? 0 : text.indexOf(" ", at - excerptLength / 3) + 1;
  const end = text.indexOf(" ", start + excerptLength);
  return `${start > 0 ? "… " : ""}${end < 0 ? text.slice(start) : `${text.slice(start, end)} …`}`;
}

function marked(text: string, query: string): HTMLElement {
  const line = document.createElement("span");
  const words = new RegExp(`(${pattern(query).source})`, "gi");
  line.append(...text.split(words).map((piece, i) => (i % 2 === 1 ? element("mark", piece) : piece)));
  return line;
}

/** Any word of the query, or a text that is nowhere if it has none. */
function pattern(query: string): RegExp {
  const words = withoutFillers(query).match(/[\p{L}\p{N}]{2,}/gu) ?? [];
  return new RegExp(words.length === 0 ? "$^" : words.join("|"), "i");
}

function element(name: string, text: string): HTMLElement {
  const made = document.createElement(name);
  made.textContent = text;
  return made;
}

if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", begin);
else begin();
