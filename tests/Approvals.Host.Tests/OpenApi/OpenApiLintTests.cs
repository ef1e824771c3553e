using Approvals.Host.Tests.Deploy;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.OpenApi;

/// <summary>Lints the OpenAPI document with Redocly, because client generators reject a document that breaks the specification.</summary>
[Collection(WithApiContract.Name)]
public sealed class OpenApiLintTests(SqliteServices services)
{
    [Fact]
    public async Task OpenApi_document_passes_the_linter()
    {
        var linter = Repository.PathOf("tests/npm/node_modules/@redocly/cli/bin/cli.js");
        File.Exists(linter).ShouldBeTrue("run 'npm ci' in tests/npm first; ./test does");
        // With these two settings the linter contacts no host.
        using var command = new Command { Environment = { ["REDOCLY_TELEMETRY"] = "off", ["REDOCLY_SUPPRESS_UPDATE_NOTICE"] = "true" } };
        var document = command.Write("openapi.json", await services.One.Client.GetStringAsync("/openapi/v1.json"));

        await command.SucceedAsync("node", linter, "lint", document, "--config", Repository.PathOf("tests/npm/redocly.yaml"), "--format", "stylish");
    }
}
