/** The parts of a fake that stand for something in the process or its machine, and not for a server. */

/**
 * An object that stands for the runtime, such as a browser, has a function under this key. The scheduler calls it in each process with the view of the object, and
 * gives its result to the process. Calls of the object can be late, but are never lost or refused.
 */
export const attach: unique symbol = Symbol("attach");

export interface Local<Client> {
  [attach](view: this): Client;
}

/** Methods that a real client runs at once, or that take their time but never fail. */
export const localMethods: WeakMap<object, "immediate" | "reliable"> = new WeakMap();
