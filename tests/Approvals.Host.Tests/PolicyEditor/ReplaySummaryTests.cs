using Approvals.Application.NamedPolicies;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Conditions;
using Approvals.Domain.Holds;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;
using Approvals.Host.Tests.Support;
using Approvals.Testing;
using Approvals.Web.PolicyEditor;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>The sample of past requests on which the policy editor replays a draft.</summary>
public sealed class ReplaySummaryTests
{
    private static readonly DateTimeOffset Now = new(2026, 1, 31, 9, 30, 0, TimeSpan.Zero);
    private static readonly RequestDefaults Defaults = new();

    [Theory]
    [InlineData(3, 3, true)]
    [InlineData(1_000, 1_000, true)]
    [InlineData(20_000, 1_000, false)]
    public async Task Rejected_command_is_found_behind_any_number_of_automatic_calls(int calls, int compared, bool isComplete)
    {
        var rejected = Run(RequestFor("git push"), Some.Reject(Some.Ann));
        var automatic = Run(RequestFor("git status"));
        List<Approval> newestFirst = [.. Enumerable.Repeat(automatic, calls), rejected];
        var reader = new FakeReader
        {
            History = filter => PageOf(newestFirst, filter),
            Pending = _ => new ApprovalList([Run(RequestFor("rm x"))], [], null),
        };
        var replay = new PolicyReplay(reader, Defaults, MinimumPolicy.None, new StoppedClock());

        var summary = await ReplaySummary.RunAsync(replay, DraftAllowing("""["git status", "git push"]"""), Some.Operator, default);

        summary.Differences[0].Id.ShouldBe(rejected.Id);
        summary.Differences[0].Change.ShouldBe(ReplayChange.ApprovesRejected);
        (summary.Automatic, summary.OtherDecisions, summary.Pending, summary.IsComplete).ShouldBe((compared, 1, 1, isComplete));
    }

    private static Condition Allowing(string commands) => new() { Path = "/command", Op = "runsOnly", Value = new RawJson(commands) };

    private static ApprovalRequest RequestFor(string command) => Some.Request(min: 1) with
    {
        Context = new RawJson($$"""{"command":"{{command}}"}"""),
        AutoApprove = Allowing("""["git status"]"""),
    };

    private static NamedPolicy DraftAllowing(string commands)
    {
        var draft = new PolicyDocument { Approvers = ["user:ann", "user:bob"], AutoApprove = Allowing(commands) };
        var document = PolicyValidator.Validate(draft, Defaults).Document.ShouldNotBeNull();
        return new NamedPolicy("agents", 2, document) { UpdatedAt = Now, UpdatedBy = Some.Operator.Self };
    }

    private static Approval Run(ApprovalRequest request, ApprovalCommand? vote = null)
    {
        var id = Guid.NewGuid();
        var created = Decider.Decide(id, null, Some.Create(request), Now, freezes: FreezeSet.None).After!;
        return vote is null ? created : Decider.Decide(id, created, vote, Now, freezes: FreezeSet.None).After!;
    }

    /// <summary>The time of a page key holds the offset, because the automatic calls share one ID.</summary>
    private static ApprovalList PageOf(List<Approval> history, HistoryFilter filter)
    {
        var matches = history.FindAll(past => filter.IsAutomatic is null || filter.IsAutomatic == LiftRules.IsAutomatic(past));
        var offset = (int)(filter.After?.Time?.ToUnixTimeSeconds() ?? 0);
        var end = offset + filter.Limit;
        var next = end < matches.Count ? new PageKey(DateTimeOffset.FromUnixTimeSeconds(end), null, Guid.Empty) : null;
        return new ApprovalList([.. matches.Skip(offset).Take(filter.Limit)], [], next);
    }

    /// <summary>A replay pauses in proportion to the time that a batch took.</summary>
    private sealed class StoppedClock : TimeProvider
    {
        public override long GetTimestamp() => 0;
    }
}
