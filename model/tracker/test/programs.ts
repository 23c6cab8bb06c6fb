// biome-ignore-all lint/suspicious/noTemplateCurlyInString: what looks like a template is a piece of code.
/**
 * Random functions of three numbers `a`, `b` and `c`, and how to run them as they are and in rewritten form.
 *
 * A function gives some of its values to `note`, which returns them. The noted values show its path, and the order in which
 * it has evaluated its parts.
 */
import { runInContext, runInThisContext } from "node:vm";
import fc from "fast-check";
import { Realm } from "../copy/realm.ts";
import { rewrite, runtimeName } from "../copy/rewrite.ts";
import { createRuntime } from "../copy/runtime.ts";
import { isSealed } from "../sealed.ts";

/** Fills each gap of a random template, such as `#t`, with the part of that letter. */
function fill(
  templates: readonly string[],
  parts: Readonly<Record<string, fc.Arbitrary<string>>>,
): fc.Arbitrary<string> {
  return fc.constantFrom(...templates).chain((template) => {
    const pieces = template.split(/#(\w)/).map((piece, i) => (i % 2 === 0 ? fc.constant(piece) : parts[piece]!));
    return fc.tuple(...pieces).map((filled) => filled.join(""));
  });
}

const split = (text: string): readonly string[] => text.trim().split(/\s+¦\s+|\n\s*/);

/** In a template, `#t` is a term, `#v` any value, `#s` a statement, `#x` a variable, `#k` a small number, `#p` a period, and `#r` a way to round. */
const templates = {
  terms: split(`
    (#t + #k) ¦ (#k + #t) ¦ (#t - #k) ¦ note(#t) ¦ Math.max(#t, #t) ¦ Math.min(#t, #t) ¦ Math.max(#k, #t)
    (#v ? #t : #t) ¦ (#t || #t) ¦ (#t ?? #t) ¦ (#v, #t) ¦ #x++ ¦ (++#x) ¦ #x-- ¦ (#x += #k) ¦ (#x -= #k) ¦ (#x = #t)
    [#t, #t, #t].sort((p, q) => p - q)[1] ¦ JSON.parse(JSON.stringify([#t]))[0] ¦ Number(#t) ¦ (+#t)
    Math.floor((#t * #p + #k) / #p) ¦ Math.ceil((#t * #p - #k) / #p) ¦ (#t - #t % #p) ¦ (Math.#r(#t / #p) * #p)
  `),
  comparisons: split(`
    (#t #c #t) ¦ (#t #c #t) ¦ (#t #c #n) ¦ (#n #c #t) ¦ (#t - #t #c #n) ¦ (#n #c #t - #t) ¦ (#k - (#t - #t) #c #n)
    (#k - #t #c #n) ¦ [#t, -1, #k].sort((p, q) => p - q).indexOf(#t)
    (Math.abs(#t - #t) #c #n) ¦ Math.sign(#t - #t) ¦ (#t #c #o) ¦ (!#t) ¦ (!(#t - #t)) ¦ (typeof #t) ¦ Boolean(#t)
    [#t, #k].includes(#t) ¦ [#t, #t].indexOf(#k) ¦ new Set([#t, #t, #k]).size ¦ new Map([[#t, "found"]]).get(#t)
    Object.is(#t, #t) ¦ Number.isInteger(#t) ¦ [#t, #t].filter((p) => p).length ¦ [#t, #t].findIndex((p) => p - #t)
    (#t % #p) ¦ (#t * #p #c #n) ¦ (#t * 2 + #k #c #t * 2) ¦ ((#t - #t) * #p #c #n) ¦ (Math.#r(#t / #p) #c #n)
  `),
  values: split(`
    (#v && #v) ¦ (#v || #v) ¦ (!#v) ¦ note(#v) ¦ (#v ? #v : #v) ¦ (typeof missing) ¦ (typeof #v) ¦ ("x" in o)
    \`\${#v} and \${#v}\` ¦ ("term " + #v) ¦ String(#v) ¦ [#v, #v].join() ¦ (\`\${#t}\` === "2") ¦ ["2"].includes(#v)
  `),
  obstacles: split(`
    (#v #m #v) ¦ (#t #m #k) ¦ (#t + #t) ¦ (#k - #t) ¦ (#t + 0.5) ¦ (-#t) ¦ (+#t) ¦ (~#t) ¦ \`\${#t}\` ¦ (#t == "2")
    (#v #c #v) ¦ (#t - #t #c #t - #t) ¦ (#t - #t #c #t) ¦ (#t - #t - #t) ¦ [5, 6][#t] ¦ (#t).toFixed(0) ¦ (#x *= #k)
    note(o).x++ ¦ (note(o).x += #k) ¦ (#x += #v) ¦ [#t, #t].sort()[0] ¦ Math.floor(#t) ¦ Array(#t % 4).length
    [].constructor(#k).length ¦ (#t instanceof Object) ¦ Object(#t).valueOf() ¦ JSON.stringify([#t])
  `),
  statements: split(`
    note(#v); ¦ note(#v); ¦ #x = #t; ¦ #x++; ¦ if (#v) #s ¦ if (#v) { #s } else { #s } ¦ if (#v) return #v;
    for (let i = 0; i < 2 && #v; i++) #s ¦ while (#v) { #s break; } ¦ do { #s } while (!note(true));
    switch (#v) { case #v: #s case #k: #s break; default: #s }
  `),
  otherStatements: split(`
    try { #s null.x; } catch { #s } finally { #s }
  `),
};

/** @param obstacleWeight - how often, in about ten values, there is a use that the tracker does not follow */
export function arbitraryProgram(obstacleWeight: number): fc.Arbitrary<string> {
  const variable = fc.constantFrom("a", "b", "c", "o.x", 'o["y"]');
  const leaves = {
    x: variable,
    p: fc.constantFrom("1", "2", "3", "6"),
    r: fc.constantFrom("floor", "ceil", "round", "trunc"),
    k: fc.constantFrom("0", "1", "2", "3"),
    n: fc.constantFrom("0", "1", "2", "3", "5", "(-1)", "(-2)", "1.5", "(-2.5)"),
    o: fc.constantFrom("null", "undefined", "true", "false", "NaN", "Infinity"),
    c: fc.constantFrom("<", "<=", ">", ">=", "===", "!==", "==", "!="),
    m: fc.constantFrom("+", "-", "*", "/", "%", "&", "|", "^", "<<", ">>", ">>>"),
  };
  let parts = {
    ...leaves,
    t: variable,
    v: fill(["(#x #c #x)", "#x", "#o"], leaves),
    s: fc.constant('note("here");'),
  } as const;
  const weigh = (weight: number, arbitrary: fc.Arbitrary<string>) => ({ weight, arbitrary });
  for (let depth = 0; depth < 2; depth++) {
    const t = fc.oneof(variable, fill(templates.terms, parts));
    const v = fc.oneof(
      weigh(1, t),
      weigh(7, fill(templates.comparisons, parts)),
      weigh(2, fill(templates.values, parts)),
      weigh(obstacleWeight, fill(templates.obstacles, parts)),
    );
    const s = fc.oneof(
      weigh(20, fill(templates.statements, { ...parts, v })),
      weigh(obstacleWeight, fill(templates.otherStatements, { ...parts, v })),
    );
    parts = { ...leaves, t, v, s } as typeof parts;
  }
  return fill(["(function (note, a, b, c) { const o = { x: a, y: b }; #s return #v; })"], parts);
}

/** Calls a function. Returns its noted values, and then its result or the name of its exception. */
export type Run = (inputs: readonly unknown[]) => readonly unknown[];

export function compilePlain(program: string): Run {
  return record(runInThisContext(program));
}

let realm: Realm | undefined;

export function compileRewritten(program: string): Run {
  if (realm === undefined) {
    realm = new Realm();
    Reflect.set(realm.globals, runtimeName, createRuntime(realm));
  }
  return record(runInContext(rewrite(program).toString(), realm.context));
}

function record(compiled: (...given: unknown[]) => unknown): Run {
  return (inputs) => {
    const noted: unknown[] = [];
    const note = (value: unknown): unknown => {
      const isObject = typeof value === "object" && value !== null && !isSealed(value);
      noted.push(isObject ? "an object" : value);
      return value;
    };
    try {
      noted.push(compiled(note, ...inputs));
    } catch (error) {
      noted.push((error as Error).name);
    }
    return noted;
  };
}
