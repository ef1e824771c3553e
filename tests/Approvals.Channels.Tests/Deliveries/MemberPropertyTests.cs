using Approvals.Application.Accounts;
using Approvals.Application.Deliveries;
using Approvals.Application.People;
using Approvals.Application.Scim;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Policy;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Tests.Deliveries;

/// <summary>
/// Random users and requests on a real database. The oracle judges by the generated descriptions, and calls no rule of the product.
/// </summary>
public sealed class MemberPropertyTests
{
    private const int UserCount = 16;
    private const int RequestsPerWorld = 15;
    private const string MailingList = "list@example.com";

    private static readonly Principal[] Groups = [.. "listed b c d".Split(' ').Select(Principal.Group)];

    /// <summary>The results that were checked, so that the test cannot pass without reaching each of them.</summary>
    private readonly HashSet<string> seen = new(StringComparer.Ordinal);

    private enum Source
    {
        StaleToken,
        Token,
        Local,
        Scim,
        Invited,
        Deactivated,
    }

    [Fact]
    [Trait("Tier", "CI")]
    public Task Every_known_voter_is_reached_and_nobody_else_gets_content() => Rounds.RunAsync(async seed =>
    {
        var random = new Random(seed);
        for (var world = 0; world < Rounds.Of(4); world++)
            await CheckWorldAsync(random, limit: world % 2 == 0 ? UserCount : 5);
        seen.ShouldBe(["content", "link", "muted", "no address", "list", "limit", "excluded"], ignoreOrder: true);
    });

    private async Task CheckWorldAsync(Random random, int limit)
    {
        await using var site = await MemberNode.StartAsync(new ChannelsOptions
        {
            Delivery = MemberNode.Defaults.Delivery,
            Digest = MemberNode.Defaults.Digest,
            MaxGroupRecipients = limit,
            Groups = new Dictionary<Principal, GroupOptions> { [Groups[0]] = GroupAddresses.Of(("email", MailingList), ("slack", "C1")) },
        });
        var users = Enumerable.Range(0, UserCount).Select(number => NewUser(random, number)).ToList();
        await StoreAsync(site, users);
        for (var number = 0; number < RequestsPerWorld; number++)
        {
            var request = NewRequest(random, users);
            var id = await OpenAsync(site.Node, request);
            var kind = request.FirstVoter is null ? NotificationKind.Requested : NotificationKind.StageOpened;
            bool IsOfEvent(DeliveryRecord delivery) => Enum.Parse<NotificationKind>(delivery.Event, ignoreCase: true) == kind;
            var log = await site.Node.LogAsync(id, all => all.Any(IsOfEvent) && all.All(one => one.Status != DeliveryStatus.Pending));
            foreach (var channel in new[] { site.Email, site.Slack })
            {
                var sent = channel.Messages.Where(message => message.ApprovalId == id && message.Event == kind && !message.UpdateOnly);
                var failed = log.Where(delivery => IsOfEvent(delivery) && delivery.Channel == channel.Name)
                    .Where(delivery => delivery.Status == DeliveryStatus.Failed);
                Judge(users, limit, request, [.. sent], [.. failed]);
            }
        }
    }

    private void Judge(List<User> users, int limit, Request request, List<OutgoingMessage> sent, List<DeliveryRecord> failed)
    {
        List<Principal?> asked = request.From.Count == 0 ? [null] : [.. request.From];
        foreach (var user in users)
        {
            var because = $"{user} in {request}";
            var groups = asked.Where(user.IsIn).ToList();
            var canVote = groups.Count > 0 && user is { IsApprover: true, Source: not Source.Invited }
                && user != request.Requester && user != request.Initiator && user != request.FirstVoter;
            // The requester and the initiator are told by name that a stage has opened.
            var own = sent.Where(message => message.Destination == user.Name.Name)
                .Where(message => (user != request.Requester && user != request.Initiator) || message.IsVoteRequest).ToList();
            if (!canVote)
            {
                own.ShouldBeEmpty(because);
                seen.Add("excluded");
                continue;
            }

            var expanded = groups.Where(group => group != Groups[0]).ToList();
            if (!expanded.Exists(group => users.Count(member => member.IsIn(group)) <= limit))
            {
                own.ShouldBeEmpty("a large group is never notified in part: " + because);
                foreach (var group in expanded)
                    failed.Single(one => one.Recipient == (group?.Text ?? "role:approver")).LastError!.ShouldContain("MaxGroupRecipients");
                if (expanded.Count < groups.Count)
                    sent.Count(message => message.Destination == MailingList).ShouldBe(1, because);
                seen.Add(expanded.Count > 0 ? "limit" : "list");
            }
            else if (user.IsMuted)
            {
                own.ShouldBeEmpty(because);
                seen.Add("muted");
            }
            else if (!user.Name.Name.Contains('@', StringComparison.Ordinal))
            {
                failed.Count(delivery => delivery.Recipient == user.Name.Text).ShouldBe(1, because);
                seen.Add("no address");
            }
            else
            {
                var message = own.ShouldHaveSingleItem(because);
                message.IsVoteRequest.ShouldBeTrue(because);
                message.IsLinkOnly.ShouldBe(user.Source == Source.StaleToken, because);
                seen.Add(message.IsLinkOnly ? "link" : "content");
            }
        }
    }

