import type { Reasons } from "../../claims/reasons.ts";
import { viewstampedSteps } from "./steps.ts";

/** Why the claims about Viewstamped Replication hold. */
export const viewstampedReasons: Reasons = {
  argument: [
    "The number of a view names its primary, so “one leader per epoch” needs no votes. The hard part is that “committed operations stay”, although logs are kept only in memory. An operation is committed on a majority, and a new primary takes the best log of a majority, so “leaders have what is committed”. A process that has lost its log must not count in such a majority until it has recovered, and “recovered processes are up to date”.",
  ],
  claims: {
    "committed operations stay":
      "Since there is “one leader per epoch”, a view has one primary, which only appends, and backups copy its log. Across views, “leaders have what is committed”, at the same positions. So no primary ever offers another operation at a committed position.",
    "one leader per epoch":
      "The epoch is the view, and `primaryOf` computes the primary from its number: the processes take turns. A process names only the primary of its own view as the leader. That is arithmetic, so no fault can change it.",
    "followers agree":
      "Every process computes the leader from its view with `primaryOf` and names none while it changes views or recovers. So equal views give equal leaders.",
    "epochs never go back":
      "A process changes its view only to the next one, or to a later one from a message. The view is on the disk, and recovery ends in this view or a later one.",
    "leaders have what is committed":
      "An operation is committed when a majority has it, and “views begin with a majority” that has sent its logs. One process is in both, and the new primary takes the log from the latest view, and of these the longest. A process that lost its log in between sends none before it has recovered, and “recovered processes are up to date”.",
    "views begin with a majority":
      "The primary of a later view leads only after it and the senders of `DoViewChange` for that view are a majority. Each of them has entered the view, and “epochs never go back”. In the first view there is no earlier one to leave.",
    "views rise with a majority":
      "A process asks for the next view only from a view that has begun, or that a majority has asked for; otherwise it repeats its request. Any other process only copies a view that somebody is in. Since “views begin with a majority” and “epochs never go back”, a majority has reached the previous view.",
    "recovered processes are up to date":
      "A recovering process ignores view changes and counts only answers with the number of this recovery. It waits for enough of them to overlap with every majority that it was part of. It then takes the log of the primary of the latest view among them, which is no earlier than the view on its disk.",
    "nobody is deposed":
      "The primary sends its log every tick, and a backup asks for the next view only after three ticks of silence. So if messages arrive in time and at most one is lost, no view change begins while the primary is up. A backup that restarts recovers into the current view.",
    "at most one leads":
      "Since “nobody is deposed”, a later view begins only after the primary has crashed. A primary that restarts is recovering, and does not lead. Within a view there is “one leader per epoch”.",
  },
  steps: viewstampedSteps,
  terms: {
    "view(p)": "the view of p, which is its epoch",
    "status(p)": "normal, view-change or recovering",
    "log(p)": "the operations of p; log(p)[i] is the one at position i",
    "committed(i, a, v)":
      "some process has committed operation a at position i, first in view v; committed(p) counts those that p knows",
    "nonce(p)": "how often p has restarted",
  },
};
