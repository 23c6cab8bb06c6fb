/** The signals between the exploring thread and its watchdog, as indexes into shared memory. */
export const signs = {
  /** Changes whenever the exploration reports progress. */
  alive: 0,
  /** How often the exploring thread has checked its running call. */
  looked: 1,
  /** 1 after the exploring thread has started to check for Ctrl-C. */
  heeded: 2,
  /** 1 after a Ctrl-C. */
  interrupted: 3,
  /** Always 0, to wait on. */
  still: 4,
} as const;

/** The global symbol of the function that checks the running call of a thread. The inspector can always call it. */
export const looking = "interregnum.looking";
