// The simulator's time. The lock service and all clients read the same clock.

/** A clock that advances only when it is told to, so that a simulated pause takes no real time. */
export class FakeClock {
  constructor(private ms = 0) {}

  /** Returns the current time in milliseconds. */
  nowMs(): number {
    return this.ms;
  }

  /** Moves the clock forward by `ms` milliseconds, which must not be negative. */
  advanceMs(ms: number): void {
    if (!(ms >= 0))
      throw new RangeError(`Time only moves forward, so the clock can't advance by ${ms} ms.`);
    this.ms += ms;
  }
}
