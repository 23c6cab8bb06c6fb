/** The overview of the invariants: the main claim of every algorithm, and how to read a page. */
import { writeTable } from "../../../model/output/pages/markdown.ts";
import { placeClaims } from "../../../model/output/pages/page.ts";
import { listLuckyFaults } from "../../../model/output/pages/premises.ts";
import { listResults, type Result, type Subject } from "../../../model/output/pages/subject.ts";
import { nameClaim } from "../../../model/output/text/claims.ts";
import { capitalize, listed } from "../../../model/output/text/words.ts";
import { recoveryLessons } from "./lessons/recovery.ts";
import { origin } from "./subjects.ts";

/** The page `README.md` of the invariants. */
export function writeOverview(algorithms: readonly Subject[]): string {
  const claims = algorithms.reduce((sum, subject) => sum + subject.claims.length, 0);
  return `${origin}

# Invariants

An *invariant* is true at every moment of every run, in whatever order messages arrive, timers fire and processes crash. These pages explain ${claims} claims about ${algorithms.length} algorithms, most of them invariants: what each promises, why it holds, which lines of the reducer keep it, and what happens without them. They are generated from the claims and the checker's results.

Start with [why Raft is safe](raft.md). [Fencing](fencing.md) goes beyond the election: it says why an old leader cannot overwrite your data. [Agreed voters](voters.md) says why a cluster can change its size. [The claims about the hosts](hosts/README.md) cover their lifecycle, jobs and spread. The [museum](museum.md) has real bugs that these claims catch. \`npx interregnum docs ./my-protocol.ts\` writes [a shorter page for your protocol](../reference/checker/documenting.md), with its claims, verdicts and counterexamples. That page quotes your reducer, but does not change it.

## The main claim of each algorithm

${listMainClaims(algorithms)}

The last column names single faults. The premises on its page say which may come together, and a proof may have further premises. A claim about two leaders says nothing about whether a leader is elected: the [crisis matrix](../concepts/matrix.md) shows that.

${writeReading(algorithms)}
`;
}

function listMainClaims(all: readonly Subject[]): string {
  const rows = all.map(({ file, title, claims, explored }) => {
    const { claim, proof } = claims[0]!;
    const place = placeClaims([claim]).get(claim.name)!;
    const results = listResults(explored, claim.name).filter((result) => result.explored.isFault);
    const lucky = listLuckyFaults(claim, explored);
    const isPromised = (result: Result): boolean => result.finding.claimed && !lucky.includes(result.explored.name);
    const name = (isWithin: boolean): readonly string[] =>
      results.filter((result) => isPromised(result) === isWithin).map((result) => result.explored.name);
    const [within, outside] = [name(true), name(false)];
    const all = outside.length === 0 ? "all faults" : `all faults but ${listed(outside)}`;
    return [
      `[**${capitalize(title)}**](${file}.md)`,
      `[${nameClaim(claim)}](${file}.md#${place})${proof === undefined ? "" : `, [proved](${file}.md#proof)`}`,
      `[${outside.length < within.length ? all : listed(within)}](${file}.md#results)`,
    ];
  });
  return writeTable(["algorithm", "main claim", "promised under"], rows);
}

function writeReading(all: readonly Subject[]): string {
  const recovering = all.filter(({ file }) => file in recoveryLessons);
  const links = listed(recovering.map(({ file, title }) => `[${title}](${file}.md#recovery)`));
  return `## How to read a page

A page begins with what a partition, a lost message, a restart, a pause and a lost disk do, and with a table of its *promises*: the properties (*claims*) that the algorithm guarantees, each with what it assumes and how well it is established. A *further scenario* has other parameters or a combination of faults. The argument as a whole follows, and then a section for each promise:

- **Why it holds** is an argument in words. After a sentence come the lines of the reducer that make it true, copied from \`impl/algorithms\`. A reducer returns an array: the next state first, and then effects such as \`send\` and \`setTimer\`. A line \`.with([state, event], …)\` says what it does with this event in this state.
- **If the code were wrong** changes these lines, and tells the run that follows. The run stays within the premises of the claim, so only the change is to blame. The two commands below it let you make the change in [a copy of the algorithm](../reference/checker/protocols.md#change-a-built-in-algorithm).
- **Bugs that it catches** are such changes that real systems have shipped, or that the literature warns of.
- **Premises** (assumptions) are the faults under which the claim is promised. Under other faults it is checked as well, and may hold or fail.
- **Where it breaks** tells a counterexample outside the premises. It runs the reducer as it is, unless it says otherwise. Open the run to see its diagram ([the signs](../concepts/which-algorithm.md#signs-in-the-diagrams)) and the command that prints it.
- The folded part has the formula, the evidence and the checked predicate. A predicate gets a \`world\` with a view of each process: its \`status\`, its \`state\` and its \`leadership\`. A *history variable* adds what happened earlier, such as who has led; no process can read it.

An invariant does not say that a leader is ever elected. The section **Recovery** says that, on the pages of ${links}. It explains the word *recovers* of the crisis matrix, in the same form. Its counterexample is a loop: after some first steps, the same steps repeat forever without a lasting leader.

Tests compile each change, and replay each run. They also check those parts of a reason that the folded part lists, in the first states of each scenario and in random runs. No program checks the rest of a reason, the choice of its lines or the words in which a run is told.

If an algorithm has no epochs, a claim about an epoch is about the whole run.

**Results** is a table of all claims under all faults.

Each algorithm has a second page, *Details*. It has the variants with other parameters, the *probes*, which are claims that are checked but never promised, and the scenarios that were explored.

| evidence | covers | leaves open |
| --- | --- | --- |
| checked | every reachable state of the reducer that you import, for the processes and faults of one scenario | more processes, more faults, and states beyond a bound |
| proved | any number of processes and epochs, for a description of the algorithm in logic | whether the reducer does what the description says: [that is tested](../reference/checker/proofs.md), not proved |
| property-tested | random runs of larger clusters, each of which counts if its faults are within the premises | every run that was not drawn |

## What a check mark means

“No two processes lead” is also true of an algorithm that never elects a leader. So a check mark (✓) needs more than the absence of a counterexample. Two things must happen in the scenario, or the result is *not tested* (vacuous):

- The checker must reach the claim's *witness* (a cover property), a state such as one with a leader.
- The claim's own *condition* must occur. That is the part of its formula before ⇒. If a value must never fall, it has to rise. A few claims have a stricter condition: “leaders are up to date” needs logs that differ.

Some check marks have no ≤ although their scenario has a bound. There, a second search has confirmed the claim without that bound, usually in [the graph for all terms](../reference/checker/unfinished.md#a-verdict-for-all-terms).

Some algorithms take [requests](../concepts/glossary.md#request), such as a command for a log or a call to resign. The scenarios of their tables have none, unless the page says so. \`interregnum check\` also tries requests. If it finds a violation of a claim with one, the table shows that violation.

A check mark still does not show that every bug would be caught in that scenario. If a claim holds only within bounds and outside its premises, and a further scenario refutes it with the same fault, the result is *undecided*.

\`interregnum check\` says *not tested* by the same rules, but a condition that does not occur leaves its exit status as it is. The command knows only the scenario that you give it, so it can say *holds* where a page says *undecided*. [Semantics](../reference/semantics.md) defines states, steps and faults.`;
}
