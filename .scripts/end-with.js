/** Ends this process with the status of its child, and ends the child if this process is to end. */
export function endWith(child) {
  // The command may have started others, which it has to end. npm passes a signal on to its shell
  // alone, which leaves this process behind.
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => child.kill(signal));
  const parent = process.ppid;
  setInterval(() => process.ppid === parent || child.kill("SIGTERM"), 500).unref();
  child.on("exit", (status) => process.exit(status ?? 1));
}
