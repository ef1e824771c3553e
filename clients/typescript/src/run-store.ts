import { newKey } from "./exchange.js";

/** Keeps the state of one run while people decide, such as in a column of a database. */
export interface RunStore {
  /** Returns what was saved last; null or undefined when there is nothing. */
  load(): Promise<string | null | undefined> | string | null | undefined;
  /** Replaces it; null: the run has ended. */
  save(state: string | null): Promise<void> | void;
}

/** A run that stopped at questions, or that has their answers and is about to call the model. */
export interface Stop<T> {
  /** Models may use the id of a call again. So each stop has one of its own, which is kept with its state. */
  id: string;
  state: T;
}

/** The stops of one run. Without a store the run does not survive its process. */
export class Stops<T> {
  private readonly store: RunStore | undefined;

  /** @param place The path of a file, or a store. */
  constructor(place: string | RunStore | undefined) {
    this.store = typeof place === "string" ? fileStore(place) : place;
  }

  /** The stop at which an earlier process was killed. */
  async last(): Promise<Stop<T> | undefined> {
    const text = await this.store?.load();
    return text ? (JSON.parse(text) as Stop<T>) : undefined;
  }

  /** Keeps a new stop. Only then may its questions be asked, because a later process has to find them. */
  async keep(state: T): Promise<Stop<T>> {
    const stop = { id: newKey(), state };
    await this.save(stop);
    return stop;
  }

  /**
   * Uses up the decisions of a stop, before its tools run. Because a later process cannot know which of them have finished, we give the stop another id, under which
   * people are asked anew.
   *
   * @param check The last step before the tools run. If it fails, no tool has run, so the stop keeps its decisions.
   */
  async spend<R>(stop: Stop<T>, check: () => Promise<R>): Promise<R> {
    await this.keep(stop.state);
    try {
      return await check();
    } catch (failure) {
      await this.save(stop);
      throw failure;
    }
  }

  async end(): Promise<void> {
    await this.store?.save(null);
  }

  private async save(stop: Stop<T>): Promise<void> {
    await this.store?.save(JSON.stringify(stop, withoutBytes));
  }
}

/** Messages may contain files as bytes, which JSON would make an object of. Everything that takes them also takes base64. */
function withoutBytes(_: string, value: unknown): unknown {
  return value instanceof Uint8Array ? value.toBase64() : value;
}

function fileStore(path: string): RunStore {
  // Loaded when it is needed, because browsers have no files.
  const files = import("node:fs/promises");
  return {
    async load() {
      return (await files).readFile(path, "utf8").catch((failure: NodeJS.ErrnoException) => (failure.code === "ENOENT" ? null : Promise.reject(failure)));
    },
    async save(state) {
      const { rename, rm, writeFile } = await files;
      if (state === null) return rm(path, { force: true });
      // Whoever is killed while writing leaves the earlier state. The file has what the model was told, so nobody else reads it.
      await writeFile(`${path}.new`, state, { mode: 0o600 });
      await rename(`${path}.new`, path);
    },
  };
}
