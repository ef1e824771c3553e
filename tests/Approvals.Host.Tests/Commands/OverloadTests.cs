using Approvals.Actors;
using Approvals.Actors.Gateway;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Commands;

/// <summary>More requests arrive than a node takes, because its database is slow.</summary>
[Collection(WithBreakableDatabase.Name)]
public sealed class OverloadTests(ServiceWithBreakableDatabase wired)
{
    private const int Burst = 40;
    private const int MostInFlight = 4;

    private static readonly User Requester = User.Of("ci@example.com", ["requester"]);
    private static readonly User Ann = User.Approver("ann@example.com");

    private readonly TcpLink wire = wired.Wire;
    private readonly Service service = wired.Service;

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Votes_above_the_limit_are_refused_while_the_others_wait_and_all_succeed_afterwards()
    {
        // After a connection that another test broke, the service does not query the database for a moment.
        await Eventually.Async(async () => (await service.PostAsync(Requester, "/api/approvals", new { title = "Is it there?" })).Status == 201);
        var approvals = await Task.WhenAll(Enumerable.Range(0, Burst).Select(_ => service.CreateAsync(Requester, new { title = "Deploy" })));
        // The first request of a user reads the database, so without this one every vote would wait before it reaches the limit.
        (await approvals[0].Get(Ann)).Expect(200);
        var options = service.Services.GetRequiredService<ActorOptions>();
        var usual = options.MaxInFlight;

        Task<Reply>[] votes;
        Task<Reply>[] refused;
        options.MaxInFlight = MostInFlight;
        wire.Stop(LinkDirection.ToServer);
        try
        {
            votes = [.. approvals.Select(approval => approval.Approve(Ann))];
            await Eventually.Async(() => votes.Count(vote => vote.IsCompleted) >= Burst - MostInFlight, because: "the votes above the limit wait too");
            refused = [.. votes.Where(vote => vote.IsCompleted)];
        }
        finally
        {
            wire.Resume(LinkDirection.ToServer);
            options.MaxInFlight = usual;
        }

        foreach (var reply in await Task.WhenAll(refused))
        {
            reply.ExpectProblem(503, "unavailable");
            reply.RetryAfter.ShouldNotBeNull().ShouldBeGreaterThan(TimeSpan.Zero);
        }

        await Task.WhenAll(votes);
        foreach (var approval in approvals)
        {
            Reply? repeated = null;
            await Eventually.Async(async () => (repeated = await approval.Approve(Ann)).Status != 503, because: "it does not serve again");
            repeated!.Expect(200).Json.GetProperty("votes").GetArrayLength().ShouldBe(1);
        }

        await Eventually.Async(() => service.Services.GetRequiredService<ApprovalGateway>().InFlight == 0, because: "commands that were answered are still counted");
    }
}
