/** Checks the options that a program gives to a function of this package, and says what is wrong with them. */
import { shown } from "../../checker/util/errors.ts";
import { insteadOf } from "./words.ts";

/** What an option must be: a test, and the same in words. */
export type Rule = readonly [isValid: (value: unknown) => boolean, expected: string];

/** The rules of all options, by their names. */
export type Rules = Readonly<Record<string, Rule>>;

export const aText: Rule = [(value) => typeof value === "string" && value !== "", "a string"];
export const aBoolean: Rule = [(value) => typeof value === "boolean", "true or false"];

/**
 * Refuses the first option that is unknown or breaks its rule. An option that is `undefined` counts as left out.
 *
 * @param refuse - throws the caller's error for a message
 * @param required - the names of the options that may not be left out
 */
export function checkRules(
  options: object,
  rules: Rules,
  refuse: (message: string) => never,
  required: readonly string[] = [],
): void {
  const absent = Object.fromEntries(required.map((name) => [name, undefined]));
  for (const [name, value] of Object.entries({ ...absent, ...options })) {
    if (!Object.hasOwn(rules, name))
      refuse(`there is no option ${name}\n${insteadOf(name, Object.keys(rules), "options")}`);
    if (value === undefined && !required.includes(name)) continue;
    const [isValid, expected] = rules[name]!;
    if (!isValid(value)) refuse(`${name} is ${shown(value)}\nGive ${expected}.`);
  }
}
