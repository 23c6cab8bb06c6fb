import type { Model } from "../../spec/model.ts";
import { copyWith, encodeProtocol } from "../../spec/plain-state.ts";
import type { Protocol } from "../../spec/protocol.ts";
import { dropUndefined } from "../../spec/values.ts";

/**
 * A model with its protocol as the model checker runs it: states are encoded by `plainState`, and a field that is
 * `undefined` is absent. So a reducer cannot reach a state in a host by a difference that the model checker does not see.
 * Its `epochs` are those that a host uses.
 */
export function hostAlgorithm(model: Model): Model {
  const { protocol, plainState } = model;
  const { namesInParameters } = protocol;
  const encoded = plainState === undefined ? protocol : encodeProtocol(protocol, plainState);
  return copyWith(model, {
    protocol: { ...dropUndefinedIn(encoded), ...(namesInParameters && { namesInParameters }) },
    plainState: undefined,
    epochs: model.hostEpochs ?? model.epochs,
    // A copy of an instance has no private fields, so its methods are called on the original.
    configurations: model.configurations?.bind(model),
    requests: model.requests?.bind(model),
  });
}

/** The same protocol, without `undefined` in the fields of its states, messages, requests and durable values. */
export function dropUndefinedIn(protocol: Protocol): Protocol {
  const clean = new WeakSet<object>();
  return {
    name: protocol.name,
    init: (...given) => dropUndefined(protocol.init(...given), clean),
    step(cluster, state, event) {
      // Messages come from steps. A request comes from a program, which may change it and pass it again.
      const answer = protocol.step(cluster, state, event.type === "request" ? dropUndefined(event) : event);
      return dropUndefined(answer, clean);
    },
    durable: (state) => dropUndefined(protocol.durable(state), clean),
    leadership: (cluster, state) => protocol.leadership(cluster, state),
    timers: (cluster) => protocol.timers(cluster),
    ...(protocol.hostRequirements && { hostRequirements: protocol.hostRequirements.bind(protocol) }),
    ...(protocol.completeParameters && { completeParameters: protocol.completeParameters.bind(protocol) }),
  };
}
