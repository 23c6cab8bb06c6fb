import { useEffect, useState } from "preact/hooks";

/**
 * Loads the page again when the file with the user's own protocol is saved. The address keeps the run.
 *
 * @returns why the file could not be used, or `null`
 */
export function useOwnFile(): string | null {
  const [problem, setProblem] = useState<string | null>(null);
  useEffect(() => {
    if (!("interregnumOwn" in self)) return;
    const events = new EventSource("events");
    events.addEventListener("saved", () => location.reload());
    events.addEventListener("problem", ({ data }) => setProblem(String(JSON.parse(data))));
    return () => events.close();
  }, []);
  return problem;
}
