/**
 * That a timer runs out, in a word or two.
 *
 * @remarks
 * Itai and Rodeh's algorithm draws lots by timers: `identity 2` runs out first if 2 is drawn.
 */
export function timeoutInWords(timer: string): string {
  return timer.startsWith("identity") ? timer.replace("identity", "draws") : `${timer} timeout`;
}
