/**
 * Deploys a build after people have approved it: deploy.ts BUILD. Killed while it waits and started again by the same job of a CI system, it goes on with
 * the same question. Exits 0 when the build was deployed, and 10 when it was not approved, for whatever reason.
 */
import { gate, NotApproved } from "approvals-client";

const approvers = process.env["APPROVERS"]?.split(",");
const deploy = gate.approved("Deploy build {build}", { approvers }, ({ build }: { build: string }) => console.log(`deploying ${build}`));

try {
  await deploy({ build: process.argv[2] ?? "4711" });
} catch (failure) {
  if (!(failure instanceof NotApproved)) throw failure;
  console.error(failure.message);
  process.exitCode = 10;
}
