/**
 * Client for an approval service. One file without dependencies, for Node.js 20.3 or later, Deno, Bun and browsers: copy it.
 *
 *   const approvals = new Approvals("http://localhost:8080", token);
 *   const request = await approvals.create({ title: "Deploy 4711", approvers: ["group:ops"] });
 *   await approvals.start(request.id);   // waits, and throws unless the action may start now
 *
 * Without a token, it uses the first of APPROVALS_TOKEN, APPROVALS_TOKEN_FILE and APPROVALS_OIDC_AUDIENCE.
 */

/** The fields that most programs need; the service's /docs lists all. */
export interface Approval {
  id: string;
  status: "pending" | "approved" | "rejected" | "cancelled";
  /** What held when the server responded. */
  effectiveStatus?: Approval["status"] | "expired" | "revoked";
  title: string;
  context: Record<string, unknown> | null;
  contextHash: string;
  decision: {
    outcome: string; cause: string; by: string[]; reason: string | null; inputs: Record<string, unknown> | null; at: string;
    /** "frozen" or "withdrawn". */
    reasonCode?: string | null;
  } | null;
  [field: string]: unknown;
}

/** The body of POST /api/approvals. */
export interface CreateApproval {
  title: string;
  description?: string | undefined;
  context?: Record<string, unknown> | undefined;
  approvers?: string[] | undefined;
  requireMinApprovers?: number | undefined;
  /** Milliseconds; null: never. */
  timeoutMs?: number | null | undefined;
  [field: string]: unknown;
}

/** The service refused a request. `code` is one of its stable codes, such as "not-an-approver". */
export class Refused extends Error {
  status: number;
  code: string;

  constructor(status: number, problem: { detail?: string; code?: string; errors?: Record<string, string[]>; approval?: Approval }) {
    const parts = [problem.detail ?? `HTTP ${status}`, ...Object.entries(problem.errors ?? {}).map(([name, texts]) => `${name}: ${texts}`)];
    const decision = problem.approval?.decision;
    if (decision && problem.code === "not-approved") parts.push(`Reason: ${decision.reason ?? decision.cause}`);
    super(parts.join(" "));
    this.status = status;
    this.code = problem.code ?? `http-${status}`;
  }
}

const version = "0.8.0";

const pause = (ms: number) => new Promise<void>((done) => setTimeout(done, ms));

/** A 408 without a code is a proxy's timeout. */
const saysToWait = ({ status, code }: Refused) => code === "frozen" || (status === 408 && code !== "http-408");

function asRefused(error: unknown): Refused {
  return error instanceof Refused ? error : new Refused(503, { code: "unavailable", detail: `Cannot reach the server: ${error}` });
}

/** Each approval of a supported server has the member `attempts`. */
function supported(approval: Approval): Approval {
  if (approval["attempts"] !== undefined) return approval;
  const remedy = "Upgrade the server, or use a client of the server's version.";
  const detail = `The server is older than version 0.7.0, which this client requires. ${remedy}`;
  throw new Refused(200, { code: "server-too-old", detail });
}

/** About a minute of retries bridges a late rotation of the token file, or an outage of the token endpoint. */
const maxTokenFaults = 13;

const environment = (name: string) => (globalThis as { process?: { env: Record<string, string | undefined> } }).process?.env[name];

/** Returns a function that gets the current token from a file or from GitHub Actions; undefined if neither is configured. */
function renewingToken(): (() => Promise<string>) | undefined {
  const path = environment("APPROVALS_TOKEN_FILE");
  const audience = environment("APPROVALS_OIDC_AUDIENCE");
  if (path) return () => checkedToken("APPROVALS_TOKEN_FILE", readToken(path));
  if (!audience) return undefined;
  const url = environment("ACTIONS_ID_TOKEN_REQUEST_URL");
  const secret = environment("ACTIONS_ID_TOKEN_REQUEST_TOKEN");
  if (!url || !secret) throw new Error("APPROVALS_OIDC_AUDIENCE needs 'id-token: write' in the permissions of a GitHub Actions job.");
  const tokenUrl = `${url}${url.includes("?") ? "&" : "?"}audience=${encodeURIComponent(audience)}`;
  return () => checkedToken("the GitHub Actions token endpoint", fetchToken(tokenUrl, secret));
}

