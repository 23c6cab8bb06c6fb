// @module-tag long
/** The relay and the adapter of the manual, in Node. */
import { once } from "node:events";
import { createRequire } from "node:module";
import { describe, expect, test } from "vitest";
import { checkStore } from "../../../store/index.ts";
import { freePort } from "../../ports.ts";
import { installed } from "../runtimes.ts";
import { connect, startRelay } from "./relay.ts";

const isSkipped = installed("ws/index.js") === null && process.env["INTERREGNUM_RUNTIMES"] !== "all";

describe.skipIf(isSkipped)("The relay of a room", () => {
  test("keeps the rules of a store", async () => {
    const port = await freePort();
    await startRelay(port);
    expect(await checkStore(() => connect(port))).not.toEqual([]);
  });

  test("closes the socket of a malformed message, and keeps its records", async () => {
    const port = await freePort();
    await startRelay(port);
    const store = connect(port);
    const { signal } = new AbortController();
    const record = { epoch: 1, holder: "a", leaseMs: 6_000 };
    const version = await store.write("room", record, null, signal);
    const wrongRecords = [null, { ...record, epoch: -1 }, { ...record, holder: 5 }, { ...record, leaseMs: "1" }];
    const writes = wrongRecords.map((wrong) => ({ type: "write", room: "room", record: wrong, over: version }));
    const requests = [null, 5, { type: "read" }, { room: "room" }, ...writes].map((each) => JSON.stringify(each));
    const WebSocket = createRequire(import.meta.url)("ws");
    for (const message of ["", "{", Buffer.from([255]), "x".repeat(5_000), ...requests]) {
      const socket = new WebSocket(`ws://127.0.0.1:${port}`);
      await once(socket, "open");
      socket.send(message);
      const [code] = await once(socket, "close");
      expect(code).toBe(message.length === 5_000 ? 1009 : 1008);
    }
    expect(await store.read("room", signal)).toEqual({ ...record, version });
  });
});
