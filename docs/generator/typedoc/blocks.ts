/** Marks warnings and the lines of code, which the style sheet cannot find by their text. */

/** The HTML of a page with these marks. Plain text other than a trace is left as it is, since its columns must not be wrapped. */
export function decorateBlocks(html: string): string {
  return html
    .replaceAll(/<blockquote>(?=\s*<p><strong>Warning\.<\/strong>)/g, '<blockquote class="warning">')
    .replaceAll(/(?<=<pre><code class="text">).*?(?=\n?<\/code>)/gs, markTrace)
    .replaceAll(/<pre><code class="(?!text")(\w+)">(.*?)(?=\n?<\/code>)/gs, (_, language: string, code: string) => {
      const lines = code.split("<br/>").map((line) => markLine(line, language === "diff"));
      return `<pre><code class="${language}">${lines.join("<br/>")}`;
    });
}

/** The number of a step, if any, and the lanes of the processes. The words of the step follow. */
const lanes = /^[ \d]{4} {2}[│║●○✗·├┤┼─▶◀┄═╪ ]*[│║●○✗·├┤┼╪] {2,}/;

/** The words of a trace or a verdict can be wrapped beside the lanes. Any other text is returned as it is. */
function markTrace(text: string): string {
  const lines = text.split("\n");
  const isVerdict = lines.length === 1 && /^[✓✗] /.test(text);
  if (!isVerdict && !lines.some((line) => lanes.test(line))) return text;
  const marked = lines.map((line) => {
    const [before, leaders] = line.split(/(?= {2}leads: )/) as [string, string?];
    const words = before.trimEnd();
    const hanging = lanes.exec(`${words}  `)?.[0].length ?? words.search(/\S|$/) + 2;
    const gap = " ".repeat(before.length - words.length);
    const rest = leaders === undefined ? gap : `<span class="leaders">${gap}${leaders}</span>`;
    return `<span class="line" style="--hanging:${hanging}ch">${words}${rest}</span>`;
  });
  return marked.join("\n");
}

const changes: Readonly<Record<string, string>> = { "+": " added", "-": " removed" };

/** A line knows its indentation, so that the rest of a wrapped line can stand deeper. */
function markLine(line: string, isDiff: boolean): string {
  const text = line.replaceAll(/<[^>]*>/g, "");
  const change = isDiff ? (changes[text.charAt(0)] ?? "") : "";
  const [indentation] = (isDiff ? /^[+-]? */ : /^ */).exec(text)!;
  const style = indentation === "" ? "" : ` style="--depth:${indentation.length}"`;
  const withFlags = line.replaceAll(/(?<=>)--[\w-]+(?=<)/g, '<span class="flag">$&</span>');
  return `<span class="line${change}"${style}>${withFlags}</span>`;
}
