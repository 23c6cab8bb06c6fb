/** The roles of an algorithm, and what leads from one to another: recorded while the checker explores every state. */

import { changed } from "../../../model/catalogue/entry.ts";
import { catalogue } from "../../../model/catalogue/index.ts";
import { explore, type Scenario } from "../../../model/checker/index.ts";
import { type Change, findRole, recordRoles } from "../../../model/output/pages/pictures/roles.ts";
import { nameTimeout } from "./sequence.ts";

/** The conditions under which roles are recorded. Together they show every way out of a role, such as a leader that is deposed. */
const faults = ["crash and return", "partition"];

/** Bounds where those of the crisis matrix take too long. They still let a leader be deposed. */
const ownBounds: Readonly<Record<string, Scenario["bounds"]>> = {
  "raft-log": { term: 2, log: 1 },
  "raft-production": { term: 2, inflight: 3 },
};

/** Explores every state of an algorithm under a few faults, and records the changes of role. */
export function rolesOf(algorithm: string): readonly Change[] {
  const entries = faults.map((fault) => catalogue.find(({ id }) => id === `${algorithm}, ${fault}`)!);
  const { protocol, listChanges } = recordRoles(entries[0]!.model.protocol, { nameRole, nameTimeout });
  for (const { scenario, model, parameters, relativeEpochs = false } of entries) {
    const options = { relativeEpochs, toTheEnd: true, ...(parameters === undefined ? {} : { parameters }) };
    const bounds = ownBounds[algorithm] ?? scenario.bounds;
    const claims = [model.claims[0]!.name];
    explore(changed(model, { protocol }), { ...scenario, bounds }, { ...options, claims });
  }
  return listChanges();
}

/** Paxos has its role in the synod of its epoch. */
function nameRole(state: unknown): string | undefined {
  return findRole((state as { readonly synod?: unknown }).synod ?? state);
}
