/** Sends many messages to a process, and prints how many per second it answered. The benchmark starts this program. */
import { connect } from "node:net";
import { Decoder, encodeText } from "../../../impl/hosts/node/frames.ts";
import { type Frame, formatFrame, parseFrame } from "../../../impl/hosts/portable/frames.ts";

const [, , port, count] = process.argv;
const total = Number(count);
const base = { cluster: "bench", from: 1, incarnation: 1, to: 2, toIncarnation: null } as const;
const heartbeat: Frame = { ...base, kind: "message", content: { type: "AppendEntries", term: 1 } };
const bytes = encodeText(formatFrame(heartbeat)!);
const decoder = new Decoder();
const socket = connect({ port: Number(port), host: "127.0.0.1" });
let begun = 0;
let sent = 0;
let answered = 0;

/** The number of messages in flight, about as many as the queue of a host holds. */
const window = 200;

function write(): void {
  while (sent < total && sent - answered < window) {
    sent += 1;
    socket.write(bytes);
  }
}

socket.setNoDelay(true);
socket.write(encodeText(formatFrame({ ...base, kind: "hello", content: "raft" })!));
socket.on("data", (data) => {
  for (const frame of decoder.push(data).texts.map(parseFrame)) {
    if (typeof frame !== "string" && frame.kind === "message") answered += 1;
    else begun = performance.now();
  }
  write();
  if (answered === total) {
    console.log(JSON.stringify({ messages: total, seconds: (performance.now() - begun) / 1_000 }));
    socket.destroy();
  }
});