async function readToken(path: string): Promise<unknown> {
  // A variable hides the module from bundlers and compilers that do not know Node.js.
  const name = "node:fs/promises";
  const files = await import(/* webpackIgnore: true */ /* @vite-ignore */ name);
  return (await files.readFile(path, "utf8")).trim();
}

async function fetchToken(url: string, secret: string): Promise<unknown> {
  const answer = await fetch(url, { headers: { Authorization: `Bearer ${secret}` }, redirect: "error", signal: AbortSignal.timeout(10_000) });
  return ((await answer.json()) as { value?: unknown }).value;
}

/** The error omits its cause, which could contain a token. */
async function checkedToken(source: string, reading: Promise<unknown>): Promise<string> {
  const token = await reading.catch(() => undefined);
  if (typeof token === "string" && /^[!-~]+$/.test(token)) return token;
  throw new Refused(401, { code: "token-unavailable", detail: `Cannot get a token from ${source}.` });
}

export class Approvals {
  private url: string;
  private token: string;
  private renewToken: (() => Promise<string>) | undefined;
  /** Until the server has responded, the URL may be wrong. */
  private hasResponded = false;

  constructor(url: string, token: string | undefined = environment("APPROVALS_TOKEN") || undefined) {
    this.url = url.replace(/\/+$/, "");
    this.token = token ?? "";
    this.renewToken = token === undefined ? renewingToken() : undefined;
  }

  /** With the same key (1 to 255 visible ASCII characters) a repeat, also by another process, returns the same approval, and asks anew when that has expired. */
  async create(request: CreateApproval, key: string = crypto.randomUUID()): Promise<Approval> {
    while (true) {
      try {
        return (await this.call("POST", "", request, key)) as Approval;
      } catch (error) {
        if (!(error instanceof Refused) || error.code !== "expired") throw error;
        key += "+";
      }
    }
  }

  get(id: string): Promise<Approval> {
    return this.call("GET", `/${id}`) as Promise<Approval>;
  }

  /**
   * Waits until the action may start, records the start, and returns the approval. Throws `Refused` for every reason not to proceed.
   * A second start fails with the code "already-collected", unless both have the same key. Never pass the key of `create` or a job ID.
   */
  start(id: string, key: string = crypto.randomUUID(), signal?: AbortSignal): Promise<Approval> {
    return this.until(async (isFirst) => {
      // The first call does not wait, so that the user learns the reason for a wait immediately.
      const path = `/${id}/start?wait=${isFirst ? 0 : 50}`;
      try {
        return await this.call("POST", path, undefined, key, signal, this.hasResponded ? Infinity : 8);
      } catch (error) {
        signal?.throwIfAborted();
        throw asRefused(error);
      }
    });
  }

  /** Returns the approval as soon as it is decided, even if it is rejected. Only `signal` and a refusal end the wait. */
  wait(id: string, signal?: AbortSignal): Promise<Approval> {
    return this.until(() => this.call("GET", `/${id}/decision?wait=50`, undefined, undefined, signal, Infinity));
  }

  /**
   * Returns the approval if the server says that it holds now. Throws `Refused` otherwise, and if the server cannot be reached.
   * The code is "expired" for an approval that has expired or was revoked, "frozen" during a freeze, and otherwise "not-approved".
   */
  async check(id: string): Promise<Approval> {
    const path = `/${id}/gate?pending=200&rejected=200&cancelled=200`;
    const approval = await this.call("GET", path, undefined, undefined, undefined, 4).catch((error: unknown) => {
      throw asRefused(error);
    });
    const status = approval?.effectiveStatus;
    if (approval && status === "approved") return approval;
    const reason = approval?.decision?.reason ?? approval?.decision?.cause ?? "no decision";
    throw new Refused(409, { code: "not-approved", detail: `${status}: ${reason}` });
  }

  approve(id: string, vote: { comment?: string; inputs?: Record<string, unknown>; revision?: number } = {}): Promise<Approval> {
    return this.call("POST", `/${id}/approve`, vote) as Promise<Approval>;
  }

  reject(id: string, reason: string, vote: { comment?: string; revision?: number } = {}): Promise<Approval> {
    return this.call("POST", `/${id}/reject`, { ...vote, reason }) as Promise<Approval>;
  }

