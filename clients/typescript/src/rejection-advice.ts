import type { Approval } from "./contracts.js";

/**
 * What a model reads after a request for changes; undefined after any other decision. The approver's words come last, so that the
 * model cannot take them for ours.
 */
export function adviceOf({ decision, votes }: Approval): string | undefined {
  if (decision?.reasonCode !== "changes-requested") return undefined;

  // The decision's reason also states the values, but can shorten or mask them.
  const feedback = votes.filter(({ verdict }) => verdict === "reject").pop()?.reason ?? decision.reason;
  const parts = [
    "Changes were requested. Do not repeat this call. Follow the feedback.",
    "A corrected call is a new request, which needs its own approval.",
  ];
  if (decision.suggestion) parts.push(`Approver's suggested values, by JSON Pointer: ${JSON.stringify(decision.suggestion)}`);
  return [...parts, `Approver's reason: ${feedback}`].join(" ");
}
