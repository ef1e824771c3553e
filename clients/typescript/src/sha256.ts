import { hmac } from "@noble/hashes/hmac.js";
import { sha256 as hash } from "@noble/hashes/sha2.js";

const utf8 = new TextEncoder();

/**
 * SHA-256 of a string in UTF-8, in lower-case hex. WebCrypto is not used, because it returns a promise. A caller who forgot
 * the `await` before `receipt.approves(…)` would take that promise for true.
 */
export function sha256(text: string): string {
  return hash(utf8.encode(text)).toHex();
}

/** HMAC-SHA-256 of a string in UTF-8, in lower-case hex. */
export function hmacSha256(key: string, text: string): string {
  return hmac(hash, utf8.encode(key), utf8.encode(text)).toHex();
}
