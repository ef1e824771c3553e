// Makes one call with the environment's network settings. A second attempt fails the program.
import { gate, NotApproved } from "approvals-client";
import { Backoff } from "../../dist/timing.js";

Backoff.prototype.next = () => {
  throw new Error("The call was retried.");
};

try {
  console.log((await gate.preview("Deploy", { approvers: ["group:ops"] })).status);
} catch (failure) {
  if (!(failure instanceof NotApproved)) throw failure;
  console.log(failure.message);
  process.exitCode = 10;
}
