using Approvals.Application.People;
using Approvals.Channels.Tests.Slack;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Scim;

/// <summary>When a directory group grants the approver role, the API, Slack and email links give the same answer.</summary>
[Trait("Tier", "CI")]
public sealed class DirectoryRoleTests(DirectoryRoleTests.Node shared) : IClassFixture<DirectoryRoleTests.Node>
{
    private static readonly User Ci = User.Of("ci@example.com", ["requester"]);

    private string Name { get; } = Unique.Email("ann");

    private string SlackId { get; } = Unique.Name("U0ANN").Replace("-", "", StringComparison.Ordinal);

    /// <param name="tokenGroup">The group in the user's token, or null for a token without groups.</param>
    /// <param name="hasCalledApi">Whether the service has seen the token before the votes.</param>
    /// <param name="isMember">Whether the user is still in the directory group.</param>
    [MatrixTheory]
    [InlineData(null, true, true)]
    [InlineData("engineering", true, false)]
    [InlineData(null, false, true)]
    [InlineData(null, false, false)]
    public async Task Role_follows_the_directory_at_every_entry_point(string? tokenGroup, bool hasCalledApi, bool isMember)
    {
        shared.Slack.Add(Name, SlackId);
        var service = shared.Service;
        var directory = new ScimClient(service.Client);
        var (group, user) = (shared.Engineering, await directory.CreateUserAsync(Name));
        await directory.AddAsync(group, user);
        var ann = tokenGroup is null ? User.Of(Name, []) : User.Of(Name, [], tokenGroup);
        if (hasCalledApi)
            (await service.GetAsync(ann, "/api/approvals/pending")).Expect(200);
        if (!isMember)
            await directory.RemoveAsync(group, user);

        var expected = isMember ? "approved" : "pending";
        (await StatusAfterAsync(approval => SlackPress.ApproveAsync(service.Services, approval.Id, SlackId))).ShouldBe(expected, "Slack");
        (await StatusAfterAsync(async approval => await EmailLink.ApproveAsync(service, await EmailLink.CreateAsync(approval, Name)))).ShouldBe(expected, "email link");
        var standing = await service.Services.GetRequiredService<IStandingRights>().FindNewestAsync(Principal.User(Name), default);
        standing!.Roles.HasFlag(Roles.Approver).ShouldBe(isMember, "allowances");
        (await StatusAfterAsync(approval => approval.Approve(ann))).ShouldBe(expected, "API");

        async Task<string> StatusAfterAsync(Func<Approval, Task> vote)
        {
            var approval = await service.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:" + Name }, notifyChannels = new[] { "in-app" } });
            await vote(approval);
            return (await approval.Get(Ci)).Expect(200).String("status");
        }
    }

    /// <summary>A server with Slack and email links, on which the directory group <c>engineering</c> grants the approver role.</summary>
    public sealed class Node : IAsyncLifetime
    {
        public Service Service { get; private set; } = null!;

        /// <summary>The ID of the group.</summary>
        public string Engineering { get; private set; } = "";

        internal FakeSlack Slack { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            Slack = await FakeSlack.StartAsync();
            Service = new Service(
                DatabaseOptions.Sqlite, null, ("Auth:Scim:Token", ScimClient.Token), ("Auth:Roles:approver:0", "group:engineering"),
                ("Channels:Default", "in-app"), ("Channels:Slack:BotToken", FakeSlack.Token),
                ("Channels:Slack:SigningSecret", FakeSlack.Secret), ("Channels:Slack:BaseUrl", Slack.Url.ToString()),
                ("Channels:Email:Host", "localhost"), ("Channels:Email:Port", $"{Ports.Free()}"),
                ("Channels:Email:FromEmail", "a@example.com"), ("Channels:Email:ConfirmLinks", "true"),
                ("Channels:Email:ConfirmWithoutSignIn", "true"), ("PublicUrl", "https://approvals.example.com"));
            Engineering = await new ScimClient(Service.Client).CreateGroupAsync("engineering");
        }

        public async Task DisposeAsync()
        {
            await Service.DisposeAsync();
            await Slack.DisposeAsync();
        }
    }
}
