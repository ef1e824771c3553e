using System.Globalization;
using Approvals.Application.Cluster;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;

namespace Approvals.Storage.Tests.Deliveries;

/// <summary>The outbox messages that a commit writes: one row per event.</summary>
public abstract class OutboxContract : JournalContract
{
    [Fact]
    public async Task Create_writes_one_outbox_message_with_all_recipients()
    {
        var created = await CreatedAsync();
        var message = (await OutboxAsync(created.Id)).ShouldHaveSingleItem();
        message.ShouldBe(new Row(1, Shard.Of(created.Id), (int)created.Request.Priority, "requested", "slack email", "user:ann user:bob"));
        (await Database.CountAsync("approval_notifications", created.Id)).ShouldBe(0);
    }

    [Fact]
    public async Task Commit_of_two_events_writes_two_outbox_messages()
    {
        var created = await CreatedAsync();
        (await AppendAsync(CommandSteps.Next(created, await NowAsync(), Some.Comment(Some.Ann, "looks good"), Some.Approve(Some.Ann)))).ShouldBeTrue();
        (await OutboxAsync(created.Id)).Select(row => $"{row.Version} {row.Event} {row.Recipients}")
            .ShouldBe(["1 requested user:ann user:bob", "2 commented user:bob user:ci", "3 voteCast user:ci"]);
    }

    [Fact]
    public async Task Outbox_message_without_channels_has_an_empty_list()
    {
        var created = await CreatedAsync(
            CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(Some.Request() with { NotifyChannels = [] })));
        (await OutboxAsync(created.Id)).ShouldHaveSingleItem().Channels.ShouldBe("");
    }

    [Fact]
    public async Task Vote_that_notifies_nobody_writes_an_outbox_message_without_recipients()
    {
        var requester = Some.Person(Some.Requester.Self.Name, Roles.Approver);
        var request = Some.Request() with { AllowSelfApproval = true, Stages = [new Stage("review", [new Rule([Some.Ann.Self, requester.Self], 2)])] };
        var created = await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(request)));
        (await AppendAsync(CommandSteps.Next(created, await NowAsync(), Some.Approve(requester)))).ShouldBeTrue();
        (await OutboxAsync(created.Id)).Select(row => $"{row.Version} {row.Event} {row.Recipients}").ShouldBe(["1 requested user:ann", "2 voteCast "]);
    }

    /// <summary>Reads a list from the form in which this database stores it.</summary>
    protected abstract IReadOnlyList<string> ListOf(object value);

    private sealed record Row(int Version, int Shard, int Priority, string Event, string Channels, string Recipients);

    private async Task<IReadOnlyList<Row>> OutboxAsync(Guid id) =>
        [.. (await Database.QueryAsync(
            $"SELECT version, shard, priority, event, channels, recipients FROM approval_intents WHERE approval_id = {Database.Literal(id)} ORDER BY version"))
            .Select(row => new Row(
                Number(row[0]), Number(row[1]), Number(row[2]), (string)row[3]!, string.Join(' ', ListOf(row[4]!)), string.Join(' ', ListOf(row[5]!))))];

    private static int Number(object? value) => Convert.ToInt32(value, CultureInfo.InvariantCulture);
}
