/**
 * The model of Garcia-Molina's Bully algorithm for the model checker: the protocol and its claims.
 *
 * @module interregnum/garcia-molina/model
 */
import { garciaMolinaClaims } from "../../../spec/algorithms/garcia-molina/claims.ts";
import { isGarciaMolinaMessage } from "../../../spec/algorithms/garcia-molina/messages.ts";
import type { GarciaMolina } from "../../../spec/algorithms/garcia-molina/vocabulary.ts";
import type { Model } from "../../../spec/model.ts";
import { garciaMolina } from "./garcia-molina.ts";

export {
  atMostOneGarciaMolinaLeads,
  coordinatorsAgree,
  garciaMolinaClaims,
  membersHaveHalted,
  nobodyReturnsAsTheCoordinator,
} from "../../../spec/algorithms/garcia-molina/claims.ts";

/** Garcia-Molina's Bully algorithm with its claims. */
export const garciaMolinaModel: Model<GarciaMolina> = {
  protocol: garciaMolina,
  claims: garciaMolinaClaims,
  isMessage: isGarciaMolinaMessage,
  parameters: null,
};
