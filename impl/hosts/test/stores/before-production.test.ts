// @module-tag long
/** The page "Before production": its probes and its commands, with only the permissions that it grants. */
import { once } from "node:events";
import { connect } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { patched } from "../../../../model/museum/patch.ts";
import { freePorts } from "../ports.ts";
import { readBlocks, readRecipe } from "../recipe.ts";
import { isPassedOver, openPostgresProject } from "./recipes/postgres-project.ts";
import { hasOutput, stop, waitForText } from "./recipes/project.ts";

const page = "production/before-production.md";
const [askLeader, askToResign, askMetrics] = readBlocks(page, "sh");
const [leaderAnswer, resignAnswer, metricsAnswer] = readBlocks(page, "text");
const [probes, script, onSignal] = readBlocks(page, "js");
const service = patched(
  readRecipe("guides/keep-a-leader.md", "The program"),
  [
    ['name: "export",', 'name: "export", label: process.env.LABEL,'],
    ["await elector.lead(", `${probes}${onSignal}await elector.lead(`],
  ],
  "the guide",
);

test.skipIf(isPassedOver)("From a shell, one sees who leads and whether it is alive, and moves the lead", async () => {
  const { project, ask } = await openPostgresProject("app");
  await ask("create role app login; create table batches (batch int); grant select, insert on batches to app");
  await ask(readBlocks(page, "sql")[0]!);
  project.save("export.mjs", service);
  project.save("leader.mjs", script!);
  const ports = await freePorts(2);
  const command = (index: number): string =>
    `LABEL=web-${index + 1} HOST=127.0.0.1 PORT=${ports[index]} node export.mjs`;
  const askProcess = (index: number, line: string): Promise<string> =>
    project.run(line.replace("9464", `${ports[index]}`));
  const first = await waitForText([project.start(command(0))], "wrote batch");
  const second = project.start(command(1));

  expect(await project.run(askLeader!)).toSatisfy((text: string) => hasOutput(text, leaderAnswer!));
  expect(await askProcess(0, askMetrics!)).toBe(metricsAnswer);
  for (const path of ["live", "ready"])
    expect(await askProcess(0, `curl -sS --max-time 5 http://127.0.0.1:9464/${path}`)).toBe("true\n");

  expect(await project.run(askToResign!.replace("resign", "resgin"), 1)).toContain("Error: usage");
  expect(await project.run(askLeader!.replace("export", "misspelt"), 1)).toBe("no live leader was seen\n");
  expect(await project.run(askToResign!)).toBe(resignAnswer);
  await waitForText([second], "wrote batch");
  expect(await project.run(askLeader!)).toContain("web-2 is alive");
  expect(await askProcess(0, askMetrics!)).toMatch(/ 0\n$/);

  first.printed = "";
  await project.run(`kill -USR2 ${second.child.pid}`);
  await waitForText([first], "wrote batch");

  // A probe that keeps its connection must not hold up the end.
  const probe = connect(ports[1]!, "127.0.0.1")
    .on("error", () => {})
    .resume();
  const asking = setInterval(() => probe.write("GET /live HTTP/1.1\r\nhost: web-2\r\n\r\n"), 100);
  onTestFinished(() => clearInterval(asking));
  await once(probe, "data");
  await stop(second);
  first.child.kill("SIGKILL");
  expect(await project.run(askLeader!, 1)).toBe("no live leader was seen\n");
});
