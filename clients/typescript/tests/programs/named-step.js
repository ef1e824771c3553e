// Deploys in the concurrency group GROUP with METHOD (approved or ask): named-step.js VERSION. Without a version, the step has no name.
import { gate } from "approvals-client";

const { GROUP: concurrency, METHOD: method } = process.env;
const version = process.argv[2];
const options = { approvers: ["group:ops"], concurrency, step: version ? [concurrency, version] : undefined };
const deploy = () => console.log(`deploying ${version}`);

if (method === "approved") await gate.approved(`Deploy ${version}`.trim(), options, deploy)();
else await gate.ask(`Deploy ${version}`.trim(), options).then(deploy);