  cancel(id: string, reason?: string): Promise<Approval> {
    return this.call("POST", `/${id}/cancel`, { reason }) as Promise<Approval>;
  }

  /** Reports what happened when the approved action ran. */
  reportResult(id: string, report: { outcome: "succeeded" | "failed"; exitCode?: number; message?: string; link?: string }): Promise<Approval> {
    return this.call("POST", `/${id}/result`, report) as Promise<Approval>;
  }

  /** Repeats an attempt until it returns an approval. Waits while the server says so, or is unavailable. */
  private async until(attempt: (isFirst: boolean) => Promise<Approval | null>): Promise<Approval> {
    let printed = "";
    for (let isFirst = true; ; isFirst = false) {
      try {
        const approval = await attempt(isFirst);
        if (approval) return approval;
      } catch (error) {
        if (!(error instanceof Refused)) throw error;
        const isOutage = this.hasResponded && (error.status >= 500 || error.status === 429);
        if (!isOutage && !saysToWait(error)) throw error;
        if (error.message !== printed) console.error(error.message);
        printed = error.message;
      }
      await pause(1_000);
    }
  }

  /** Repeats what did not get an answer. Every call may be repeated: it has a key, or the same effect again. */
  private async call(method: string, path: string, body?: object, key?: string, signal?: AbortSignal, attempts = 8): Promise<Approval | null> {
    const headers: Record<string, string> = { Accept: "application/json" };
    if (body) headers["Content-Type"] = "application/json";
    if (key) headers["Idempotency-Key"] = key;
    // A browser would fail a cross-origin call with this header.
    if ("process" in globalThis) headers["User-Agent"] = `approvals.ts/${version}`;
    let tokenFaults = 0;
    for (let attempt = 1; ; attempt++) {
      let failure: unknown;
      let after = 0;
      try {
        headers["Authorization"] = `Bearer ${(await this.renewToken?.()) ?? this.token}`;
        const limit = AbortSignal.timeout(70_000);
        const answer = await fetch(`${this.url}/api/approvals${path}`, {
          method, headers, body: body ? JSON.stringify(body) : null, signal: signal ? AbortSignal.any([signal, limit]) : limit,
        });
        after = Number(answer.headers.get("Retry-After")) || 0;
        const text = await answer.text();
        const isJson = text.startsWith("{");
        if (isJson && answer.status < 500) this.hasResponded = true;
        // A proxy may answer with a page, or lead to one, such as to sign in or about maintenance. The service answers with JSON, or with nothing.
        const isPage = !isJson && (answer.ok ? text !== "" : answer.redirected);
        const mayStart = answer.status === 200 && isJson && answer.headers.get("Approval-Status") === "approved";
        if (path.includes("/start?") && (isPage || answer.ok) && !mayStart) {
          throw new Refused(answer.status, { code: "proxy-response", detail: `A proxy responded instead of the server: ${answer.url}` });
        }
        if (isPage) throw new Error(`A proxy returned a web page instead of the server's response: ${answer.url}`);
        if (answer.ok) return isJson ? supported(JSON.parse(text) as Approval) : null;
        // A balancer led from http to https. On the way fetch drops the token, and after 302 it sends GET instead of POST.
        const moved = answer.redirected && [401, 405].includes(answer.status) && { detail: `The server redirected to ${answer.url.split("/api/")[0]}. Use that URL instead.` };
        failure = new Refused(answer.status, moved || (isJson ? JSON.parse(text) : {}));
      } catch (error) {
        signal?.throwIfAborted();
        failure = error;
      }
      const isFinal = failure instanceof Refused && failure.status < 500 && ![408, 429].includes(failure.status) && failure.code !== "in-flight";
      const isTokenFault = this.renewToken && failure instanceof Refused && failure.status === 401;
      tokenFaults = isTokenFault ? tokenFaults + 1 : 0;
      if (failure instanceof Refused && saysToWait(failure)) throw failure;
      if ((isFinal && !isTokenFault) || attempt >= attempts || tokenFaults >= maxTokenFaults) throw failure;
      await pause(Math.max(after * 1_000, Math.min(10_000, 200 * 2 ** attempt) * (0.5 + Math.random() / 2)));
    }
  }
}
