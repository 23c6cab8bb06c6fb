/** The history of a run: the lanes of the sequence diagram, and the action of each step beside them. */
import type { JSX } from "preact";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Trace } from "../../checker/index.ts";
import type { Names } from "../../output/text/names.ts";
import { counted } from "../../output/text/words.ts";
import { bareDiagramOf } from "../../output/trace/svg/bare.ts";
import { useWidth } from "./use-width.ts";
import { briefly } from "./words.ts";

interface HistoryProps {
  readonly trace: Trace;
  readonly names: Names;
  /** The number of steps before the player's first one. */
  readonly begun: number;
  readonly at: number;
  readonly onGo: (at: number) => void;
}

/** The least width for text beside the lanes, in pixels. */
const roomForWords = 400;

export function History({ trace, names, begun, at, onGo }: HistoryProps): JSX.Element {
  const frame = useRef<HTMLDivElement>(null);
  const width = useWidth(frame, 420);
  const [isWhole, setIsWhole] = useState(false);
  const first = isWhole ? 0 : Math.min(begun, at);
  // Only a part of a long run is drawn. It moves by half of its length, so that it does not change with each step.
  const from = Math.max(first, Math.floor(at / drawn - 0.5) * drawn);
  const shown = useMemo(() => part(trace, from, from + 2 * drawn), [trace, from]);
  const lanes = width < roomForWords ? width : Math.min(width * 0.64, 40 + 90 * trace.initial.processes.length);
  const { svg, height, rows, lanes: columns } = useMemo(() => bareDiagramOf(shown, Math.round(lanes)), [shown, lanes]);
  const current = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    const list = frame.current?.parentElement;
    const row = current.current;
    if (list === null || list === undefined) return;
    if (row === null) list.scrollTop = 0;
    else if (row.offsetTop + 60 > list.scrollTop + list.clientHeight)
      list.scrollTop = row.offsetTop + 90 - list.clientHeight;
    else if (row.offsetTop < list.scrollTop) list.scrollTop = row.offsetTop - 40;
  }, [at, rows.length]);
  return (
    <>
      {begun > 0 && (
        <button type="button" class="small fold" aria-expanded={isWhole} onClick={() => setIsWhole(!isWhole)}>
          {isWhole ? "Hide the first election" : `Show the first election (${counted(begun, "step")})`}
        </button>
      )}
      <div class="scroll">
        <div class="history" ref={frame} style={{ height: `${height}px` }}>
          <div class="names" aria-hidden="true">
            {columns.map(({ process, x }) => (
              <span key={process} style={{ left: `${x}px` }}>
                {names.short(process)}
              </span>
            ))}
          </div>
          {/* The diagram escapes every text: see elements.ts. */}
          <div dangerouslySetInnerHTML={{ __html: svg }} />
          {rows.map(({ top, bottom, episode: { step, action } }) => {
            const number = from + step;
            const text = briefly(action, names);
            return (
              <button
                type="button"
                key={number}
                ref={number === at ? current : null}
                class={`step ${number > at ? "ahead" : ""}`}
                aria-current={number === at ? "step" : undefined}
                style={{ top: `${top}px`, height: `${bottom - top}px`, paddingLeft: `${lanes + 10}px` }}
                title={text}
                onClick={() => onGo(number)}
              >
                <span class={width < roomForWords ? "unseen" : ""}>{text}</span>
              </button>
            );
          })}
        </div>
      </div>
      {rows.length === 0 && <p class="faint">Each step that you take appears here.</p>}
    </>
  );
}

/** Half the number of steps that are drawn of a long run. */
const drawn = 150;

/** A part of a trace, with its steps numbered from 1. */
function part(trace: Trace, from: number, to: number): Trace {
  const steps = trace.steps.slice(from, to).map((step, i) => ({ ...step, step: i + 1 }));
  return { ...trace, initial: trace.steps[from - 1]?.after ?? trace.initial, steps };
}
