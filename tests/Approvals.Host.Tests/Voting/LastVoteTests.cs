using System.Globalization;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Host.Tests.Voting;

/// <summary>
/// Two nodes on one PostgreSQL database. The deciding vote arrives at about the time of the deadline, while clients of both nodes wait for
/// the decision. <c>Actors.Tests/Voting/LastVoteTests</c> has thousands of such races, without HTTP and with clocks that it sets.
/// </summary>
[Collection(WithPostgresServices.Name)]
public sealed class LastVoteTests(PostgresServices nodes, ITestOutputHelper output)
{
    private static readonly User Requester = User.Of("ci@example.com", ["requester", "auditor"]);
    private static readonly User Ann = User.Approver("ann@example.com");

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Vote_and_timeout_at_the_same_time_cause_one_decision_that_every_client_receives()
    {
        Service[] services = [nodes.One, nodes.Two];
        var seed = Rounds.Seed();
        output.WriteLine($"APPROVALS_SEED={seed}");
        var random = new Random(seed);

        // Each side is sure to win one of these two rounds.
        List<string> causes = [await RaceAsync(services, timeoutMs: 3_600_000), await RaceAsync(services, timeoutMs: 1, isVoteLate: true)];
        causes.ShouldBe(["votes", "timeout"]);

        // A vote needs some milliseconds to reach the database, so these deadlines pass just before or just after its commit.
        var races = Enumerable.Range(0, Rounds.Of(60)).Select(_ => (Nodes: random.GetItems(services, 2), TimeoutMs: 1 << random.Next(8))).ToList();
        foreach (var group in races.Chunk(4))
            causes.AddRange(await Task.WhenAll(group.Select(race => RaceAsync(race.Nodes, race.TimeoutMs))));

        output.WriteLine(string.Join(", ", causes.CountBy(cause => cause)));
    }

    /// <param name="services">The node that creates the approval, and the node that receives the vote.</param>
    private static async Task<string> RaceAsync(Service[] services, int timeoutMs, bool isVoteLate = false)
    {
        var here = services[0];
        var body = new { title = "Deploy", approvers = new[] { "user:ann@example.com" }, timeoutMs, timeoutAction = "approve" };
        var created = (await here.PostAsync(Requester, "/api/approvals", body)).Expect(201);
        var path = "/api/approvals/" + created.String("id");
        var waiters = services.Select(service => service.GetAsync(Requester, path + "/decision?wait=60")).ToList();
        var deadline = DateTimeOffset.Parse(created.String("deadline"), CultureInfo.InvariantCulture);

        if (isVoteLate)
            await Task.WhenAll(waiters);
        var vote = await services[1].PostAsync(Ann, path + "/reject", new { reason = "no" });

        var decision = (await here.GetAsync(Requester, path + "/decision?wait=60")).Expect(200).Decision;
        var cause = decision.GetProperty("cause").GetString()!;
        if (vote.Status == 200)
            vote.Decision.GetRawText().ShouldBe(decision.GetRawText());
        else
            vote.Json.GetProperty("approval").GetProperty("decision").GetRawText().ShouldBe(decision.GetRawText());
        vote.Status.ShouldBe(cause == "votes" ? 200 : 409, vote.Text);
        foreach (var answer in await Task.WhenAll(waiters))
            answer.Expect(200).Decision.GetRawText().ShouldBe(decision.GetRawText());
        (decision.GetProperty("at").GetDateTimeOffset() >= deadline).ShouldBe(cause == "timeout");
        var audit = (await services[1].GetAsync(Requester, path + "/audit")).Expect(200).Json.GetProperty("items");
        audit.EnumerateArray().Count(item => item.GetProperty("type").GetString() == "decided").ShouldBe(1);
        return cause;
    }
}
