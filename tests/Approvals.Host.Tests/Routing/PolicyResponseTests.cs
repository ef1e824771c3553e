using Approvals.Api.NamedPolicies;
using Approvals.Application.Cluster;
using Approvals.Application.NamedPolicies;
using Approvals.Host.Tests.Completeness;
using Approvals.Host.Tests.EndToEnd;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Routing;

[Collection(WithSqliteServices.Name)]
public sealed class PolicyResponseTests(SqliteServices services)
{
    [Fact]
    public async Task Responses_that_an_older_CLI_compares_have_no_warnings_while_an_older_node_runs()
    {
        var responses = new PolicyResponses(services.One.Services.GetRequiredService<PolicyWarningService>(), new OlderNode());
        var policy = PolicyExample.Named(PolicyExample.Parse("{'form':[{'name':'system'}]}"));

        (await responses.ComparableAsync([policy], default)).ShouldHaveSingleItem().Warnings.ShouldBeNull();
        (await responses.SavedAsync(policy, default)).Warnings.ShouldNotBeNull()
            .ShouldContain(warning => warning.Code == "form-not-enforced");
    }

    private sealed class OlderNode : IOlderVersions
    {
        public Task<bool> IsOneRunningAsync(NewFeature feature, CancellationToken cancellationToken) => Task.FromResult(true);

        public Task ShutOutAsync(NewFeature feature, CancellationToken cancellationToken) => throw new OlderVersionException();
    }
}
