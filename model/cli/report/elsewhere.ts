/** The evidence from other scenarios than the given one, in words. */
import { findWithOtherBounds, isElsewhere, isRefuted } from "../../checker/decide/index.ts";
import type { ClaimResult, Decision, Evidence, Scenario } from "../../checker/index.ts";
import { nameVerdict } from "../../output/text/claims.ts";
import { linksAsTyped } from "../../output/text/links.ts";
import { counted, listed, printable } from "../../output/text/words.ts";
import { listChanges } from "./check-command.ts";
import { describeBounds } from "./left-out.ts";

/** A sentence for each run that needs more than the given scenario. */
export function describeRefutations({ verdicts, scenario }: Decision): readonly string[] {
  return verdicts
    .filter((one) => one.evidence.shows === "run" && isElsewhere(one, scenario))
    .flatMap((one) => {
      const flags = flagsFor(one.evidence.scenario, scenario);
      const name = printable(nameVerdict(one));
      return flags === "" ? [] : `“${name}” is ${isRefuted(one) ? "violated" : "seen"} with ${flags}.`;
    });
}

/** The working links with which a claim has its weakest answer, if these are not the given ones and it is no violation. */
export function findWeakestLinks(
  { evidence }: ClaimResult,
  { scenario, coversAllLinks }: Decision,
): string | undefined {
  if (coversAllLinks !== true || evidence.shows === "run") return undefined;
  const links = linksAsTyped(evidence.scenario.links!);
  return links === linksAsTyped(scenario.links!) ? undefined : links;
}

/** A sentence for each such set of links. */
export function describeOtherLinks(decision: Decision): readonly string[] {
  const all = decision.verdicts.map((one) => ({ one, links: findWeakestLinks(one, decision) }));
  return [...new Set(all.flatMap(({ links }) => links ?? []))].map((weakest) => {
    const names = all.filter(({ links }) => links === weakest).map(({ one }) => `“${printable(nameVerdict(one))}”`);
    return `Of all missing links, the weakest answer for ${listed(names)} is that with --links ${weakest}.`;
  });
}

/** A sentence if a verdict depends on default bounds, and no higher ones were enough either. */
export function describeMissingChance({ failover, verdicts }: Decision): readonly string[] {
  const isAtStake = verdicts.some(
    ({ kind, evidence: { shows } }) => shows === "bounded" || (kind !== "sometimes" && shows === "none"),
  );
  return failover === "missing" && isAtStake ? [`${noChance}, or within higher ones. Choose bounds with --bound.`] : [];
}

/**
 * How the default bounds were tested, and what the scenario of an algorithm's page has added.
 *
 * @param namesWhole - whether to name the search without bounds, since the counts of the report are not its own
 */
export function describeTests(decision: Decision, namesWhole: boolean): readonly string[] {
  const { verdicts, failover, stopped, scenario } = decision;
  const fitted = verdicts.filter(({ evidence }) => evidence.isFitted && evidence.shows !== "run");
  const usual = { ...decision, verdicts: verdicts.filter(({ evidence }) => !evidence.isFitted) };
  const whole = namesWhole ? findWithOtherBounds(usual, "all") : undefined;
  const raised = findWithOtherBounds(usual, "bounded");
  const hasSurvived = failover !== undefined && stopped === null && usual.verdicts.some(isWithinDefaultBounds);
  const other = verdicts.some((one) => isRefuted(one) && isElsewhere(one, scenario)) ? "other " : "";
  const names = listed(fitted.map((one) => `“${printable(nameVerdict(one))}”`));
  return [
    whole && `What depended on the default bounds was then decided without them${nameWay(whole)}: ${size(whole)}.`,
    raised && failover !== undefined && describeRaised(raised, decision),
    hasSurvived && `Searches beyond the bounds found no ${other}violation.`,
    fitted[0] && `The scenario of the algorithm's page has decided ${names}: ${sizeAndBounds(fitted[0].evidence)}.`,
  ].flatMap((sentence) => sentence || []);
}

const noChance = "No new leader was seen after the faults within the default bounds";

function isWithinDefaultBounds({ evidence }: Decision["verdicts"][number]): boolean {
  return evidence.shows === "bounded" && evidence.chosenBy === "model";
}

function nameWay({ isOneGraph, relativeEpochs }: Evidence): string {
  return isOneGraph ? ", in one graph for all epochs" : relativeEpochs ? ", by --relative-epochs" : "";
}

function size({ states }: Evidence): string {
  return counted(states, "state");
}

function sizeAndBounds(evidence: Evidence): string {
  const bounds = describeBounds(evidence.scenario.bounds);
  return `${size(evidence)}${bounds && ` with ${bounds}`}`;
}

/** Why the default bounds were raised, and to what. */
function describeRaised(raised: Evidence, { verdicts, scenario }: Decision): string {
  const hasNeededNone = verdicts.some(({ kind, verdict }) => kind !== "sometimes" && verdict === "holds");
  const which = hasNeededNone ? "the verdicts other than “holds”" : "the verdicts";
  return `${noChance}, so ${which} are for ${flagsFor(raised.scenario, scenario)}: ${size(raised)}.`;
}

/** The options that turn the usual scenario into this one. */
function flagsFor(scenario: Scenario, usual: Scenario): string {
  const names = [...new Set([usual, scenario].flatMap(({ bounds }) => Object.keys(bounds)))];
  const areSame = names.every((name) => scenario.bounds[name] === usual.bounds[name]);
  const bounds = areSame ? [] : names.map((name) => `--bound ${name}=${scenario.bounds[name] ?? "none"}`);
  return [...bounds, ...listChanges(scenario, usual)].join(" ");
}
