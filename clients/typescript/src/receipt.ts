import { contextHash } from "./canonical-json.js";
import type { Deployment, Principal, VoteSignIn, Workload } from "./contracts.js";

/** A JSON Web Key Set (RFC 7517). */
export interface KeySet {
  keys: { kid?: string; kty?: string; crv?: string; x?: string; y?: string; [member: string]: unknown }[];
}

/** A text is not a valid receipt, or a key set cannot be used to check it. */
export class ReceiptError extends Error {
  override name = "ReceiptError";
}

interface ReceiptContent {
  approvalId: string;
  outcome: "approved" | "rejected" | "cancelled";
  /** People approved if it is `votes`. */
  cause: string;
  decidedAt: string;
  validUntil: string | null;
  /** Present only if the receipt was signed after a revocation. */
  revoked?: { by: Principal; at: string };
  /** The approved numbers, booleans and choices. */
  inputs?: Record<string, unknown>;
  requester: Principal | null;
  initiator: Principal | null;
  /** null unless the requester authenticated with a workload token. */
  workload?: Workload | null;
  workflowId: string | null;
  jobId: string | null;
  policy: { name: string; version: number } | null;
  /** null if the request is no deployment. */
  deployment?: Deployment | null;
  votes: {
    by: Principal;
    onBehalfOf: Principal | null;
    verdict: "approve" | "reject";
    at: string;
    channel: string;
    stage: number;
    resetBy?: Principal;
    signIn?: VoteSignIn | null;
  }[];
  /** The earlier approval whose allowance approved this request, if the cause is `allowance`. */
  allowance?: { approvalId: string; by: Principal[] } | null;
  contextHash: string;
  policyHash: string;
  /** The newest row of the audit chain when the receipt was signed. */
  audit: { version: number; hash: string };
}

/** The content of a receipt for a decided approval. Only `verify` makes one. */
export class Receipt {
  readonly content: Readonly<ReceiptContent>;

  private constructor(content: ReceiptContent) {
    this.content = content;
  }

  /**
   * Checks the signature of a receipt.
   *
   * @param keySet From the service itself, because whoever supplies the keys can forge receipts.
   * @throws ReceiptError unless the signature is valid.
   */
  static async verify(receipt: string, keySet: KeySet): Promise<Receipt> {
    const [header, payload, signature, ...more] = receipt.trim().split(".");
    if (!header || !payload || !signature || more.length > 0) throw new ReceiptError("The receipt must be a three-part JWS.");
    const { alg, kid, crit } = json(header) as { alg?: unknown; kid?: unknown; crit?: unknown };
    // A forged receipt could name a weak algorithm. And whoever knows no extensions refuses a receipt that needs one (RFC 7515, section 4.1.11).
    if (alg !== "ES256" || typeof kid !== "string" || crit !== undefined) throw new ReceiptError("The receipt must be signed with ES256 and include a key ID.");
    const key = keySet.keys.find((one) => one.kid === kid && one.crv === "P-256");
    if (!key) throw new ReceiptError(`The key set does not contain the key ${kid}.`);
    const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };
    let isValid: boolean;
    try {
      const { x, y } = key;
      const imported = await crypto.subtle.importKey("jwk", { kty: "EC", crv: "P-256", x: x!, y: y! }, algorithm, false, ["verify"]);
      isValid = await crypto.subtle.verify(algorithm, imported, bytes(signature), new TextEncoder().encode(`${header}.${payload}`));
    } catch (unusable) {
      throw unusable instanceof ReceiptError ? unusable : new ReceiptError(`The key ${kid} is invalid.`, { cause: unusable });
    }
    if (!isValid) throw new ReceiptError("The signature does not match the content of the receipt.");
    return new Receipt(json(payload) as ReceiptContent);
  }

  /**
   * Whether this request was approved, for exactly this context. A worker checks this before it carries out what was asked for. False also after the approval
   * has expired, and if the receipt records a revocation.
   *
   * @param policy Demanded by a worker that does not trust the requester: people approved by their votes, under the rules of this named policy.
   */
  approves(id: string, context: Readonly<Record<string, unknown>>, ...policy: [policy?: string]): boolean {
    const { approvalId, outcome, cause, validUntil, revoked, votes, policy: applied } = this.content;
    // A receipt without a policy has no name either. So a worker whose setting is missing would accept the requester's own rules.
    if (policy.length > 0 && !policy[0]) throw new TypeError("The policy name must not be empty.");
    const isByPeople = () => cause === "votes" && applied?.name === policy[0] && votes.some((vote) => vote.verdict === "approve" && vote.by.startsWith("user:"));
    const isCurrent = !revoked && (!validUntil || Date.parse(validUntil) > Date.now());
    return outcome === "approved" && approvalId === id.toLowerCase() && isCurrent && this.isAbout(context) && (policy.length === 0 || isByPeople());
  }

  /** Whether the decision, which may be a rejection, was about exactly this context. */
  isAbout(context: Readonly<Record<string, unknown>>): boolean {
    return this.content.contextHash === contextHash(context);
  }
}

/** Accepts only the one canonical text of the bytes, because otherwise several different texts would be the same receipt. */
function bytes(part: string): Uint8Array<ArrayBuffer> {
  try {
    const decoded = Uint8Array.fromBase64(part, { alphabet: "base64url" });
    if (decoded.toBase64({ alphabet: "base64url", omitPadding: true }) === part) return decoded;
  } catch {
    // Refused below.
  }
  throw new ReceiptError("The receipt contains invalid base64url.");
}

function json(part: string): object {
  try {
    const value: unknown = JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes(part)));
    if (typeof value === "object" && value) return value;
  } catch (unreadable) {
    if (unreadable instanceof ReceiptError) throw unreadable;
  }
  throw new ReceiptError("The receipt header or payload is not a JSON object.");
}
