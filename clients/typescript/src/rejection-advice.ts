import type { Approval } from "./contracts.js";

const followFeedback = "Do not repeat this call. Follow the feedback.";

/**
 * What a model reads after a rejection with a reason; undefined after any other decision. The approver's words come last, so that the
 * model cannot take them for ours.
 */
export function adviceOf({ decision, votes }: Approval): string | undefined {
  if (decision?.outcome !== "rejected" || !decision.reason) return undefined;
  if (decision.cause === "timeout" || decision.cause === "unreachable") return undefined;
  const label = decision.cause === "auto" ? "Reason" : "Approver's reason";
  if (decision.reasonCode !== "changes-requested") return `${followFeedback} ${label}: ${decision.reason}`;

  // The decision's reason also states the values, but can shorten or mask them.
  const feedback = votes.filter(({ verdict }) => verdict === "reject").pop()?.reason ?? decision.reason;
  const parts = ["Changes were requested.", followFeedback, "A corrected call is a new request, which needs its own approval."];
  if (decision.suggestion) parts.push(`Approver's suggested values, by JSON Pointer: ${JSON.stringify(decision.suggestion)}`);
  return [...parts, `${label}: ${feedback}`].join(" ");
}
