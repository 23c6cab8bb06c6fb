import { XmlElement } from "@rgrove/parse-xml";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { countRuns, tooFew } from "../../../../.config/runs.ts";
import { calmScenario, explore, type Trace } from "../../../checker/index.ts";
import { arbitraryModel, arbitrarySensibleScenario } from "../../../checker/test/generators/random-protocol.ts";
import { elementsOf, readXml } from "../../../checker/test/support/well-formed.ts";
import hasty from "../../../cli/test/fixtures/hasty.ts";
import { diagramOf, type Shown } from "./diagram.ts";

const shown: Shown = { heading: "what is shown", about: ["how"], end: { is: "violated", words: "what was claimed" } };
const numRuns = Math.ceil(countRuns(500) / 4);

/** The numbers that give the position of a path or a rectangle. */
function coordinatesOf({ attributes }: XmlElement): readonly number[] {
  return Object.entries(attributes).flatMap(([name, value]) =>
    ["x", "y", "cx", "cy", "width", "height"].includes(name) && value !== "100%" ? [Number(value)] : [],
  );
}

function withClass(document: XmlElement, name: string): readonly XmlElement[] {
  return elementsOf(document).filter(({ attributes }) => attributes["class"]?.split(" ").includes(name) === true);
}

test("every trace of every random protocol is drawn as well-formed XML, in numbers, within its frame", {
  tags: "random",
}, () => {
  let drawn = 0;
  fc.assert(
    fc.property(arbitraryModel, arbitrarySensibleScenario, fc.nat(), (model, scenario, loop) => {
      const found = explore(model, scenario, { maxStates: 1000, examples: true });
      for (const { trace } of found.verdicts) {
        if (trace === undefined) continue;
        const { length } = trace.steps;
        const looped: Trace = length === 0 || loop % 3 > 0 ? trace : { ...trace, repeatsFrom: loop % (length + 1) };
        const document = readXml(diagramOf(looped, shown));
        const height = Number(document.attributes["height"]);
        for (const element of elementsOf(document)) {
          for (const number of coordinatesOf(element))
            expect(Number.isFinite(number) && number <= 5000 + height).toBe(true);
          const y = Number(element.attributes["y"] ?? 0);
          expect(y).toBeLessThanOrEqual(height);
          expect(element.attributes["d"] ?? "").not.toMatch(/NaN|undefined|Infinity/);
        }
        const arrivals = trace.steps.filter(({ action }) => "message" in action).length;
        expect(withClass(document, "head").length + withClass(document, "cross").length).toBeGreaterThanOrEqual(
          arrivals,
        );
        expect(withClass(document, "bracket")).toHaveLength(looped.repeatsFrom === undefined ? 0 : 1);
        expect(withClass(document, "lane").length).toBeGreaterThanOrEqual(scenario.nodes);
        drawn++;
      }
    }),
    { numRuns },
  );
  expect(drawn, tooFew()).toBeGreaterThan(0);
});

describe("the diagram of two leaders", () => {
  const { trace } = explore(hasty, calmScenario).verdicts[0]!;
  const document = readXml(diagramOf(trace!, shown));

  test("describes in its title and description what it shows, step by step", () => {
    const [title, description] = document.children.filter((child) => child instanceof XmlElement);
    expect([title!.name, title!.text]).toEqual(["title", "what is shown"]);
    expect(description!.name).toBe("desc");
    for (const { step } of trace!.steps) expect(description!.text).toContain(`Step ${step}: `);
    expect(document.attributes["role"]).toBe("img");
  });

  test("has a band for each leader, from the step in which it is elected to the end", () => {
    const bands = withClass(document, "lead");
    expect(bands).toHaveLength(2);
    const ends = bands.map(({ attributes }) => Number(attributes["y"]) + Number(attributes["height"]));
    expect(new Set(ends).size).toBe(1);
    expect(new Set(bands.map(({ attributes }) => attributes["x"])).size).toBe(2);
  });

  test("needs no external resources, and has colours for light and for dark mode", () => {
    const text = diagramOf(trace!, shown);
    expect(text.replaceAll("http://www.w3.org/2000/svg", "")).not.toMatch(/https?:|url\(|@import|<script|href/);
    expect(text).toContain("prefers-color-scheme:dark");
  });
});

describe("a run in which nothing happens any more", () => {
  const { trace } = explore(hasty, calmScenario).verdicts[0]!;
  const words = "nothing happens any more";
  const still = { ...trace!, repeatsFrom: trace!.steps.length };

  test("has a line below its last step, and no bracket", () => {
    const document = readXml(diagramOf(still, shown));
    expect(document.text).toContain(words);
    expect(document.text).not.toContain("forever");
    const [line, ...others] = withClass(document, "bracket");
    expect(others).toEqual([]);
    const at = Number(/^M[\d.]+ ([\d.]+)H/.exec(line!.attributes["d"]!)![1]);
    const lastMark = Math.max(...withClass(document, "mark").map(({ attributes }) => Number(attributes["cy"])));
    const end = Number(withClass(document, "end")[0]!.attributes["y"]);
    expect(at).toBeGreaterThan(lastMark);
    expect(end - at).toBeGreaterThan(30);
  });

  test("looks different from a loop, and from a run that ends", () => {
    expect(readXml(diagramOf(trace!, shown)).text).not.toContain("forever");
    const round = readXml(diagramOf({ ...trace!, repeatsFrom: 0 }, shown));
    expect(round.text).toContain("forever");
    expect(round.text).not.toContain(words);
  });
});

test("text from others is escaped", () => {
  const nasty = 'a <b> & "c" \u0000 \ud800 ]]> \u001b[31m';
  const document = readXml(
    diagramOf(
      { initial: { processes: [], cut: null, histories: {} }, parameters: null, steps: [] },
      { ...shown, heading: nasty },
    ),
  );
  expect(document.text).toContain('a <b> & "c" \\u0000 \\ud800 ]]> \\u001b[31m');
});
