"""Generates clients from the OpenAPI document, and runs their programs."""

import os
import subprocess
import unittest
import urllib.request

from sandbox import API_KEY, URL, Sandbox, call, token_of

FOLDER = os.environ["INSTALLED"]
BUILD = """
tools/nswag openapi2csclient /input:api.json /output:NSwagClient.cs \
    /namespace:NSwagClient /JsonLibrary:SystemTextJson
KIOTA_OFFLINE_ENABLED=true KIOTA_CLI_TELEMETRY_OPTOUT=1 \
    DOTNET_ROLL_FORWARD=Major \
    tools/kiota generate -l CSharp -d api.json -o Kiota -n KiotaClient
dotnet build --no-restore --disable-build-servers -o out
node_modules/.bin/openapi-typescript api.json -o schema.d.ts
node_modules/.bin/tsc --strict --module nodenext --target es2022 user.ts
"""


class GeneratedClients(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.box = Sandbox()
        cls.addClassCleanup(cls.box.close)
        cls.box.start_service()
        policy = {"approvers": ["group:ops"]}
        operator = token_of("root", "operator")
        call("PUT", URL + "/api/policies/deploy", operator, policy)
        document = URL + "/openapi/v1.json"
        urllib.request.urlretrieve(document, FOLDER + "/api.json")
        build = subprocess.run(
            ["sh", "-ec", BUILD], cwd=FOLDER, capture_output=True, text=True
        )
        assert build.returncode == 0, build.stdout + build.stderr

    def test_nswag(self):
        self.check("dotnet", FOLDER + "/out/GeneratedClients.dll", "nswag")

    def test_kiota(self):
        self.check("dotnet", FOLDER + "/out/GeneratedClients.dll", "kiota")

    def test_openapi_typescript(self):
        self.check("node", FOLDER + "/user.js")

    def check(self, *program):
        id = self.box.run(*program, URL, API_KEY, token_of("ann", "approver"))
        approval = self.box.requester.get(id.strip())
        self.assertEqual(approval.priority, "high")
        self.assertEqual(approval.context, {"regions": ["eu"]})
        self.assertEqual(approval.votes[0].comment, "Fine")
        self.assertIsNotNone(approval["collectedAt"])
        self.assertEqual(approval.result.outcome, "succeeded")
