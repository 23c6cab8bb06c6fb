import { useEffect, useState } from "preact/hooks";

/** The part of a frame that must be on the screen. With less, an election would be over before the reader sees it. */
const leastShare = 0.4;

/** Whether the reader sees enough of this page, which is in a frame of another page. */
export function useIsInSight(): boolean {
  const [isInSight, setIsInSight] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((all) => setIsInSight(all.at(-1)!.intersectionRatio >= leastShare), {
      threshold: leastShare,
    });
    observer.observe(document.documentElement);
    return () => observer.disconnect();
  }, []);
  return isInSight;
}
