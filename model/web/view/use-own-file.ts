import { useEffect, useState } from "preact/hooks";

/**
 * Loads the page again when the file with the user's own protocol is saved. The address keeps the run.
 *
 * @param thrown - the message of the error that the file has thrown while it was loaded, or `null`
 * @returns why the file could not be used, or `null`
 */
export function useOwnFile(thrown: string | null): string | null {
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    // The script is empty if the file has never compiled.
    if (document.querySelector('script[src="own.js"]') === null) return;
    const events = new EventSource("events");
    events.addEventListener("saved", () => location.reload());
    events.addEventListener("problem", ({ data }) => setProblem(String(JSON.parse(data))));
    return () => events.close();
  }, []);
  if (problem === null) return thrown === null ? null : `Your file throws an error when it is loaded: ${thrown}`;
  const hasEarlier = "interregnumOwn" in self && thrown === null;
  return `Your file does not compile.${hasEarlier ? " The page shows an earlier version of it." : ""}\n\n${problem}`;
}
