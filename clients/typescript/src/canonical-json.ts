import type { Json } from "./contracts.js";
import { sha256 } from "./sha256.js";

/**
 * A copy of a value as JSON holds it. Members that are `undefined` are left out.
 *
 * @param convert Whether objects such as dates become what their `toJSON` returns. Otherwise they are refused.
 * @throws TypeError for what JSON cannot hold. `JSON.stringify` makes `null` or `{}` of it, so that people would not see what they approve.
 */
export function plain(value: unknown, convert = true, path = ""): Json {
  if (value === null || typeof value === "string" || typeof value === "boolean" || typeof value === "bigint" || (typeof value === "number" && Number.isFinite(value))) return value;
  if (typeof value === "object") {
    if ("toJSON" in value && typeof value.toJSON === "function") {
      if (convert) return plain((value as { toJSON(): unknown }).toJSON(), convert, path);
    } else if (Array.isArray(value)) return Array.from(value, (item, index) => plain(item, convert, `${path}/${index}`));
    else if (isRecord(value)) {
      const members = Object.entries(value).filter(([, member]) => member !== undefined);
      return Object.fromEntries(members.map(([name, member]) => [name, plain(member, convert, `${path}/${name}`)]));
    }
  }
  const kind = typeof value === "number" ? value : Object.prototype.toString.call(value).slice(8, -1);
  throw new TypeError(`The value at "${path}" is not JSON serializable: ${kind}`);
}

export function isRecord(value: unknown): value is Record<string, unknown> {
  return Object.prototype.toString.call(value) === "[object Object]";
}

/** The canonical JSON text of a value (RFC 8785), from which the service makes `contextHash`. An integer that no double holds exactly keeps all its digits. */
export function canonical(value: unknown): string {
  return textOf(plain(value));
}

/** The hash of a context as the service writes it. */
export function contextHash(context: unknown): string {
  return `sha256:${sha256(canonical(context))}`;
}

function textOf(value: Json | undefined): string {
  if (typeof value === "bigint") return BigInt(Number(value)) === value ? JSON.stringify(Number(value)) : value.toString();
  if (typeof value !== "object" || value === null) return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(textOf).join()}]`;
  // The default order of JavaScript, by UTF-16 code units, is the one that RFC 8785 wants.
  const members = Object.entries(value as Record<string, Json>).sort(([one], [other]) => (one < other ? -1 : 1));
  return `{${members.map(([name, member]) => `${JSON.stringify(name)}:${textOf(member)}`).join()}}`;
}
