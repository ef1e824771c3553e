/** The ID becomes part of a URL, so it must not lead elsewhere. */
export function checkedId(id: string): string {
  if (/^[\w-]+$/.test(id)) return id;
  throw new TypeError(`"${id}" is not a valid request ID.`);
}

export function pathOf(id: string, rest = ""): string {
  return `/api/approvals/${checkedId(id)}${rest}`;
}
