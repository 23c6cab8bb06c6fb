import type { Naming } from "../store/identity.ts";

/** The names of processes outside Node. `crypto.randomUUID` is not used, since a page without HTTPS lacks it. */
export const peerNaming: Naming = {
  findLabel: () => "peer",
  drawUuid: () => "xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx".replaceAll("x", () => drawDigit().toString(16)),
};

/** A number from 0 to 15. React Native has no `crypto`; a name must be unique, but need not be hard to guess. */
function drawDigit(): number {
  if (typeof globalThis.crypto?.getRandomValues !== "function") return Math.floor(16 * Math.random());
  const [byte] = crypto.getRandomValues(new Uint8Array(1));
  return byte! % 16;
}
