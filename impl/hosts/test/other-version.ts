/** Makes a process look like one of another version, by rewriting the frames that it sends. */
import { type Frame, formatFrame, parseFrame } from "../portable/frames.ts";
import type { Channel, Transport } from "../portable/index.ts";

export type Rewrite = (frame: Frame) => Frame;

export const withoutGreeting: Rewrite = (frame) => (frame.kind === "hello" ? { ...frame, toIncarnation: null } : frame);

export function withoutTerm(name: string): Rewrite {
  return (frame) =>
    frame.kind === "terms" ? { ...frame, content: { ...Object(frame.content), [name]: undefined } } : frame;
}

export function rewriteFrames(transport: Transport, rewrite: Rewrite): Transport {
  const wrap = (channel: Channel): Channel => ({
    start: (listener) => channel.start(listener),
    send: (text) => channel.send(formatFrame(rewrite(parseFrame(text) as Frame))!),
    close: () => channel.close(),
  });
  return {
    ...transport,
    listen: (host) => transport.listen({ ...host, accept: (channel) => host.accept(wrap(channel)) }),
    connect: (to) => wrap(transport.connect(to)),
  };
}
