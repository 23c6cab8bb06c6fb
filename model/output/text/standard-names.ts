/** What the field calls our faults and claims. Pages explain our names with these, and commands accept them as aliases. */

/** By the name of a crisis. A name that explains itself has no entry. */
export const standardFaultNames: Readonly<Record<string, string>> = {
  calm: "no faults",
  "leader crash": "crash-stop",
  "crash and return": "crash-recovery",
  amnesia: "disk loss",
  "slow network": "asynchronous network",
  "torn step": "crash during a send",
  "missing link": "partial partition",
  "store crash": "permanent loss of the store",
};

/** By the name of a built-in claim. The section of the claim on its page names the paper. */
export const standardClaimNames: Readonly<Record<string, string>> = {
  "at most one leads": "Mutual exclusion",
  "one leader per epoch": "Election Safety",
  "leaders are up to date": "Election restriction",
  "leaders only append": "Leader Append-Only",
  "logs match": "Log Matching",
  "leaders have what is committed": "Leader Completeness",
  "state machines agree": "State Machine Safety",
  "who heard from a leader votes for nobody else": "Leader stickiness",
  "all have the same coordinator": "Assertion 1",
  "one value per ballot": "B1",
  "promises are kept": "P1a",
  "what is chosen stays chosen": "P2b",
  "proposals obey the rule": "P2c",
};
