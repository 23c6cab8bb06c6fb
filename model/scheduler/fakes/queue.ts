/** Named locks that are exclusive or shared, and are granted in the order of their requests. */

/** A request for a lock. */
export interface Claim {
  readonly name: string;
  /** Requests of one owner never conflict. */
  readonly owner: object;
  readonly isShared: boolean;
  granted(): void;
}

export class LockQueue<Each extends Claim> {
  held: Each[] = [];
  waiting: Each[] = [];

  /** Whether a new request would be granted at once. */
  isFree(claim: Each): boolean {
    const holds = this.held.some(({ name, owner }) => name === claim.name && owner === claim.owner);
    // A request does not wait behind those that wait for its owner.
    return !conflicts(claim, this.held) && (holds || !conflicts(claim, this.waiting));
  }

  request(claim: Each): void {
    if (this.isFree(claim)) this.#grant(claim);
    else this.waiting.push(claim);
  }

  /** Removes these locks and requests, and grants those that are next. */
  remove(isGone: (claim: Each) => boolean): void {
    this.held = this.held.filter((claim) => !isGone(claim));
    const waiting = this.waiting.filter((claim) => !isGone(claim));
    this.waiting = [];
    for (const claim of waiting) this.request(claim);
  }

  #grant(claim: Each): void {
    this.held.push(claim);
    claim.granted();
  }
}

function conflicts(claim: Claim, others: readonly Claim[]): boolean {
  return others.some(
    ({ name, owner, isShared }) => name === claim.name && owner !== claim.owner && !(isShared && claim.isShared),
  );
}
