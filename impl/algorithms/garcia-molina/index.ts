/**
 * Garcia-Molina's original Bully algorithm: the highest process halts all others before it leads
 * them.
 *
 * @module interregnum/garcia-molina
 */
export { isGarciaMolinaMessage } from "../../../spec/algorithms/garcia-molina/messages.ts";
export type {
  GarciaMolina,
  GarciaMolinaCall,
  GarciaMolinaCandidate,
  GarciaMolinaCoordinator,
  GarciaMolinaHalted,
  GarciaMolinaHalting,
  GarciaMolinaMember,
  GarciaMolinaMessage,
  GarciaMolinaReorganized,
  GarciaMolinaReorganizer,
  GarciaMolinaState,
} from "../../../spec/algorithms/garcia-molina/vocabulary.ts";
export { garciaMolina } from "./garcia-molina.ts";