    private static User NewUser(Random random, int number)
    {
        var name = Principal.User(random.Next(6) == 0 ? $"user{number}" : $"user{number}@example.com");
        var source = (Source)(number % Enum.GetValues<Source>().Length);
        return new User(name, source, random.Next(5) > 0, random.Next(6) == 0, [.. Groups.Where(_ => random.Next(5) < 2)]);
    }

    private static Request NewRequest(Random random, List<User> users)
    {
        var people = users.Where(user => user.Source is not (Source.Invited or Source.Deactivated)).ToArray();
        random.Shuffle(people);
        var firstVoter = random.Next(2) == 0 ? people.Skip(2).FirstOrDefault(user => user.IsApprover) : null;
        return new Request([.. Groups.Where(_ => random.Next(3) == 0)], people[0], people[1], firstVoter);
    }

    private static async Task<Guid> OpenAsync(DeliveryNode node, Request request)
    {
        var stage = new Stage("members", [new Rule(request.From, 1)]);
        var terms = Some.Request(timeoutMs: null) with
        {
            Requester = request.Requester.Name,
            Initiator = request.Initiator.Name,
            Stages = request.FirstVoter is { } first ? [new Stage("first", [new Rule([first.Name], 1)]), stage] : [stage],
            NotifyChannels = ["in-app", "email", "slack"],
        };
        var id = Guid.CreateVersion7();
        await node.AskAsync(id, new ApprovalCommand.Create(new Caller(terms.Requester, [], Roles.Requester), terms, MinimumPolicy.None));
        if (request.FirstVoter is { } voter)
            await node.AskAsync(id, Some.Approve(new Caller(voter.Name, voter.Groups, Roles.Approver)));
        return id;
    }

    private static async Task StoreAsync(MemberNode site, List<User> users)
    {
        foreach (var user in users.Where(user => user.Source == Source.StaleToken))
            await site.Writes.ShowAsync(user.Name, user.Roles, user.Groups);
        await Databases.AgeCredentialsAsync(site.Database);

        var directory = new Dictionary<User, DirectoryUser>();
        foreach (var user in users.Where(user => user.Source != Source.StaleToken))
        {
            if (user.Source == Source.Scim)
                directory[user] = await site.Writes.ProvisionAsync(user.Name.Name);
            await (user.Source switch
            {
                Source.Token => site.Writes.ShowAsync(user.Name, user.Roles, user.Groups),
                // The token claims every group, but the directory decides.
                Source.Scim => site.Writes.ShowAsync(new UserKey(user.Name, directory[user].PersonId), user.Roles, Groups),
                Source.Invited => site.Writes.InviteAsync(user.Name.Name, user.Roles, user.Groups),
                _ => site.Writes.JoinAsync(user.Name.Name, user.Roles, user.Groups),
            });
            if (user.Source == Source.Deactivated)
                await site.Node.Services.GetRequiredService<ILocalAccountStore>().DeactivateAsync(user.Name, Some.Operator.Self, default);
        }

        foreach (var group in Groups)
            await site.Writes.AddDirectoryGroupAsync(group, directory.Where(entry => entry.Key.IsIn(group)).Select(entry => entry.Value));
        var muted = new PersonalPreferences(new Dictionary<string, IReadOnlyList<string>> { ["requested"] = [], ["stageOpened"] = [] });
        foreach (var user in users.Where(user => user.IsMuted))
            await site.Node.Preferences.PutAsync(user.Name, muted, default);
    }

    private sealed record User(Principal Name, Source Source, bool IsApprover, bool IsMuted, Principal[] Groups)
    {
        public Roles Roles => IsApprover ? Roles.Requester | Roles.Approver : Roles.Requester;

        /// <param name="group">Null for "any approver".</param>
        public bool IsIn(Principal? group) => Source != Source.Deactivated && (group is null ? IsApprover : Groups.Contains(group));
    }

    /// <param name="FirstVoter">The approver of an earlier stage, if there is one.</param>
    private sealed record Request(IReadOnlyList<Principal> From, User Requester, User Initiator, User? FirstVoter);
}
