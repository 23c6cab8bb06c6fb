/** The contexts of `AsyncLocalStorage`. An import would keep the hosts from being bundled for browsers. */

/** The parts of `node:async_hooks` that are used. */
interface AsyncHooks {
  readonly AsyncResource: { bind<Call>(call: Call): Call };
}

/**
 * The same function, but it always runs in the current asynchronous context. Otherwise the work would inherit the
 * context of whatever has caused the election, such as a request. Browsers have no such contexts.
 */
export function keepContext<Reign>(work: (reign: Reign) => unknown): (reign: Reign) => unknown {
  const { process } = globalThis as { process?: { getBuiltinModule?(name: string): unknown } };
  const hooks = process?.getBuiltinModule?.("node:async_hooks") as AsyncHooks | undefined;
  const call = (reign: Reign): unknown => work(reign);
  return hooks?.AsyncResource.bind(call) ?? call;
}
