/** Puts the explorer into the pages of the site. A git host has no explorer, and shows no comments. */
import { shortTitleOf } from "../../../model/web/play/words.ts";
import { escaped } from "./html.ts";
import { findRoot } from "./links.ts";

/** What a page says and shows instead of the explorer: how to start it, or a still picture. */
const substitute = /<!-- not on the site -->.*?<!-- end of not on the site -->/gs;

/**
 * The HTML of a page, in which `<!-- play: ADDRESS -->` has become a link to a run, and `<!-- watch: raft/5 -->` a
 * running cluster.
 */
export function withExplorer(page: string): string {
  const explorer = `${findRoot(page)}explore/index.html`;
  return page
    .replaceAll(substitute, "")
    .replaceAll(/<!-- play: (\S+) -->/g, (_, address: string) => linkToRun(explorer, address))
    .replaceAll(/<!-- watch: ([\w-]+)\/(\d) -->/g, (_, algorithm: string, nodes: string) =>
      embedCluster(explorer, algorithm, nodes),
    );
}

function linkToRun(explorer: string, address: string): string {
  return `<p><a href="${explorer}#${address}">Play this run in the explorer</a></p>`;
}

function embedCluster(explorer: string, algorithm: string, nodes: string): string {
  const title = escaped(`A running election among ${nodes} processes: ${shortTitleOf(algorithm)}`);
  return `<figure class="election">
<iframe src="${explorer}#embedded/${algorithm}/${nodes}" title="${title}" loading="lazy"></iframe>
<figcaption>Click a process or a link to make it fail.
<a href="${explorer}#watch/${algorithm}/${nodes}">The explorer</a> can also slow it down and go back.</figcaption>
</figure>`;
}
