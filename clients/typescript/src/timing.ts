/** Runs something that gets a signal, which is aborted after a time, and with the caller's signal. */
export async function within<T>(milliseconds: number, signal: AbortSignal | undefined, run: (signal: AbortSignal) => Promise<T>): Promise<T> {
  signal?.throwIfAborted();
  const controller = new AbortController();
  const end = () => controller.abort(signal?.reason);
  const timer = setTimeout(() => controller.abort(new Error(`No response was received within ${milliseconds / 1_000} s.`)), milliseconds);
  signal?.addEventListener("abort", end, { once: true });
  try {
    return await run(controller.signal);
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", end);
  }
}

/** @throws The reason of the signal, when that is aborted before the time is over. */
export function pause(milliseconds: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    if (signal?.aborted) return reject(signal.reason as Error);
    const end = () => {
      clearTimeout(timer);
      reject(signal!.reason as Error);
    };
    const timer = setTimeout(() => {
      signal?.removeEventListener("abort", end);
      resolve();
    }, milliseconds);
    signal?.addEventListener("abort", end, { once: true });
  });
}

/** The delay before the next attempt: it doubles up to 10 s, and half of it is random, so that many clients do not come back at the same moment. */
export class Backoff {
  private failures = 0;

  reset(): void {
    this.failures = 0;
  }

  /** @param retryAfterMs What the service asks for; the delay is never shorter. */
  next(retryAfterMs: number | null = null): number {
    const delay = Math.min(10_000, 200 * 2 ** Math.min(this.failures++, 10)) * (0.5 + Math.random() / 2);
    return retryAfterMs !== null && retryAfterMs > delay ? retryAfterMs + delay : delay;
  }
}

/** Lets so many run at a time; the others wait in order. */
export class Slots {
  private free: number;
  private waiting: (() => void)[] = [];

  constructor(count: number) {
    this.free = count;
  }

  async run<T>(work: () => Promise<T>): Promise<T> {
    if (this.free > 0) this.free--;
    else await new Promise<void>((next) => this.waiting.push(next));
    try {
      return await work();
    } finally {
      const next = this.waiting.shift();
      if (next) next();
      else this.free++;
    }
  }
}
