import type { RefObject } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

/** The least width of a drawing, in pixels. Elements have no width before the page has its layout. */
const least = 240;

/** The current width of an element, in pixels. Drawings are made for this width, so that their text stays readable. */
export function useWidth(element: RefObject<HTMLElement | null>, first: number): number {
  const [width, setWidth] = useState(first);
  useLayoutEffect(() => {
    const { current } = element;
    if (current === null) return;
    const observer = new ResizeObserver(([entry]) => setWidth(Math.max(least, Math.round(entry!.contentRect.width))));
    setWidth(Math.max(least, Math.round(current.clientWidth)));
    observer.observe(current);
    return () => observer.disconnect();
  }, []);
  return width;
}
