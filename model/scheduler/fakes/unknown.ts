import { InputError } from "../../checker/util/errors.ts";
import { running } from "../runtime/machine.ts";

/** A fake cannot do what is asked. In a check there is then no verdict, even if the code catches the error. */
export function refuseUnknown(
  what: string,
  remedy = "Use a fake of your own, with the commands that you need.",
): never {
  running.machine?.refuse("scheduler-fake", what, remedy);
  throw new InputError("scheduler-fake", `the fake ${what}\n${remedy}`);
}
