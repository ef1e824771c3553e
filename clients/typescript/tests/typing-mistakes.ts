// Input for tsc, which ./lint runs. This file is never executed. If tsc accepts a marked mistake, it reports the directive as unused.
import { gate, NotApproved } from "../src/index.js";
import type { Decision, RunOptions } from "../src/run-options.js";

export async function correctUse(): Promise<string> {
  try {
    const { id } = await gate.ask("Deploy", { policy: "ops", validForMs: 1 });
    if ((await gate.check(id)).effectiveStatus === "revoked") return "revoked";
    return (await gate.preview("Deploy", { priority: "high" })).status;
  } catch (failure) {
    if (!(failure instanceof NotApproved)) throw failure;
    return failure.reason;
  }
}

export async function mistakes(decision: Decision): Promise<RunOptions> {
  // @ts-expect-error A misspelled option.
  const approval = await gate.ask("Deploy", { polcy: "ops" });
  // @ts-expect-error A misspelled option.
  await gate.preview("Deploy", { polcy: "ops" });
  // @ts-expect-error A misspelled option.
  gate.approved("Deploy", { polcy: "ops" }, () => undefined);
  // @ts-expect-error A misspelled option.
  await gate.start(approval.id, { idempotencyKy: "run" });
  // @ts-expect-error A misspelled field.
  console.log(approval.statuss);
  // @ts-expect-error A misspelled status.
  console.log(approval.status === "aproved");
  // @ts-expect-error Only effectiveStatus has this value.
  console.log(approval.status === "revoked");
  // @ts-expect-error A misspelled status.
  console.log(approval.effectiveStatus === "aproved");
  // @ts-expect-error A misspelled status.
  console.log(decision.status === "aproved");
  // @ts-expect-error A misspelled status.
  gate.client.history({ effectiveStatus: "revokd" });
  // @ts-expect-error A misspelled option.
  return { polcy: "ops" };
}
