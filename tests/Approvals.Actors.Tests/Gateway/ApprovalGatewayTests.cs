using Akka.TestKit;
using Akka.TestKit.Xunit2;
using Approvals.Actors.Entities;
using Approvals.Actors.Gateway;
using Approvals.Actors.Messages;
using Approvals.Actors.Tests.Support;
using Approvals.Application.Cluster;
using Approvals.Application.Gateway;
using Approvals.Application.Journal;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Gateway;

[Collection(InVirtualTime.Name)]
public sealed class ApprovalGatewayTests : TestKit
{
    private readonly Guid id = Guid.CreateVersion7();
    private readonly TestProbe entities;
    private readonly ApprovalGateway gateway;

    public ApprovalGatewayTests()
        : base(TestDispatcher.Settings + Patience.Settings)
    {
        entities = CreateTestProbe();
        gateway = new ApprovalGateway(new NewApprovalIds(), new AllShards(), Patience.Apply(), TimeProvider.System);
        gateway.Attach(entities);
    }

    [Fact]
    public async Task Command_that_no_entity_took_is_sent_again_with_the_same_id()
    {
        var answer = AskAsync();
        var first = await entities.ExpectMsgAsync<ExecuteCommand>();
        entities.Reply(new CommandFailed(id, CommandFailure.NotTaken, "ending"));
        (await entities.ExpectMsgAsync<ExecuteCommand>()).ShouldBe(first);
        entities.Reply(new CommandReply(id, null, null, Changed: true));
        (await answer).Changed.ShouldBeTrue();
    }

    [Fact]
    public async Task Command_that_no_entity_takes_fails_after_three_attempts()
    {
        var answer = AskAsync();
        for (var attempt = 0; attempt < 3; attempt++)
        {
            await entities.ExpectMsgAsync<ExecuteCommand>();
            entities.Reply(new CommandFailed(id, CommandFailure.NotTaken, "ending"));
        }

        (await Should.ThrowAsync<JournalUnavailableException>(() => answer)).Message.ShouldBe("ending");
        await entities.ShouldHaveNoMessageAsync();
    }

    [Fact]
    public async Task Command_with_an_unknown_outcome_is_not_sent_again()
    {
        var answer = AskAsync();
        await entities.ExpectMsgAsync<ExecuteCommand>();
        entities.Reply(new CommandFailed(id, CommandFailure.OutcomeUnknown, "no answer"));
        await Should.ThrowAsync<JournalUnavailableException>(() => answer);
        await entities.ShouldHaveNoMessageAsync();
    }

    [Theory]
    [InlineData(CommandFailure.OutcomeUnknown, typeof(JournalUnavailableException))]
    [InlineData(CommandFailure.NotDone, typeof(JournalUnavailableException))]
    [InlineData(CommandFailure.Overloaded, typeof(JournalOverloadedException))]
    [InlineData(CommandFailure.Fault, typeof(InvalidOperationException))]
    public async Task Command_that_failed_is_not_in_flight_any_more(CommandFailure failure, Type expected)
    {
        var answer = AskAsync();
        await entities.ExpectMsgAsync<ExecuteCommand>();
        gateway.InFlight.ShouldBe(1);
        entities.Reply(new CommandFailed(id, failure, "as planned"));
        (await Should.ThrowAsync<Exception>(() => answer)).ShouldBeOfType(expected);
        gateway.InFlight.ShouldBe(0);
    }

    [Fact]
    public async Task Command_without_an_answer_or_an_entity_is_not_in_flight_any_more()
    {
        using var impatient = new ApprovalGateway(
            new NewApprovalIds(), new AllShards(), new ActorOptions { MaxInFlight = 1, AskTimeout = TimeSpan.FromMilliseconds(50) }, TimeProvider.System);
        impatient.Attach(entities);
        await Should.ThrowAsync<JournalUnavailableException>(() => impatient.AskAsync(id, Some.Approve(Some.Ann), CancellationToken.None));
        impatient.InFlight.ShouldBe(0, "no answer came in time");
        impatient.Attach(null);
        await Should.ThrowAsync<JournalUnavailableException>(() => impatient.AskAsync(id, Some.Approve(Some.Ann), CancellationToken.None));
        impatient.InFlight.ShouldBe(0, "the actors have ended");
    }

    protected override void AfterAll()
    {
        base.AfterAll();
        gateway.Dispose();
    }

    private Task<CommandResult> AskAsync() => gateway.AskAsync(id, Some.Approve(Some.Ann), CancellationToken.None);
}
