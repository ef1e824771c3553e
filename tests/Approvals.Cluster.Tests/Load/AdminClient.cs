using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.Load;

/// <summary>
/// Proposes API keys under two-person administration, has most of them approved, and then sends competing repeats to any nodes. Each
/// key has its own name and at most one approval, and a second application would create a second key with that name.
/// </summary>
internal sealed class AdminClient(int number, RecordingClient client)
{
    public const string NamePrefix = "proposed-";

    private const int ThinkMs = 100;

    public static Person Operator { get; } = Person.Of("olga", "operator");

    public static Person Approver { get; } = Person.Of("sam");

    public async Task<List<Proposal>> RunAsync(CancellationToken cancellationToken)
    {
        var proposals = new List<Proposal>();
        for (var round = 0; !cancellationToken.IsCancellationRequested; round++)
        {
            proposals.Add(await ProposeAsync($"{NamePrefix}{number}-{round}", approves: round % 4 != 3, cancellationToken));
            await client.PauseAsync(2 * ThinkMs, cancellationToken);
        }

        return proposals;
    }

    private async Task<Proposal> ProposeAsync(string name, bool approves, CancellationToken cancellationToken)
    {
        var create = new RecordedRequest(Verb.Create, Operator, HttpMethod.Post, "/api/keys") { Argument = name, Body = new { name } };
        var call = await client.RepeatUntilAnsweredAsync(create, cancellationToken);
        if (call.Approval is not { } id)
            return new Proposal(name, call, null, []);
        var approve = new RecordedRequest(Verb.Approve, Approver, HttpMethod.Post, $"/api/approvals/{id}/approve") { Approval = id };
        var vote = approves ? await client.RepeatUntilAnsweredAsync(approve, cancellationToken) : null;
        RecordedRequest[] repeats = [create, create, create with { Path = $"/api/approvals/{id}/apply", Body = null }];
        var results = await Task.WhenAll(repeats.Select(repeat => client.RepeatUntilAnsweredAsync(repeat, cancellationToken)));
        return new Proposal(name, call, vote, results);
    }
}
