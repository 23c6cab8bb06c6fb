/**
 * Keeps the user's place. Controls come and go with each step, and a new run has new ones. A browser then drops the
 * keyboard's focus to the top of the page.
 */
import { useEffect } from "preact/hooks";

const controls = "a[href], button, select, input, summary";
const choices = ".next .choice";

/** A focused control, and what is known of it once it is gone. */
interface Focus {
  readonly control: Element;
  readonly name: string;
  readonly card: HTMLElement | null;
  readonly isChoice: boolean;
}

/** What a control is called, which stays the same when it is made again. */
function nameControl(control: Element): string {
  return `${control.tagName} ${control.getAttribute("aria-label") ?? control.textContent}`;
}

function isUsable(control: Element): boolean {
  return control.isConnected && !control.matches(":disabled");
}

/**
 * If the focused control is gone or disabled, the focus goes to one of the same name, or from a choice to the first
 * choice. Without one, it goes to the card that the control was in, or else to the heading of the page.
 */
export function useKeptFocus(): void {
  useEffect(() => {
    let last: Focus | null = null;
    const remember = ({ target }: FocusEvent): void => {
      const control = target as Element;
      last = {
        control,
        name: nameControl(control),
        card: control.closest("section"),
        isChoice: control.matches(choices),
      };
    };
    const restore = (): void => {
      if (last === null || isUsable(last.control)) return;
      const { control, name, card, isChoice } = last;
      if (![document.body, control].includes(document.activeElement ?? document.body)) return;
      const twin = [...document.querySelectorAll<HTMLElement>(controls)].find(
        (one) => isUsable(one) && nameControl(one) === name,
      );
      const heir = twin ?? (isChoice ? document.querySelector<HTMLElement>(choices) : null);
      const next = heir ?? (card?.isConnected === true ? card : document.querySelector<HTMLElement>("h1"));
      if (next === null) return;
      if (next !== heir) next.tabIndex = -1;
      next.focus({ preventScroll: true });
    };
    // After a click on nothing, the focus stays away.
    const forget = (): void => {
      last = null;
    };
    const observer = new MutationObserver(restore);
    observer.observe(document.body, { subtree: true, childList: true, attributeFilter: ["disabled"] });
    addEventListener("focusin", remember);
    addEventListener("pointerdown", forget);
    return () => {
      observer.disconnect();
      removeEventListener("focusin", remember);
      removeEventListener("pointerdown", forget);
    };
  }, []);
}

/** Where the user has left a list: how far it was scrolled, and the address of the link that had the focus. */
export interface Place {
  readonly scrolled: number;
  readonly link: string | null;
}

export function readPlace(): Place {
  return { scrolled: scrollY, link: document.activeElement?.closest("main a")?.getAttribute("href") ?? null };
}

/** Goes back to a place, or to the top of a page that was not left before. */
export function returnTo(place: Place | undefined): void {
  scrollTo(0, place?.scrolled ?? 0);
  const links = [...document.querySelectorAll<HTMLElement>("main a[href]")];
  links.find((link) => link.getAttribute("href") === place?.link)?.focus({ preventScroll: true });
}

/** Scrolls to the picture before something plays in it. On a narrow screen, the buttons that start that are below it. */
export function showStage(): void {
  const stage = document.querySelector(".stage");
  if (stage !== null && stage.getBoundingClientRect().top < 0) stage.scrollIntoView();
}
