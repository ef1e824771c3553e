import { certificateError, ignoredProxyError, isFailureToConnect, tooLargeError } from "./connection-errors.js";
import type { Problem } from "./contracts.js";
import { ApprovalsError, NoResponseError, ProxyError, TokenError } from "./errors.js";
import { environment } from "./step.js";
import { requireSupportedServer } from "./supported-server.js";
import { Backoff, pause, Slots, within } from "./timing.js";
import { sourceFromEnvironment, type TokenSource } from "./tokens.js";
import { version } from "./version.js";

/** Where the service is, and how the client repeats and waits. */
export interface ApprovalsClientOptions {
  /** The root of the service. Absent: `APPROVALS_URL`, or `http://localhost:8080`. */
  url?: string | undefined;
  /**
   * An API key (`ak_…`) or a JWT, or a function that returns one for each attempt, for tokens that expire.
   * Absent: the first of `APPROVALS_TOKEN`, `APPROVALS_TOKEN_FILE` and `APPROVALS_OIDC_AUDIENCE`.
   */
  token?: string | (() => string | Promise<string>) | undefined;
  /** The most attempts of one call, the first one included; 5 by default. Waiting for a decision or a start ignores it. */
  maxAttempts?: number | undefined;
  /** A call fails at once when the service asks for a longer delay than this; a minute by default. */
  maxRetryAfterMs?: number | undefined;
  /** How many waits at a time hold a request of their own open; 4 by default. All further ones share one. */
  maxLongPolls?: number | undefined;
  /** Replaces the global `fetch`, such as with one that uses a proxy. */
  fetch?: typeof fetch | undefined;
}

/** One request. Every attempt sends the same text, because the service compares it with the one that it saw first under the key. */
export interface Call {
  method?: "GET" | "POST" | "DELETE";
  path: string;
  /** JSON. */
  body?: string;
  key?: string | undefined;
  /** Why the client cancels its request. */
  reasonCode?: "withdrawn";
  /** Ends a long poll as soon as the request has a later version. */
  knownVersion?: number;
  /** The IDs of the approvals whose actions make this call. */
  enclosing?: string[];
  /** The attempt of the action that a result belongs to. */
  attempt?: number | undefined;
  /** The key of the start that a result belongs to. */
  run?: string;
  /** Gets each failure after which `repeat` sends the call again. */
  onRetry?: (failure: ApprovalsError) => void;
  signal?: AbortSignal | undefined;
  /** How long the answer may take. */
  limitMs?: number;
}

export type Sending = Pick<Call, "signal" | "onRetry">;

/** The arguments of `fetch`, in a form that can be copied to another thread. */
export interface PlainRequest {
  url: string;
  init: RequestInit;
}

/** A successful response. */
export interface Reply<T> {
  status: number;
  headers: Headers;
  /** The JSON, or the text of a receipt; null if the response is empty. */
  body: T | null;
}

/** As many connections as the .NET client opens. `fetch` alone would open one for each of a thousand questions. */
const connections = 16;

/** Longer than the service tries. */
const usualLimitMs = 30_000;

/** The 64 bytes of a signature by ES256, in base64url. */
const signatureLength = 86;

/** Sends requests. Every failure is an `ApprovalsError`, but for an aborted signal. */
export class Exchange {
  readonly url: string;
  readonly maxAttempts: number;
  /** Whether the server itself has responded, so that the URL is right. */
  hasResponded = false;
  private readonly options: ApprovalsClientOptions;
  private readonly slots = new Slots(connections);
  /** The calls for which no attempt has connected yet. */
  private readonly unsent = new WeakSet<Call>();
  private hasConnected = false;
  private source: TokenSource | undefined;
  private latestToken: string | undefined;

