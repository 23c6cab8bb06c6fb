/** The sections of the page of commands that are about several commands. Each is Markdown, with its heading. */

/** How machines share the runs of a command. */
export const machinesSection: string = `## Several machines

\`matrix\`, \`connectivity\`, \`walks\` and \`soak\` make many independent runs, which machines can share. Each run then starts a process, so sharing pays only for a command that takes more than a few minutes. A single \`check\` cannot be shared: [make the model smaller](../checker/unfinished.md#state-explosion-which-option-to-try) instead.

### Shards

In CI, let each job compute one part. Copy the files to one machine, where \`merge\` gives the same output and status as a single run, apart from the order of rows:

\`\`\`text
npx interregnum matrix ./my-protocol.ts --shard 1/2 > 1.json
npx interregnum matrix ./my-protocol.ts --shard 2/2 > 2.json
npx interregnum merge 1.json 2.json
\`\`\`

\`merge\` refuses parts that are damaged, or that differ in command, version or protocol.

### A queue

If the command takes hours, or machines come and go, put the runs on a Redis server. Start a worker on each machine, with the same build and the same protocol files. Then start the command:

\`\`\`text
npm install bullmq@6 ioredis
npx interregnum worker redis://10.0.0.5
npx interregnum walks ./my-protocol.ts --seeds 10000 --queue redis://10.0.0.5
\`\`\`

If a worker crashes, others take its runs after about 20 seconds. If the server does not answer, the workers and the command wait for it. If you interrupt the command, the workers continue; start it again within a day to see the results.

The server needs memory for all results, and \`maxmemory-policy noeviction\`. Runs are grouped into at most 1,000 jobs, each with a result of up to 64 MB, compressed.

**Protect the server.** Anyone who can write to it can make the workers run interregnum commands.

No code is sent: a worker runs only files from its own directory whose hashes match. It does not compare the installed packages, so install from the same lock file on each machine. Put the password into \`REDISCLI_AUTH\`, which keeps it out of your shell's history. For TLS, use \`rediss://\`, with your own certificate authority in \`NODE_EXTRA_CA_CERTS\`.`;

/** The files that commands read. */
export const filesSection: string = `## Files and their limits

A command ends with status 2 and names the cause if a file is damaged or too large. Traces and logs are also replayed with the reducer.

| file | largest size |
|---|---|
| trace, part from \`--shard\`, [expected table](../checker/ci.md#the-file) | 256 MB |
| [log](../checker/other-languages.md#logs) | 4096 MB, and 64 MB for a line |
| script of \`run\` | 1 MB |
| checkpoint | no limit |

- JSON may be nested 500 deep. Its value must also fit into Node's heap. If Node runs out of memory, allow more with \`NODE_OPTIONS=--max-old-space-size=8192\`. \`explore\` plays logs of up to 256 MB.
- Text may be UTF-8, or UTF-16 with a byte-order mark, as PowerShell writes it. Lines may end with LF or CRLF. A log that was reformatted is refused. \`validate --crashed\` accepts an empty log.
- A pipe works like a file, also as \`/dev/stdin\`. The command waits until the writer has closed it. A device, such as a terminal, is refused.
- The checksums of parts, logs and checkpoints detect accidents, but are not signatures. If somebody edits a state in a trace, \`replay\` cannot tell that from a change of the protocol. \`merge\` cannot notice a plausible edit in a part that has no checksum.

Names of protocols, claims and files can be any text. The output escapes control characters, changes of text direction, commands of GitHub's runner, and the markup of DOT, SVG and JUnit. What your own file prints is not changed.`;
