"""Runs the Vault recipe of the manual against a real Vault server."""

import json
import unittest

from sandbox import ROOT, URL, Sandbox, call, token_of

VAULT = "http://127.0.0.1:8200"
POLICY = "production-deploy"


class VaultRecipe(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.box = box = Sandbox()
        cls.addClassCleanup(box.close)
        box.environment.update(VAULT_ADDR=VAULT, VAULT_FORMAT="json")
        box.start(
            "vault", "vault", "server", "-dev", "-dev-root-token-id=root"
        )
        box.start_service()
        box.wait_for_server(VAULT + "/v1/sys/health")
        cls.operator = token_of("root", "operator")
        terms = {"approvers": ["group:ops"], "audiences": ["vault"]}
        terms.update(requesters=["service:ci"], validForMs=3_600_000)
        call("PUT", f"{URL}/api/policies/{POLICY}", cls.operator, terms)

        page = (ROOT / "docs/integrate/redeem.md").read_text()
        recipe = page.split("## Vault")[1].split("```")[1].strip()
        recipe = recipe.replace("https://approvals.example.com", URL)
        setup, _, cls.login_command = recipe.rpartition("\n")
        box.run("sh", "-ec", setup, VAULT_TOKEN="root")

    def request(self):
        body = {"title": "Deploy", "policy": POLICY}
        return self.box.requester.create(body).id

    def login(self, id):
        token = self.box.requester.redeem(id, "vault").token
        output = self.box.run("sh", "-ec", self.login_command, TOKEN=token)
        return json.loads(output)["auth"]

    def test_renewal_cannot_extend_access_beyond_ten_minutes(self):
        id = self.request()
        self.box.approver.approve(id)
        auth = self.login(id)
        self.assertIn("deploy", auth["policies"])

        command = ("vault", "token", "renew", "-increment=768h")
        renewed = self.box.run(*command, VAULT_TOKEN=auth["client_token"])

        self.assertLessEqual(
            json.loads(renewed)["auth"]["lease_duration"], 600
        )

    def test_override_does_not_grant_access(self):
        id = self.request()
        body = {"outcome": "approved", "reason": "Emergency"}
        call("POST", f"{URL}/api/approvals/{id}/override", self.operator, body)
        with self.assertRaisesRegex(AssertionError, "cause.* does not match"):
            self.login(id)