  constructor(options: ApprovalsClientOptions) {
    this.options = options;
    this.maxAttempts = options.maxAttempts ?? 5;
    this.url = (options.url ?? environment("APPROVALS_URL") ?? "http://localhost:8080").replace(/\/+$/, "");
    if (!/^https?:\/\//i.test(this.url)) throw new TypeError(`"${this.url}" is not a valid http or https URL.`);
  }

  /** Repeats the call while its outcome is unknown or the service asks to wait. Each call has a key, or the same effect again. */
  async repeat<T>(call: Call): Promise<T> {
    // A custom `fetch` may retry internally, so its last failure proves nothing.
    if (!this.options.fetch) this.unsent.add(call);
    const backoff = new Backoff();
    for (let attempt = 1; ; attempt++) {
      try {
        return (await this.inTurn<T>(call)).body as T;
      } catch (failure) {
        if (!(failure instanceof ApprovalsError) || !failure.canRetry || attempt >= this.maxAttempts) throw failure;
        if ((failure.retryAfterMs ?? 0) > (this.options.maxRetryAfterMs ?? 60_000)) throw failure;
        call.onRetry?.(failure);
        await pause(backoff.next(failure.retryAfterMs), call.signal);
      }
    }
  }

  /** Sends the call once, when one of the connections is free. */
  inTurn<T>(call: Call): Promise<Reply<T>> {
    return this.slots.run(() => this.once<T>(call));
  }

  /** Sends the call once and immediately, as a long poll requires. */
  async once<T>(call: Call): Promise<Reply<T>> {
    const token = await this.token();
    let [answer, text] = await this.attempt(call, token);
    if (answer.status === 401) {
      // A token may expire on its way. If there is another one by now, it is tried too.
      const newer = await this.token();
      if (newer !== token) [answer, text] = await this.attempt(call, newer);
    }
    const { status, headers } = answer;
    const type = headers.get("Content-Type") ?? "";
    if (answer.ok) {
      if (!text) return { status, headers, body: null };
      const body = type.startsWith("application/jose") ? text : parse(text);
      if (body) {
        requireSupportedServer(body);
        this.hasResponded = true;
        return { status, headers, body: body as T };
      }
    }
    const root = this.movedTo(answer, call);
    if (root) throw new ApprovalsError(`The server redirected to ${root}. Use that URL instead.`, answer.status);
    // A proxy that wants somebody to sign in, or to know about maintenance, answers with its page, or leads there. Browsers hide where to.
    if (answer.status < 400) throw new ProxyError(this.url);
    const failure = refusal(answer, type.includes("json") ? (parse(text) as Problem | null) : null);
    requireSupportedServer(failure.problem);
    if (failure.problem?.code) this.hasResponded = true;
    const source = this.tokenSource();
    throw source && answer.status === 401 ? new TokenError(failure.message, failure.problem, source.recordFault()) : failure;
  }

  /** Gets the current token, and remembers it for `forOtherThread`. */
  async token(): Promise<string | undefined> {
    const { token = environment("APPROVALS_TOKEN") } = this.options;
    this.latestToken = await (typeof token === "function" ? token() : (token ?? this.tokenSource()?.get()));
    return this.latestToken;
  }

  /** Undefined if the client has a custom `fetch`, which only this thread can call. */
  forOtherThread(call: Call): PlainRequest | undefined {
    return this.options.fetch ? undefined : this.requestOf(call, this.latestToken);
  }

  /**
   * The server ends a poll for changes with 401 when a valid token expires. Only a call without a wait can distinguish a series of
   * short-lived tokens from tokens that are never accepted, so such a call precedes the first poll and each poll after a 401.
   */
  private async attempt(call: Call, token: string | undefined): Promise<[Response, string]> {
    const withoutWait = call.path.replace(/\bwait=\d+$/, "wait=0");
    if (this.tokenSource()?.isAccepted === false && withoutWait !== call.path) {
      const [answer, text] = await this.send({ ...call, path: withoutWait }, token);
      if (!answer.ok) return [answer, text];
    }
    return this.send(call, token);
  }

  private async send(call: Call, token: string | undefined): Promise<[Response, string]> {
    try {
      return await within(call.limitMs ?? usualLimitMs, call.signal, async (signal) => {
        const answer = await this.fetch(call, token, signal);
        this.hasConnected = true;
        this.unsent.delete(call);
        if (answer.ok) this.tokenSource()?.recordAcceptance();
        if (answer.status === 401) this.tokenSource()?.recordRefusal(token);
        const text = await answer.text();
        if (isCut(answer, text)) throw new Error("the response body was truncated");
        return [answer, text];
      });
    } catch (failure) {
      call.signal?.throwIfAborted();
      const permanent = certificateError(this.url, failure) ?? tooLargeError(call.body);
      if (permanent) throw permanent;
      // After one response, the direct route is known to work, so a failure is an outage.
      const ignoredProxy = this.hasConnected ? undefined : ignoredProxyError(this.url, failure);
      if (ignoredProxy) throw ignoredProxy;
      if (!isFailureToConnect(failure)) this.unsent.delete(call);
      const outcome = this.unsent.has(call) ? `nothing was sent to ${call.path.split("?")[0]}` : "the outcome is unknown";
      throw new NoResponseError(`No response from ${this.url} (${causeOf(failure)})`, outcome, failure);
    }
  }

  private fetch(call: Call, token: string | undefined, signal: AbortSignal): Promise<Response> {
    const { fetch = globalThis.fetch } = this.options;
    const { url, init } = this.requestOf(call, token);
    return fetch(url, { ...init, signal });
  }

  private requestOf(call: Call, token: string | undefined): PlainRequest {
    const headers: Record<string, string> = { Accept: "application/json" };
    if (token) headers["Authorization"] = `Bearer ${token}`;
    if (call.key) headers["Idempotency-Key"] = call.key;
    if (call.body !== undefined) headers["Content-Type"] = "application/json";
    if (call.reasonCode) headers["Approval-Reason-Code"] = call.reasonCode;
    if (call.knownVersion) headers["Approval-Known-Version"] = String(call.knownVersion);
    if (call.enclosing?.length) headers["Enclosing-Approvals"] = call.enclosing.join(", ");
    if (call.attempt) headers["Approval-Attempt"] = String(call.attempt);
    if (call.run) headers["Approval-Run"] = call.run;
    // A browser fails a cross-origin call that has a header which the server has not allowed.
    if (!isBrowser()) headers["User-Agent"] = `approvals-typescript/${version}`;
    // Redirects are not followed, because the token would be lost on the way, and the service would call a valid one absent.
    return { url: this.url + call.path, init: { method: call.method ?? "GET", headers, body: call.body ?? null, redirect: "manual" } };
  }

  /** Chosen at the first call, because a program may set its environment after it creates the client. */
  private tokenSource(): TokenSource | undefined {
    if (this.options.token !== undefined || environment("APPROVALS_TOKEN")) return undefined;
    return (this.source ??= sourceFromEnvironment(this.options.fetch));
  }

  /** The root of the service, when a balancer leads this call for good to the same path at another address. One from http to https is for good whatever its status says. */
  private movedTo(answer: Response, call: Call): string | null {
    const location = answer.headers.get("Location");
    if (!location || answer.status < 300 || answer.status >= 400) return null;
    const asked = new URL(this.url + call.path);
    const target = new URL(location, asked);
    const isToHttps = asked.protocol === "http:" && target.protocol === "https:" && target.hostname === asked.hostname && target.pathname + target.search === asked.pathname + asked.search;
    const end = target.href.indexOf(call.path);
    return (isToHttps || [301, 308].includes(answer.status)) && end > 0 && !target.href.slice(0, end).includes("?") ? target.href.slice(0, end) : null;
  }
}

/** A random key. `crypto.randomUUID` is absent in pages that came over http. */
export function newKey(): string {
  return crypto.getRandomValues(new Uint8Array(16)).toHex();
}

/** Deno and Bun also report a version of Node.js. */
function isBrowser(): boolean {
  return typeof process !== "object" || !process.versions?.node;
}

/** `fetch` says only "fetch failed", and hides the reason below it. */
function causeOf(failure: unknown): string {
  const { message, cause } = failure as { message?: string; cause?: { message?: string; code?: string } };
  return cause?.message || cause?.code || message || String(failure);
}

/** Because a body with neither a length nor chunks ends in the same way whether it is whole or not, we look at whether its JSON or its receipt is complete. */
function isCut({ status, headers }: Response, text: string): boolean {
  const endsByClose = status !== 204 && !headers.has("Content-Length") && !headers.has("Transfer-Encoding");
  if (!endsByClose) return false;
  const type = headers.get("Content-Type") ?? "";
  if (type.startsWith("application/jose")) return (text.split(".")[2] ?? "").length < signatureLength;
  return type.includes("json") && !parse(text);
}

function refusal(answer: Response, problem: Problem | null): ApprovalsError {
  const fields = Object.entries(problem?.errors ?? {}).map(([name, texts]) => ` ${name}: ${texts.join(" ")}`);
  const message = (problem?.detail ?? problem?.title ?? `The server returned HTTP ${answer.status}.`) + fields.join("");
  const after = answer.headers.get("Retry-After");
  // A date is by the clock of the service, and the one here may be hours off.
  const delay = after === null ? null : /^\d+$/.test(after) ? Number(after) * 1_000 : Date.parse(after) - (Date.parse(answer.headers.get("Date") ?? "") || Date.now());
  return new ApprovalsError(message, answer.status, problem, delay !== null && delay > 0 ? delay : null);
}

function parse(text: string): object | null {
  try {
    const value: unknown = JSON.parse(text);
    return typeof value === "object" ? value : null;
  } catch {
    return null;
  }
}
