/** Explains the picture, the words and the keys. */
import type { JSX } from "preact";

const sections: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  "The picture": {
    "blue, with a crown": "The process leads. Its followers are light blue.",
    red: "Another process leads, too, and not in an earlier epoch.",
    yellow: "A candidate. Each full dot is a vote that it has counted.",
    ring: "A timer. The ring shrinks with each tick, and the process acts when it is gone.",
    drop: "A message. It points to its receiver. Answers are hollow; ✓ grants a vote and ✗ refuses it.",
    arrow: "The way round a ring of processes. A message there shows the number that it carries.",
    cylinder: "A store. Its blue link leads to the holder of the lease.",
    dashed: "A stopped process, or a cut link.",
  },
  "The words": {
    process: "A program on a machine of its own. It knows only what the others tell it.",
    tick: "The unit of time for timers, for example a tenth of a second.",
    epoch: "The number of an election. Raft calls it a term, and Bully has none. The higher number is the later one.",
    heartbeat: "A message by which a leader says that it is still alive.",
    stopped: "The process has crashed. It keeps only what it wrote to its disk.",
    paused: "The process is frozen and does not notice, as in a long garbage collection.",
    partition: "Some processes cannot reach the others, although all are up.",
    checker: "The engine that tries every order of events. It answers whether something can still go wrong.",
  },
  "The keys": {
    space: "Let it run, or stop time.",
    "← →": "One step back or forward.",
    "− +": "In Watch: slower or faster.",
    "1 to 9": "In Watch: stop or restart this process. In Play: take this choice.",
    "Tab, Enter": "Reach and click any process, link or message.",
  },
};

export function Help(): JSX.Element {
  return (
    <main>
      <div class="intro">
        <h1>How to read the explorer</h1>
        <p class="rule">
          In Watch, a cluster runs by itself. In Play, you choose each step, and the address holds the whole run. To see
          your own protocol, run <code>npx interregnum explore ./my-protocol.ts</code>. The manual is the folder{" "}
          <code>docs</code> of the repository.
        </p>
      </div>
      <div class="help">
        {Object.entries(sections).map(([title, entries]) => (
          <section key={title} class="card">
            <h2>{title}</h2>
            <dl>
              {Object.entries(entries).map(([word, meaning]) => (
                <div key={word}>
                  <dt>{word}</dt>
                  <dd>{meaning}</dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      </div>
    </main>
  );
}
