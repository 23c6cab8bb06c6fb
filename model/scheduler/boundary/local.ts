/** A shared object that stands for the runtime of the processes, such as a browser, and not for a server. */

/**
 * Such an object has a function under this key. The scheduler calls it in each process with the view of the object, and
 * gives its result to the process. Calls of the object can be late, but are never lost or refused.
 */
export const attach: unique symbol = Symbol("attach");

export interface Local<Client> {
  [attach](view: this): Client;
}
