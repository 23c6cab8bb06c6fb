/** Why a result is no pass, in words. Each caller adds the remedy in the spelling of its own options. */
import type { Reason } from "../../checker/index.ts";

/** A clause for each reason. */
export const reasonsInWords: Readonly<Record<Reason, string>> = {
  interrupted: "the search was interrupted",
  "may loop": "a livelock is suspected",
  undecided: "a claim is undecided",
  "chosen bounds": "the checker chose the bounds",
  "no room": "a bound is too low for the faults",
  "no failover": "the bounds are too low for a second election",
  requests: "runs with requests are not decided",
  "not tested": "a named claim was not tested",
  "nothing tested": "no claim was tested",
  unfinished: "the search is unfinished",
  "no faults": "no fault was tried",
};
