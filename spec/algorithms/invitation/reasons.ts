import type { Reasons } from "../../claims/reasons.ts";
import { invitationSteps } from "./steps.ts";

/** Why the claims about the Invitation algorithm hold. */
export const invitationReasons: Reasons = {
  argument: [
    "This algorithm does not try to have a single leader. Processes form groups, which split and merge as links fail and recover. Its promises are about each group: the group's number belongs to one process, so there is “one leader per epoch”. Also, “members are known”. None of this depends on time.",
  ],
  claims: {
    "one leader per epoch":
      "The epoch is the number of a group: the founder's own count, times the size of the cluster, plus its position. A process coordinates only groups that it numbered itself. That is arithmetic, so no fault can change it.",
    "followers agree":
      "A member takes coordinator and group from one invitation, which others forward unchanged. It reports these two as its leader and its epoch. The number of the group names this coordinator, as “one leader per epoch” explains.",
    "epochs never go back":
      "The measure is `counter`, the count of the groups that a process has formed, not the group that it belongs to. Forming a group adds one, and nothing else changes it. It is on the disk.",
    "members are known":
      "A process becomes a member only on a `Ready` with the number of the group. The coordinator sends it to exactly the processes on its list, and from then on does not change the list while it keeps this number. Since “epochs never go back”, it never uses the number for another list.",
    "at most one leads":
      "Each process starts as a group of its own, and is its coordinator. Several leaders are the normal case until the groups have merged.",
  },
  steps: invitationSteps,
  terms: {
    "counter(p)": "the count of the groups that p has formed",
    "member(p, q, g)": "p belongs to group g, whose coordinator is q",
    "coordinates(q, g)": "q is the coordinator of group g",
    "Up(q)": "the list of members that q keeps",
  },
};
