import assert from "node:assert/strict";
import { test } from "node:test";
import { gate } from "approvals-client";
import { approver } from "./service.js";

const note = /The state of the method's object is not checked/;

/** Returns options that approve each request, and the list of those requests. */
function approving(fields = {}) {
  const asked = [];
  const onAsked = (approval) => {
    asked.push(approval);
    void approver.approve(approval.id);
  };
  return { asked, options: { approvers: ["group:ops"], onAsked, ...fields } };
}

function deployerFor(target, options) {
  return { target, deploy: gate.approved("Deploy {build}", options, () => target) };
}

test("Equal calls on two objects say that the state is not checked, and have the tag that prevents a repeat notice", async () => {
  const { asked, options } = approving({ description: "The nightly build." });

  for (const target of ["staging", "production"]) assert.equal(await deployerFor(target, options).deploy({ build: 7 }), target);

  for (const { description, context, tags } of asked) {
    assert.match(description, /^The nightly build\./);
    assert.match(description, note);
    assert.deepEqual([context, tags], [{ build: 7 }, { "not-checked": "object" }]);
  }
});

test("A bound function has the note, and a plain function has none", async () => {
  const { asked, options } = approving();
  const deploy = () => undefined;

  await gate.approved("Deploy", options, deploy.bind({}))();
  await gate.approved("Deploy", options, deploy)();

  assert.match(asked[0].description, note);
  assert.equal(asked[1].description, null);
});

test("A method replays its named step", async () => {
  const { asked, options } = approving({ idempotencyKey: crypto.randomUUID() });
  const deployer = deployerFor("staging", options);
  await deployer.deploy({ build: 7 });

  await deployer.deploy({ build: 7 });

  assert.equal(asked.length, 1);
});

test("A function gets only the members of an argument that approvers saw", async () => {
  class Target {
    name = "web";
    #environment = "production";
    get environment() {
      return this.#environment;
    }
  }
  const { asked, options } = approving();

  const environment = await gate.approved("Deploy {name}", options, (target) => target.environment)(new Target());

  assert.deepEqual([asked[0].context, environment], [{ name: "web" }, undefined]);
});
