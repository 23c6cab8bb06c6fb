import { registry } from "../../../../model/catalogue/registry.ts";
import { findRequirements, type Requirements } from "../../needs.ts";

/** What each algorithm needs and lacks with its default parameters, by its name. */
export const requirementsByName: Readonly<Record<string, Requirements>> = Object.fromEntries(
  Object.entries(registry).map(([name, { model }]) => [
    name,
    findRequirements(model, { self: 1, processes: [1, 2, 3], parameters: model.parameters ?? null }),
  ]),
);
