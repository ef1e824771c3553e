using Approvals.Cluster.Tests.History;

namespace Approvals.Cluster.Tests.Load;

/// <summary>Several clients, and the clients that wait for decisions, on the same approvals.</summary>
internal sealed class LoadClients
{
    private readonly CancellationTokenSource stop = new();
    private readonly List<Task> clients;

    /// <param name="chooseEndpoint">Chooses the target of the next request; must be thread-safe.</param>
    /// <param name="approvals">The number of approvals on which the clients work at the same time.</param>
    /// <param name="areHasty">True to send some requests with a key twice at the same time.</param>
    /// <param name="company">The company of the users. Each group of clients on the same database needs its own company.</param>
    /// <param name="deadlineClients">The number of additional clients that only create approvals and leave them to time out.</param>
    /// <param name="policyClients">
    /// The number of additional clients that work under named policies, and also of clients that freeze one. The nodes must issue tokens.
    /// </param>
    /// <param name="hasEnvironment">True to add deployments to an environment.</param>
    public LoadClients(
        Recorder recorder, Func<Endpoint> chooseEndpoint, int clients, int seed, int approvals = 48, bool areHasty = false,
        string company = "example.com", int deadlineClients = 0, int policyClients = 0, bool hasEnvironment = false)
    {
        Waiters = new Waiters(recorder, chooseEndpoint);
        var users = new LoadUsers(recorder, company);
        var signedIn = Task.Run(() => users.SignInAsync(chooseEndpoint));
        var sharedApprovals = new SharedApprovals(approvals);
        this.clients = [.. Enumerable.Range(0, clients + deadlineClients).Select(number =>
        {
            var random = new Random(seed + number);
            var recording = new RecordingClient(recorder, chooseEndpoint, Random.Shared);
            var client = new Client(number, users, sharedApprovals, Waiters, recording, random, areHasty);
            return AfterAsync(signedIn, () => number < clients ? client.RunAsync(stop.Token) : client.CreateUnattendedAsync(stop.Token));
        })];
        foreach (var number in Enumerable.Range(clients + deadlineClients, policyClients))
        {
            var recording = new RecordingClient(recorder, chooseEndpoint, Random.Shared);
            var client = new PolicyClient(number, users, sharedApprovals, recording, new Random(seed + number));
            this.clients.Add(AfterAsync(signedIn, () => client.RunAsync(stop.Token)));
            var holds = new HoldClient(number, users, recording, new Random(seed + number), stop.Token);
            this.clients.Add(AfterAsync(signedIn, holds.RunAsync));
        }

        if (policyClients > 0)
            this.clients.Add(AfterAsync(signedIn, OrderClientOf(inEnvironment: false).RunAsync));
        if (hasEnvironment)
            this.clients.Add(AfterAsync(signedIn, OrderClientOf(inEnvironment: true).RunAsync));

        OrderClient OrderClientOf(bool inEnvironment) =>
            new(users, new RecordingClient(recorder, chooseEndpoint, Random.Shared), inEnvironment, stop.Token);
    }

    public Waiters Waiters { get; }

    /// <summary>Stops the clients, and waits until every waiter of a decided approval has received the outcome.</summary>
    /// <param name="waiterLimit">The maximum time until every waiter has the outcome; null for a generous limit.</param>
    public async Task StopAsync(TimeSpan? waiterLimit = null)
    {
        await stop.CancelAsync();
        await Task.WhenAll(clients);
        await Waiters.FinishAsync(waiterLimit ?? DeadlineBounds.Generous.Recovery);
    }

    private static Task AfterAsync(Task first, Func<Task> work) => Task.Run(async () =>
    {
        await first;
        await work();
    });
}
