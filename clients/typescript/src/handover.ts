// A program may call `gate.ask` and then `start` or `collect`. Both calls are the same use, so the first later call repeats the
// gate's key. That key is random and never leaves the process.

/** Forgetting an approval is safe, because the later call then fails. */
const mostApprovals = 10_000;

const offers = new Map<string, { collector: string; takenBy?: string }>();

/** Remembers the key with which a gate has started an approval. */
export function offer(id: string, collector: string): void {
  offers.set(id, { collector });
  const [oldest] = offers.keys();
  if (oldest !== undefined && offers.size > mostApprovals) offers.delete(oldest);
}

/** Returns the gate's key for the first call and its retries, or else `key`. */
export function keyFor(id: string, key: string): string {
  const offered = offers.get(id);
  if (!offered) return key;
  offered.takenBy ??= key;
  return offered.takenBy === key ? offered.collector : key;
}
