using Approvals.Application.Audit;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Audit;

/// <summary>The running service signs a root of its journal, writes it to the directory, and shows it to auditors.</summary>
[Trait("Tier", "CI")]
public sealed class AuditRootTests : IDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-roots-").FullName;

    public void Dispose() => Directory.Delete(directory, recursive: true);

    [Fact]
    public async Task Root_of_a_day_is_signed_once_written_to_the_directory_and_shown_to_auditors()
    {
        var (roots, database) = (Path.Combine(directory, "roots"), Path.Combine(directory, "approvals.db"));
        await using var service = new Service("sqlite", database, ("Audit:RootsDirectory", roots));
        _ = service.Client;
        await Eventually.Async(() => Directory.Exists(roots) && Directory.GetFiles(roots, "root-000001-*.jsonl").Length == 1, because: "no root was written");

        // On a later day two nodes sign at the same time.
        var store = new StoreOfTwoSigners(service.Services.GetRequiredService<IAuditRootStore>());
        var later = new ManualTime();
        await Task.WhenAll(Enumerable.Range(0, 2).Select(_ => ActivatorUtilities.CreateInstance<AuditRootKeeper>(service.Services, store, later).SignAsync(default)));
        (await store.AllAsync(default)).Select(root => root.Number).ShouldBe([1, 2]);

        var auditor = User.Of("audra", ["auditor"]);
        (await service.GetAsync(auditor, "/audit/evidence")).Expect(200).Text.ShouldContain("<dt>Signatures</dt><dd>Valid</dd>");
        (await service.GetAsync(auditor, "/history")).Text.ShouldContain("href=\"/audit\"");
        (await service.GetAsync(User.Approver("ann"), "/audit")).Expect(403);
        (await service.GetAsync(User.Approver("ann"), "/")).Text.ShouldNotContain("href=\"/audit\"");

        // While the service runs, the command reads the same database.
        var output = new StringWriter { NewLine = "\n" };
        var settings = Settings.Read(("Database:ConnectionString", database));
        (await OperatorCommands.RunAsync(["audit", "verify", "--roots", roots], () => settings, output, TextWriter.Null)).ShouldBe(0);
        output.ToString().ShouldEndWith(" 0 faults\n");
    }

    /// <summary>Adds a root only when both signers have made theirs.</summary>
    private sealed class StoreOfTwoSigners(IAuditRootStore store) : IAuditRootStore
    {
        private readonly TaskCompletionSource both = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private int signers;

        public async Task AddAsync(SignedRoot root, CancellationToken cancellationToken)
        {
            if (Interlocked.Increment(ref signers) == 2)
                both.SetResult();
            await both.Task.WaitAsync(TimeSpan.FromSeconds(60), cancellationToken);
            await store.AddAsync(root, cancellationToken);
        }

        public Task<IReadOnlyList<SignedRoot>> AllAsync(CancellationToken cancellationToken) => store.AllAsync(cancellationToken);

        public Task<SignedRoot?> NewestAsync(CancellationToken cancellationToken) => store.NewestAsync(cancellationToken);

        public Task<long> SettledPositionAsync(CancellationToken cancellationToken) => store.SettledPositionAsync(cancellationToken);

        public Task<IReadOnlyDictionary<long, (int Approvals, string Root)>> ComputeAsync(
            IReadOnlyCollection<long> positions, Action<long> progress, CancellationToken cancellationToken) => store.ComputeAsync(positions, progress, cancellationToken);

        public Task ReadRowsAsync(long after, long upTo, Action<KnownRow> take, CancellationToken cancellationToken) => store.ReadRowsAsync(after, upTo, take, cancellationToken);
    }
}
