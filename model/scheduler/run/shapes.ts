/**
 * What the calls of each method are, as far as runs have shown. JavaScript does not say whether a method is a request,
 * or what a function among its arguments is for. Its behaviour does. A run that teaches something is discarded, and
 * repeated with that knowledge.
 */
import type { AnyFunction } from "./values.ts";

/** What is known of a method, or of a function at one place among its arguments. */
export interface Shape {
  /** The name in messages. */
  readonly name: string;
  /** The run in which it was first seen. */
  readonly run: number;
  /**
   * A method is a `request` if it returns a promise, and `immediate` if a process uses its result without waiting.
   *
   * A function is a `callback` if it gets an error or a result, once; a `body` if the method waits for it; and `inline`
   * if it is a method of an argument whose result is needed at once.
   */
  kind: "unknown" | "request" | "immediate" | "callback" | "listener" | "body" | "inline";
  /** Whether a process has waited for the method. */
  isAwaited: boolean;
  /** Why its calls are ambiguous, unless one is awaited; `null` if they are not. */
  doubt: { readonly why: string; readonly remedy: string } | null;
}

export class Shapes {
  /** The number of the current run. */
  run = 0;
  /** What the current run has taught: nothing, something about methods that only it has called, or about others. */
  lesson: "none" | "this run" | "all runs" = "none";
  readonly #byName = new Map<string, Map<string, Shape>>();
  readonly #all: Shape[] = [];
  /** Those of this run. In a weak map, each closure would keep its whole run from being collected early. */
  #sources = new Map<object, string>();
  #firstOfSchedule = 0;

  /** Begins the next run. */
  begin(): void {
    this.run += 1;
    this.#sources = new Map();
    this.lesson = "none";
  }

  /** @param place - which argument it is about; empty for the method itself */
  find(name: string, method: AnyFunction, place = ""): Shape {
    const key = place === "" ? name : `${name} ${place}`;
    // The source only tells two methods with one name apart.
    let source = this.#sources.get(method);
    if (source === undefined) this.#sources.set(method, (source = Function.prototype.toString.call(method)));
    const shapes = this.#byName.get(key) ?? this.#byName.set(key, new Map()).get(key)!;
    let shape = shapes.get(source);
    if (shape === undefined) {
      shapes.set(source, (shape = { name, run: this.run, kind: "unknown", isAwaited: false, doubt: null }));
      this.#all.push(shape);
    }
    return shape;
  }

  learn(shape: Shape, kind: Shape["kind"]): void {
    if (shape.kind === kind) return;
    [shape.kind, shape.doubt] = [kind, null];
    if (this.lesson !== "all runs") this.lesson = shape.run >= this.#firstOfSchedule ? "this run" : "all runs";
  }

  /** The next run is the first of its schedule. */
  beginSchedule(): void {
    this.#firstOfSchedule = this.run + 1;
  }

  /** A method whose calls are ambiguous. */
  findDoubt(): Shape | undefined {
    return this.#all.find(({ doubt, isAwaited }) => doubt !== null && !isAwaited);
  }

  /** The methods that were found to run at once, without faults. */
  listImmediate(): readonly string[] {
    return [...new Set(this.#all.flatMap(({ kind, name }) => (kind === "immediate" || kind === "inline" ? name : [])))];
  }
}
