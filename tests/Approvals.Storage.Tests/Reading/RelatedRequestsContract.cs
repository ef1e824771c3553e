using System.Security.Cryptography;
using System.Text;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage.Tests.Journal;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Reading;

/// <summary>Later requests do not hide a decision on the same content.</summary>
public abstract class RelatedRequestsContract : JournalContract
{
    private static readonly Caller Ci = new(Principal.Service("ci"), [], Roles.Requester);
    private static readonly Caller Ann = new(Principal.User("ann"), [], Roles.Approver);

    private int stored;
    private long? timeoutMs;

    [Theory]
    [InlineData(Verdict.Approve)]
    [InlineData(Verdict.Reject)]
    public async Task Decision_on_the_same_context_or_SQL_is_found_at_any_age(Verdict verdict)
    {
        const string Refund = """{"contextHash":"sha256:0","order":7,"zero":"\u0000"}""";
        var vote = new ApprovalCommand.CastVote(Ann, verdict) { Reason = "Checked" };
        var refund = await StoreAsync(Refund, vote);
        var migration = await StoreAsync(Migration(100, "1234567"), vote);
        for (var row = 101; row <= 101 + IRelatedRequests.SearchDepth; row++)
            await StoreAsync(Migration(row, "1234567"), vote);

        (await FindAsync(Refund)).ShouldContain(refund.Id);
        (await FindAsync(Migration(100, "abcdef0"))).ShouldContain(migration.Id);
        (await FindAsync(Migration(999, "1234567"))).Intersect([refund.Id, migration.Id]).ShouldBeEmpty();
    }

    [Theory]
    [InlineData(null, 600_000_000L)]
    [InlineData(600_000_000L, null)]
    public async Task Pending_twin_is_found_whether_it_or_the_other_requests_have_a_deadline(long? ofTwin, long? ofOthers)
    {
        timeoutMs = ofTwin;
        var twin = await StoreAsync(Migration(100, "1234567"));
        timeoutMs = ofOthers;
        for (var row = 101; row <= 101 + IRelatedRequests.SearchDepth; row++)
            await StoreAsync(Migration(row, "1234567"));

        (await FindAsync(Migration(100, "1234567"))).ShouldContain(twin.Id);
    }

    private static string Migration(int row, string commit) => $$"""
        { "command": ["psql"], "checkout": {"commit": "{{commit}}"},
          "commandFiles": [ {"name": "-", "content": "UPDATE orders\nSET city = \u0027Köln' WHERE id = {{row}};"} ] }
        """;

    private async Task<List<Guid>> FindAsync(string context)
    {
        var related = await Services.GetRequiredService<IRelatedRequests>().FindAsync(await StoreAsync(context), default);
        return [.. related.Select(approval => approval.Id)];
    }

    private async Task<Approval> StoreAsync(string context, params ApprovalCommand[] commands)
    {
        var request = new ApprovalRequest
        {
            Title = "Fix the data",
            Context = new RawJson(context),
            ContextHash = "sha256:" + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(context))),
            Requester = Ci.Self,
            TimeoutMs = timeoutMs,
            Stages = [new Stage(null, [new Rule([Ann.Self], 1)])],
        };
        var time = (await NowAsync()).AddDays(-1).AddSeconds(stored++);
        var steps = new ApprovalSteps(Guid.CreateVersion7(time));
        foreach (var command in commands.Prepend(new ApprovalCommand.Create(Ci, request, MinimumPolicy.None)))
            steps.Then(command, time);
        foreach (var entry in steps.Entries)
            (await AppendAsync(entry)).ShouldBeTrue();
        return steps.Now!;
    }
}
