import { InputError } from "../../checker/util/errors.ts";
import { localMethods } from "../boundary/local.ts";
import { running } from "../runtime/machine.ts";

/** A fake cannot do what is asked. In a check there is then no verdict, even if the code catches the error. */
export function refuseUnknown(
  what: string,
  remedy = "Use a fake of your own, with the commands that you need.",
): never {
  running.machine?.refuse("scheduler-fake", what, remedy);
  throw new InputError("scheduler-fake", `the fake ${what}\n${remedy}`);
}

/**
 * Stands for a method that only the real client has. Only a call is refused, and a name that the real client lacks stays
 * `undefined`: libraries look at the methods to see which client they have.
 */
export function createUnknownMethod(name: string, client: string): () => never {
  const method = (): never => refuseUnknown(`does not know the method ${name} of ${client}`);
  localMethods.set(method, "immediate");
  return method;
}

/** Refuses the reading of members that only the real client has. */
export function refuseMembers(owner: object, names: readonly string[], client: string): void {
  for (const name of names)
    Object.defineProperty(owner, name, { get: () => refuseUnknown(`does not know ${name} of ${client}`) });
}

/** The real client has these options, and the fake goes on without them. The verdict names those that are set. */
export function ignoreOptions(options: unknown, names: readonly string[], owner: string): void {
  for (const name of names)
    if (Object(options)[name] !== undefined) running.machine?.noteIgnored(`the option ${name} of ${owner}`);
}

/** Only the real client emits these events. The verdict names those that have a listener. */
export function ignoreEvents(emitter: NodeJS.EventEmitter, events: RegExp, client: string): void {
  emitter.on("newListener", (event: unknown) => {
    if (events.test(String(event))) running.machine?.noteIgnored(`the event ${String(event)} of ${client}`);
  });
}
