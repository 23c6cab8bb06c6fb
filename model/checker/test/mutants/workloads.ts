/** Runs the workload that the first argument names, and prints its processor time in seconds. See `gains.ts`. */
import { isLiveness } from "../../../../spec/claim.ts";
import { catalogue } from "../../../catalogue/index.ts";
import { prepareForSearch } from "../../../cli/process/memory.ts";
import { decideEntry } from "../../../matrix/findings.ts";
import { type ExploreOptions, explore, type Scenario } from "../../index.ts";

/** Explores an entry of the catalogue. By default, it decides all claims about states and steps. */
function checkEntry(id: string, changes: Partial<Scenario> = {}, options: ExploreOptions = {}): void {
  const { model, scenario, parameters, relativeEpochs = false } = catalogue.find((entry) => entry.id === id)!;
  const claims = model.claims.filter((claim) => !isLiveness(claim)).map(({ name }) => name);
  explore(model, { ...scenario, ...changes }, { claims, parameters, relativeEpochs, ...options });
}

/** Answers the cells of the matrix whose names match. */
function answerCells(names: RegExp): void {
  const question = { safety: true, recovery: true, isBrief: true, isTimed: false };
  for (const entry of catalogue.filter(({ id }) => names.test(id))) {
    for (const _ of decideEntry(entry, question, { signal: { aborted: false }, memory: () => 0 }));
  }
}

const oneLeads = { claims: ["at most one leads"] };

const workloads: Readonly<Record<string, () => void>> = {
  reference: () => checkEntry("known answer: raft election, 3 processes, term 2"),
  "Raft, slow network": () => checkEntry("raft, slow network"),
  "Raft, partition": () => checkEntry("raft, partition", { bounds: { term: 3 } }, { maxStates: 1_000_000 }),
  "Raft, depth first": () => checkEntry("raft, amnesia", {}, { toTheEnd: true, maxStates: 200_000, strategy: "depth" }),
  "Raft, counterexample": () => checkEntry("raft, partition", { bounds: { term: 3 } }, oneLeads),
  "token ring, late messages": () => checkEntry("token-ring, late messages"),
  recovery: () => answerCells(/^(raft|paxos), partition$/),
  "Paxos, recovery": () => answerCells(/^paxos, (partition|crash and return|amnesia|torn step)$/),
  "small cells": () => answerCells(/^(raft-production|omni-paxos), (calm|leader crash|lost message|dupl.*)$/),
};

prepareForSearch();
const before = process.cpuUsage();
workloads[process.argv[2]!]!();
const { user, system } = process.cpuUsage(before);
console.log((user + system) / 1e6);
