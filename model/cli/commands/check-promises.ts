/** `interregnum check` without a fault or a search: it decides all that a model promises. */
import type { Claim } from "../../../spec/claim.ts";
import { calm } from "../../../spec/crisis.ts";
import { changed } from "../../catalogue/entry.ts";
import { watchBuiltIn } from "../../catalogue/one-term.ts";
import { calmScenario, withWitnesses } from "../../checker/index.ts";
import { sharingChecks } from "../../checker/semantics/checked-calls.ts";
import { isElection } from "../../matrix/election.ts";
import { decidingPromises } from "../../promises/decide.ts";
import type { Setting } from "../../promises/questions.ts";
import { listImpliedOf } from "../load/implied.ts";
import type { Subject } from "../load/subject.ts";
import { claimsFrom, withFurtherClaims, withRecoveryClaims } from "../options/claims.ts";
import { fairnessFor } from "../options/fairness.ts";
import { limitsFrom } from "../options/limits.ts";
import { parametersFrom } from "../options/parameters.ts";
import { checkedScenario, scenarioFrom } from "../options/scenario.ts";
import { prepareForSearch } from "../process/memory.ts";
import { readProcessorTime } from "../process/pace.ts";
import { watched } from "../process/progress.ts";
import { type ExitStatus, enter } from "../process/stage.ts";
import type { Terminal } from "../process/terminal.ts";
import type { Call } from "../report/ending.ts";
import { writeForCi } from "../report/other-forms.ts";
import { reportPromises } from "../report/promises.ts";
import type { AboutPromises } from "../report/promises-result.ts";
import { statusOf } from "../report/status.ts";
import { isWithinReport, traceRequestFrom } from "../report/trace-output.ts";
import type { GivenToCheck } from "./check-options.ts";
import { describeSubject, explainFailure, writeOutputs } from "./check-outputs.ts";

export async function checkPromises(
  loaded: Subject,
  given: GivenToCheck,
  call: Call,
  terminal: Terminal,
): Promise<ExitStatus> {
  const { isBuiltIn } = loaded;
  const scenario = scenarioFrom(given, loaded);
  checkedScenario(loaded.model, scenario);
  const processes = Array.from({ length: scenario.nodes }, (_, i) => i + 1);
  const parameters = parametersFrom(given.set, loaded.model, isBuiltIn ? processes : undefined);
  const { nodes, requests } = given;
  const plain: Setting = {
    model: loaded.model,
    isOwn: !isBuiltIn,
    parameters,
    bounds: scenario.bounds,
    nodes,
    requests,
  };
  const request = traceRequestFrom(given, terminal.directory);
  const limits = limitsFrom(given);
  // Bounds that the user gives keep their meaning.
  const testsBounds = Object.values(given.bound).every((most) => most === "none");
  const outputs = { given, request, subject: loaded, argument: call.subject, terminal };

  prepareForSearch();
  const begun = process.cpuUsage();
  enter("exploring");
  let stage = "";
  const watching = { isAsked: given.progress, what: (): string => stage && `${stage}: ` };
  const decide = async (signal: { readonly aborted: boolean }) => {
    const elects = !isBuiltIn && (await watched(isElection(plain, { signal }), terminal, watching));
    const implied = elects ? listImpliedOf(loaded) : [];
    const whole = { ...loaded, model: changed(loaded.model, { claims: [...loaded.model.claims, ...implied] }) };
    const subject = given.claim.length === 0 ? whole : await selectClaims(whole, given);
    const watchedModel = isBuiltIn && testsBounds ? await watchBuiltIn(subject.name, subject.model) : subject.model;
    // The tests of this repository guard the marks of a built-in algorithm, unless it has other parameters.
    const isTrusted = isBuiltIn && Object.keys(given.set).length === 0;
    const model = isTrusted ? sharingChecks(watchedModel) : sharingChecks(watchedModel, new WeakMap());
    const search = decidingPromises(
      { ...plain, model, implied: implied.map(({ name }) => name) },
      {
        ...limits,
        signal,
        testsBounds,
        fairness: fairnessFor(given, model.claims),
        examples: request !== null && request.format !== "short",
        lastResort: readProcessorTime,
        onStage: (next) => {
          stage = next;
        },
      },
    );
    return { subject, elects, result: await watched(search, terminal, watching) };
  };
  const { subject, elects, result } = await terminal
    .interruptible(decide, isBuiltIn ? undefined : (given["max-call"] ?? 10))
    .catch((error: unknown) => {
      throw explainFailure(error, outputs, parameters);
    });

  enter("writing the result");
  const { user, system } = process.cpuUsage(begun);
  const seconds = (user + system) / 1e6;
  const told: AboutPromises = {
    ...describeSubject(subject, seconds),
    noClaims: "No claim is promised under any fault.",
    hasNotes: given.notes,
    isSmoke: given.smoke,
    mustBeTested: given.claim.length === 0 ? [] : result.verdicts.map(({ claim }) => claim),
    isLeaderless: !isBuiltIn && !elects,
    nodes: scenario.nodes,
  };
  const form = request !== null && isWithinReport(request) && { isShort: request.format === "short" };
  writeForCi(given, result, told, isBuiltIn ? undefined : call.subject, terminal);
  writeOutputs({ ...outputs, subject }, { result }, () =>
    terminal.out(
      given.json
        ? JSON.stringify({ ...result, seconds }, null, 2)
        : reportPromises(result, told, call, { ...terminal, ...form }),
    ),
  );
  return statusOf(result, told);
}

/**
 * The subject with only the named claims. One that is never promised is asked without faults. One that is made
 * only without requests gets those that the user asks for, unless `--claimed` keeps it to its premises.
 *
 * @throws InputError if there is no such claim
 */
async function selectClaims(subject: Subject, given: GivenToCheck): Promise<Subject> {
  const { claim: typed, requests = 0, claimed } = given;
  const { name, model } = await withFurtherClaims(withRecoveryClaims(subject), typed);
  const names = claimsFrom({ claim: typed, claimed: false }, name, model, calmScenario, subject.model.claims);
  const named = withWitnesses(model.claims).filter((claim) => names.includes(claim.name));
  const claims = named
    .map((claim): Claim => (claim.under.length > 0 ? claim : { ...claim, under: [calm] }))
    .map(
      (claim): Claim =>
        claim.withoutRequests === true && requests > 0 && !claimed ? { ...claim, withoutRequests: false } : claim,
    );
  return { ...subject, model: changed(model, { claims }) };
}
