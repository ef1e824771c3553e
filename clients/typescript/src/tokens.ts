// Short-lived tokens from a file or from GitHub Actions.
import { type ApprovalsError, TokenError } from "./errors.js";
import { environment } from "./step.js";
import { within } from "./timing.js";

/** Bridges a late rotation of the token file, or an outage of the token endpoint. */
const graceMs = 120_000;

/** Until the server has accepted a token, a fault is probably a configuration error, which is reported promptly. */
const firstGraceMs = 3_000;

/** Retries are more frequent than this, so a fault after a longer pause starts a new grace period. */
const longestPauseMs = 60_000;

const endpointLimitMs = 10_000;

/** Applies to a token without `iat` and `exp`. */
const assumedLifetimeMs = 60_000;

const noPermission = "APPROVALS_OIDC_AUDIENCE is set, but this job cannot request a token. "
  + "In GitHub Actions, add 'id-token: write' to the job's permissions. Elsewhere, use APPROVALS_TOKEN_FILE or APPROVALS_TOKEN.";

/** Supplies tokens, and limits how long their faults are retried. */
export abstract class TokenSource {
  /** True if the server has accepted a token since it last refused one. */
  isAccepted = false;

  private graceMs = firstGraceMs;
  private firstFaultAt: number | undefined;
  private lastFaultAt = 0;

  /** @throws ApprovalsError if no token is available. */
  abstract get(): Promise<string>;

  recordAcceptance(): void {
    this.isAccepted = true;
    this.graceMs = graceMs;
    this.firstFaultAt = undefined;
  }

  recordRefusal(token: string | undefined): void {
    this.isAccepted = false;
    this.discard?.(token);
  }

  /** Returns whether the call may be retried. */
  recordFault(): boolean {
    const now = performance.now();
    if (this.firstFaultAt === undefined || now - this.lastFaultAt > longestPauseMs) this.firstFaultAt = now;
    this.lastFaultAt = now;
    return now - this.firstFaultAt < this.graceMs;
  }

  /** Drops the cached copy of a token. */
  protected discard?(token: string | undefined): void;

  protected unavailable(message: string, isTransient: boolean, cause?: unknown): ApprovalsError {
    return new TokenError(message, { code: "token-unavailable" }, isTransient && this.recordFault(), cause);
  }
}

/** `APPROVALS_TOKEN_FILE`, or else `APPROVALS_OIDC_AUDIENCE`. */
export function sourceFromEnvironment(customFetch: typeof fetch | undefined): TokenSource | undefined {
  const path = environment("APPROVALS_TOKEN_FILE");
  if (path) return new TokenFile(path);
  const audience = environment("APPROVALS_OIDC_AUDIENCE");
  return audience ? new GitHubTokens(audience, customFetch) : undefined;
}

/** A token in a file that another process rotates. */
class TokenFile extends TokenSource {
  private readonly path: string;

  constructor(path: string) {
    super();
    this.path = path;
  }

  async get(): Promise<string> {
    const token = (await this.read()).trim();
    if (!token) throw this.fault("is empty");
    if (!fitsInHeader(token)) throw this.fault("must contain only the token");
    return token;
  }

  private async read(): Promise<string> {
    // A variable hides the module from bundlers, which could not resolve it for a browser.
    const name = "node:fs/promises";
    try {
      const files = (await import(/* webpackIgnore: true */ /* @vite-ignore */ name)) as typeof import("node:fs/promises");
      return await files.readFile(this.path, "utf8");
    } catch (failure) {
      // A token that was pasted into the variable by mistake must not reach a log.
      if (/^(eyJ|ak_)/.test(this.path)) {
        throw this.unavailable("APPROVALS_TOKEN_FILE must be the path of a file. Put a token in APPROVALS_TOKEN.", false);
      }
      throw this.fault((failure as { code?: string }).code === "ENOENT" ? "does not exist" : "cannot be read", failure);
    }
  }

  private fault(problem: string, cause?: unknown): ApprovalsError {
    return this.unavailable(`The token file ${this.path} (APPROVALS_TOKEN_FILE) ${problem}.`, true, cause);
  }
}

/** Fetches the OpenID token of a GitHub Actions job, and renews it after half of its lifetime. */
class GitHubTokens extends TokenSource {
  private readonly audience: string;
  private readonly customFetch: typeof fetch | undefined;
  private cached: { token: string; at: number; lifetimeMs: number } | undefined;

  /** Concurrent calls share one request to the endpoint. */
  private renewal: Promise<string> | undefined;

  constructor(audience: string, customFetch: typeof fetch | undefined) {
    super();
    this.audience = audience;
    this.customFetch = customFetch;
  }

  async get(): Promise<string> {
    return this.cachedWithin(0.5) ?? (this.renewal ??= this.renew().finally(() => (this.renewal = undefined)));
  }

  protected override discard(token: string | undefined): void {
    if (this.cached?.token === token) this.cached = undefined;
  }

  private cachedWithin(partOfLifetime: number): string | undefined {
    const { cached } = this;
    return cached && performance.now() - cached.at < cached.lifetimeMs * partOfLifetime ? cached.token : undefined;
  }

  private async renew(): Promise<string> {
    const at = performance.now();
    try {
      const token = await this.request();
      this.cached = { token, at, lifetimeMs: lifetimeOf(token) };
      return token;
    } catch (failure) {
      // The second half of the token's lifetime bridges an outage of the endpoint.
      const token = this.cachedWithin(1);
      if (token) return token;
      throw failure;
    }
  }

  private async request(): Promise<string> {
    const endpoint = environment("ACTIONS_ID_TOKEN_REQUEST_URL") ?? "";
    const secret = environment("ACTIONS_ID_TOKEN_REQUEST_TOKEN")?.trim() ?? "";
    if (!/^https?:\/\//i.test(endpoint) || !fitsInHeader(secret)) throw this.unavailable(noPermission, false);
    const url = `${endpoint}${endpoint.includes("?") ? "&" : "?"}audience=${encodeURIComponent(this.audience)}`;
    const send = this.customFetch ?? globalThis.fetch;
    const { status, text } = await within(endpointLimitMs, undefined, async (signal) => {
      const answer = await send(url, { headers: { Authorization: `Bearer ${secret}` }, redirect: "manual", signal });
      return { status: answer.status, text: await answer.text() };
    }).catch((failure: unknown) => {
      throw this.fault("did not respond", true, failure);
    });
    if (status !== 200) throw this.fault(`returned HTTP ${status}`, status === 408 || status === 429 || status >= 500);
    const token = tokenIn(text);
    if (!token) throw this.fault("returned no token", true);
    return token;
  }

  /** The message omits the response body, which could repeat the request token. */
  private fault(problem: string, isTransient: boolean, cause?: unknown): ApprovalsError {
    return this.unavailable(`The GitHub Actions token endpoint ${problem} (APPROVALS_OIDC_AUDIENCE).`, isTransient, cause);
  }
}

function fitsInHeader(token: string): boolean {
  return /^[!-~]+$/.test(token);
}

function tokenIn(text: string): string | undefined {
  try {
    const { value } = JSON.parse(text) as { value?: unknown };
    return typeof value === "string" && fitsInHeader(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Uses only the token's own times, so that a wrong local clock has no effect. */
function lifetimeOf(token: string): number {
  try {
    const payload = Uint8Array.fromBase64(token.split(".")[1] ?? "", { alphabet: "base64url" });
    const { exp, iat } = JSON.parse(new TextDecoder().decode(payload)) as { exp: number; iat: number };
    return (exp - iat) * 1_000 || assumedLifetimeMs;
  } catch {
    return assumedLifetimeMs;
  }
}
