import type { Need } from "../claim.ts";

/** A lease passes on only while its store, the first process, is there. */
export const crashOfCandidate: Need = {
  words: "a crash of another process than the store",
  isMet: ({ processes: [store] }, { crashing }) => crashing?.some((process) => process !== store) ?? true,
};
