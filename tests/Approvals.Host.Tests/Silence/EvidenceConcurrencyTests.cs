using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Application.Silence;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Accounts;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Silence;

/// <summary>A deadline sends its queries together, and only a limited number of deadlines do so at once.</summary>
/// <remarks>The class has its own server, because a local group changes which queries a deadline sends.</remarks>
[Trait("Tier", "CI")]
public sealed class EvidenceConcurrencyTests(SharedLocalSite shared) : IClassFixture<SharedLocalSite>
{
    private const int Limit = SilenceEvidenceReader.MaxConcurrentDeadlines;

    private readonly SlowStore store = new();

    [Fact]
    public async Task Last_query_is_sent_before_an_earlier_one_is_answered()
    {
        var site = await shared.OnAsync("sqlite");
        var request = await AskAsync(site);

        var reading = ReaderOf(site).ReadAsync(request, default);

        store.GroupQueries.ShouldBe(1);
        store.Changes.SetResult(new Dictionary<Principal, DateTimeOffset>());
        (await reading).ReachedGroups.ShouldBe([Principal.Group("security")]);
    }

    [Fact]
    public async Task Deadlines_beyond_the_limit_wait_and_continue_after_a_failure()
    {
        var site = await shared.OnAsync("sqlite");
        var request = await AskAsync(site);
        var reader = ReaderOf(site);

        var readings = Enumerable.Range(0, Limit + 1).Select(_ => reader.ReadAsync(request, default)).ToList();

        store.GroupQueries.ShouldBe(Limit);
        store.Changes.SetException(new JournalUnavailableException("The database is unavailable."));
        foreach (var reading in readings)
            await Should.ThrowAsync<JournalUnavailableException>(reading);
        store.GroupQueries.ShouldBe(Limit + 1);
    }

    [Fact]
    public async Task Cancelled_deadline_leaves_the_queue_without_a_query()
    {
        var site = await shared.OnAsync("sqlite");
        var request = await AskAsync(site);
        var reader = ReaderOf(site);
        var earlier = Enumerable.Range(0, Limit).Select(_ => reader.ReadAsync(request, default)).ToList();
        using var timeout = new CancellationTokenSource();
        var queued = reader.ReadAsync(request, timeout.Token);

        await timeout.CancelAsync();

        await Should.ThrowAsync<OperationCanceledException>(queued);
        store.Changes.SetResult(new Dictionary<Principal, DateTimeOffset>());
        await Task.WhenAll(earlier);
        store.GroupQueries.ShouldBe(Limit);
    }

    private static async Task<Approval> AskAsync(LocalSite site)
    {
        var requester = Tokens.Create("rita@example.com", ["requester"], []);
        var body = new { title = "Deploy", approvers = new[] { "group:security" }, timeoutAction = "approve" };
        var created = await site.CallAsync(requester, HttpMethod.Post, "/api/approvals", body);
        created.Status.ShouldBe(201, created.Text);
        var id = created.Json.GetProperty("id").GetGuid();
        return (await site.Host.Services.GetRequiredService<IApprovalReader>().FindAsync(id, default))!;
    }

    private SilenceEvidenceReader ReaderOf(LocalSite site) =>
        ActivatorUtilities.CreateInstance<SilenceEvidenceReader>(site.Host.Services, store);

    private sealed class SlowStore : ISilenceStore
    {
        public TaskCompletionSource<IReadOnlyDictionary<Principal, DateTimeOffset>> Changes { get; } = new();

        public int GroupQueries { get; private set; }

        public Task<IReadOnlyDictionary<Principal, DateTimeOffset>> ReadChangesAsync(
            DateTimeOffset since, CancellationToken cancellationToken) => Changes.Task;

        public Task<IReadOnlyList<Principal>> FindReachedGroupsAsync(
            Approval approval, bool withPending, CancellationToken cancellationToken)
        {
            GroupQueries++;
            return Task.FromResult<IReadOnlyList<Principal>>([Principal.Group("security")]);
        }

        public Task<DateTimeOffset?> ReadAvailableSinceAsync(CancellationToken cancellationToken) => throw new NotSupportedException();

        public Task RecordGapAsync(DateTimeOffset end, CancellationToken cancellationToken) => throw new NotSupportedException();

        public Task<bool> IsLoggedAsync(Principal name, CancellationToken cancellationToken) => throw new NotSupportedException();
    }
}
