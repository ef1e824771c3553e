using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.NamedPolicies;

public sealed class VetoWindowTests
{
    private static readonly PolicyDocument Veto = Policies.Deploy with { TimeoutAction = "approve" };

    [Fact]
    public void Request_only_adds_to_the_default_channels_if_the_timeout_approves()
    {
        ChannelsOf(Veto, []).ShouldBe(["email", "slack"]);
        ChannelsOf(Veto, null).ShouldBe(["email", "slack"]);
        ChannelsOf(Veto, ["webhook", "slack"]).ShouldBe(["email", "slack", "webhook"]);
    }

    [Fact]
    public void Request_chooses_its_channels_if_the_timeout_rejects()
    {
        ChannelsOf(Policies.Deploy, []).ShouldBeEmpty();
        ChannelsOf(Policies.Deploy, ["webhook"]).ShouldBe(["webhook"]);
    }

    [Fact]
    public void Channels_that_the_policy_sets_replace_the_default_channels() =>
        ChannelsOf(Veto with { NotifyChannels = ["slack"] }, null).ShouldBe(["slack"]);

    private static IReadOnlyList<string> ChannelsOf(PolicyDocument policy, string[]? requested) => Admission.Of(
        new CreateApprovalRequest { Title = "t", NotifyChannels = requested }, Policies.Ci, new PolicySet([policy.Named("deploy")]),
        new RequestDefaults { DefaultChannels = ["email", "slack"] }).Request.ShouldNotBeNull().NotifyChannels;
}
