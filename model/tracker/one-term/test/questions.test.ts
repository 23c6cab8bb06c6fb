// @module-tag long
/** The questions about one model share their work. No answer may depend on the earlier ones. */
import { expect, test } from "vitest";
import type { Model } from "../../../../spec/model.ts";
import type { OneTermAnswer } from "../../../checker/all-epochs/index.ts";
import { askOneTerm, findAnswer, notAsked, rivals, tooLarge, unconfirmed, yes } from "./ask.ts";
import { announcing, halfIsEnough, trackAuction } from "./auction.ts";

const claims = `oneLeaderPerEpoch(), followersAgree(), epochsNeverGoBack((state) => state.term),
  monotone("leads for good", (view) => (leads(view) ? 1 : 0)),
  everyStep("saves any state", (before, after) => after.durable === undefined || after.durable.term >= before.state.term)`;

const load = (): Promise<Model> => trackAuction({ rules: announcing, claims });

test("the order of claims changes no answer, and none of its counts", async () => {
  const one = await load();
  const other = await load();
  const forwards = one.claims.map((claim) => findAnswer(one, { claim }));
  const backwards = other.claims.toReversed().map((claim) => findAnswer(other, { claim }));
  const aYes = expect.objectContaining({ fields: ["term"] });
  expect(forwards).toEqual([aYes, aYes, aYes, { obstacle: unconfirmed }, aYes]);
  expect(backwards.toReversed()).toEqual(forwards);
});

test.for([0, 2])("an earlier limit on work changes no answer about the claim %i", async (index) => {
  const limits = Array.from({ length: 40 }, (_, i) => 1.3 ** i);
  const askAll = (model: Model, order: readonly number[]): readonly OneTermAnswer[] =>
    order.map((mostWork) => findAnswer(model, { claim: model.claims[index]!, mostWork }));
  const rising = askAll(await load(), limits);
  expect(rising[0]).toEqual({ obstacle: tooLarge });
  expect(rising.at(-1)).toMatchObject({ fields: ["term"] });
  expect(askAll(await load(), limits.toReversed()).toReversed()).toEqual(rising);
});

test("each number of processes has its own answer", async () => {
  const model = await trackAuction({ rules: halfIsEnough });
  expect([3, 4, 3].map((nodes) => askOneTerm(model, { nodes }))).toEqual([yes, rivals, yes]);
});

test("a model with other code than its file is not searched", async () => {
  const model = await trackAuction();
  const others: readonly Model[] = [
    { ...model },
    { ...model, protocol: { ...model.protocol } },
    { ...model, requests: () => [] },
    { ...model, initialStates: () => [] },
  ];
  expect(others.map((other) => askOneTerm(other))).toEqual([yes, notAsked, notAsked, notAsked]);
});
