using Approvals.Bench.Http;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>Creates a policy and decided requests under it.</summary>
internal static class PolicyHistory
{
    public const string Path = "/api/policies/refunds";

    private const int Connections = 64;

    /// <summary>Every tenth request is rejected. The amounts run from 0 to 999.</summary>
    public static async Task CreateAsync(BenchEnvironment environment, int count, CancellationToken cancellationToken)
    {
        using (var connection = new RawConnection(environment.Host.Address))
            await SendAsync(connection, RequestText.Put(Path, environment.Users.Operator, """{"requireMinApprovers":1,"notifyChannels":["in-app"]}"""), cancellationToken);
        await Task.WhenAll(Enumerable.Range(0, Connections).Select(async first =>
        {
            using var connection = new RawConnection(environment.Host.Address);
            for (var number = first; number < count; number += Connections)
            {
                var (requester, approver, _) = environment.Users.Pick(number);
                var body = $$$"""{"title":"Refund order {{{number}}}","policy":"refunds","context":{"order":{{{number}}},"amount":{{{number % 1000}}},"currency":"USD"}}""";
                await SendAsync(connection, RequestText.Post("/api/approvals", requester, body), cancellationToken);
                var id = connection.Id();
                await SendAsync(connection, number % 10 == 0 ? RequestText.Post($"/api/approvals/{id}/reject", approver, """{"reason":"Fraud"}""") : Users.Approve(id, approver), cancellationToken);
            }
        }));
        await OutboxBacklog.WaitUntilEmptyAsync(environment.Postgres, "approvals", cancellationToken);
    }

    private static async Task SendAsync(RawConnection connection, byte[] request, CancellationToken cancellationToken)
    {
        if (await connection.SendAsync(request, cancellationToken) is not (200 or 201) and var status)
            throw new InvalidOperationException($"A request for the initial data returned {status}.");
    }
}
