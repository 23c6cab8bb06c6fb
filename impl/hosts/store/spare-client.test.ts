/** Which copy of a client serves, on a clock that the test advances. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { untilAborted } from "./own-connection.ts";
import { SpareClient } from "./spare-client.ts";

type Login = (signal: AbortSignal) => Promise<string>;

const hang: Login = (signal) => untilAborted(new Promise(() => {}), signal);
const refuse: Login = () => Promise.reject(new Error("too many connections"));

/** A spare client whose logins a test decides, and the copies that it has ended. */
function createSpare(): { spare: SpareClient<string>; ended: string[]; reconnect(login: Login): Promise<void> } {
  let open = hang;
  const ended: string[] = [];
  const spare = new SpareClient<string>(
    { open: (signal) => open(signal), end: (copy) => ended.push(copy) },
    (error) => error as Error,
  );
  const reconnect = async (login: Login): Promise<void> => {
    open = login;
    spare.reconnect().catch(() => {});
    await vi.advanceTimersByTimeAsync(8_000);
  };
  return { spare, ended, reconnect };
}

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test.each([
  ["is refused", refuse, "too many connections"],
  ["gets no answer", hang, "no login within 5000 ms"],
])(
  "If a new copy %s, the user's client serves until a later one connects, with one warning",
  async (_, login, cause) => {
    const { spare, ended, reconnect } = createSpare();
    await reconnect(async () => "first");
    expect([spare.client, spare.warnings]).toEqual(["first", []]);
    await reconnect(login);
    expect([spare.client, ended]).toEqual([null, ["first"]]);
    const [warning] = spare.warnings;
    expect(warning!.message).toContain(`can cost the lead: ${cause}\n`);
    await reconnect(login);
    await reconnect(async () => "second");
    expect([spare.client, spare.warnings.length]).toEqual(["second", 1]);
    expect(spare.warnings[0]).toBe(warning);
  },
);

test("A login that is ended by close gives no warning, and leaves no timer", async () => {
  const { spare } = createSpare();
  const connecting = spare.reconnect();
  spare.close();
  await expect(connecting).rejects.toThrow("closed during a login");
  expect([spare.warnings, vi.getTimerCount()]).toEqual([[], 0]);
});
