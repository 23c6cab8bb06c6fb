/**
 * Ends this program when its parent has ended or disconnects. Call it first, because the parent may have
 * ended already.
 */
export function endWithParent(): void {
  if (!process.connected) process.exit(0);
  process.on("disconnect", () => process.exit(0));
}
