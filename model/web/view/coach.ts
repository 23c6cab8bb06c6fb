/** Suggests next steps to new players. */

import type { Snapshot } from "../../checker/index.ts";
import { describeFailedLink } from "../../output/text/failing-links.ts";
import type { Names } from "../../output/text/names.ts";
import { capitalize } from "../../output/text/words.ts";
import type { Choice } from "../play/moves.ts";
import { leadersIn } from "../play/ordinary.ts";

/** A suggestion, or `null` if none is needed. */
export function suggestionFor(snapshot: Snapshot, choices: readonly Choice[], names: Names): string | null {
  const { whole } = names;
  const leaders = leadersIn(snapshot);
  if (leaders.length > 1 || choices.length === 0) return null;
  const can = (type: string): boolean => choices.some(({ action }) => action.type === type);
  const [leader] = leaders;
  const down = snapshot.processes.find(({ status }) => status === "down")?.process;
  if (down !== undefined) {
    if (leader === undefined)
      return "The others do not know it yet. Press “Let it run”: time passes until they elect another leader.";
    if (can("restart") || can("amnesia"))
      return `${capitalize(whole(leader))} has taken over. Now let ${whole(down)} come back: click it.`;
    return null;
  }
  if (leader === undefined) return "Press “Let it run” to see an election.";
  if (can("crash")) return `Try this: stop the leader. Click ${whole(leader)} in the picture.`;
  if (choices.some(({ action }) => action.type === "cut" && action.failing !== undefined)) {
    return `Try this: let the leader send, but no longer receive. Click ${whole(leader)} in the picture.`;
  }
  const failed = describeFailedLink(snapshot, names);
  if (failed !== null) return `${capitalize(failed)}. Press “Let it run” to see what follows.`;
  if (can("cut")) return `Try this: cut the leader off from the others. Click ${whole(leader)} in the picture.`;
  if (can("heal")) return "The sides cannot hear each other. Press “Let it run” to see what each of them does.";
  if (choices.some(({ action }) => action.type === "drop" && action.cause === "lost")) {
    return "Try this: lose a message. Click one in the picture.";
  }
  return null;
}
