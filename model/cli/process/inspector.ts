/**
 * Evaluates an expression in another thread of this process through the inspector.
 * The inspector can interrupt any code, even an infinite loop, as it does for a
 * debugger.
 */
import { Session } from "node:inspector";

/** Starts to evaluate an expression, and does not wait for the result. */
export type Evaluate = (expression: string) => void;

/** Evaluates in the main thread. To be called in another thread. */
export function inMainThread(): Evaluate {
  const session = new Session();
  session.connectToMainThread();
  return (expression) => session.post("Runtime.evaluate", { expression });
}

/** The part of another thread's answer that is used here. */
interface Answer {
  readonly result?: { readonly result?: { readonly value?: unknown }; readonly exceptionDetails?: unknown };
}

/**
 * Evaluates in all other threads that have answered the previous request.
 * To be called in the main thread.
 *
 * @param onText - called with each answer that is a string
 */
export function inOtherThreads(onText: (text: string) => void): Evaluate {
  const session = new Session();
  const idle = new Set<string>();
  session.connect();
  session.on("NodeWorker.attachedToWorker", ({ params }) => void idle.add(params.sessionId));
  session.on("NodeWorker.detachedFromWorker", ({ params }) => void idle.delete(params.sessionId));
  session.on("NodeWorker.receivedMessageFromWorker", ({ params: { sessionId, message } }) => {
    idle.add(sessionId);
    const { result } = JSON.parse(message) as Answer;
    const text = result?.result?.value;
    // A failed evaluation also has a text, such as "illegal access". It does not name a call.
    if (typeof text === "string" && result?.exceptionDetails === undefined) onText(text);
  });
  session.post("NodeWorker.enable", { waitForDebuggerOnStart: false });
  return (expression) => {
    const message = JSON.stringify({ id: 1, method: "Runtime.evaluate", params: { expression } });
    for (const sessionId of [...idle]) {
      idle.delete(sessionId);
      session.post("NodeWorker.sendMessageToWorker", { sessionId, message });
    }
  };
}

/** Asks the inspector of the calling thread, which answers at once. */
export function inThisThread(): { ask<T>(method: string, parameters?: object): T; close(): void } {
  const session = new Session();
  session.connect();
  const ask = <T>(method: string, parameters: object = {}): T => {
    const answers: { readonly error: Error | null; readonly result: unknown }[] = [];
    session.post(method, parameters, (error, result) => answers.push({ error, result }));
    if (answers[0]!.error !== null) throw answers[0]!.error;
    return answers[0]!.result as T;
  };
  return { ask, close: () => session.disconnect() };
}
