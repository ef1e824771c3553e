using Approvals.Application.PersonalData;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Access;

/// <summary>Lists, personal data and rollbacks for requests that a workload created.</summary>
public abstract class WorkloadContract : JournalContract
{
    private static readonly Caller Key = new(Principal.Service("deploy"), [], Roles.Requester);
    private static readonly Caller First = Key with { Run = "first" };
    private static readonly Caller Second = Key with { Run = "second" };
    private static readonly PendingFilter AllPending = new() { Limit = 10, Sort = PendingSort.Deadline };
    private static readonly HistoryFilter AllDecided = new() { Limit = 10 };

    private IApprovalReader Reader => Services.GetRequiredService<IApprovalReader>();

    [Fact]
    public async Task Lists_of_a_run_have_only_its_requests_and_lists_of_the_key_have_all()
    {
        var otherService = First with { Self = Principal.Service("other") };
        var pending = new Dictionary<Caller, Guid>();
        var decided = new Dictionary<Caller, Guid>();
        foreach (var caller in new[] { Key, First, Second, otherService })
        {
            pending[caller] = (await CreateAsync(caller)).Id;
            var cancelled = await CreateAsync(caller);
            await AppendAllAsync([CommandSteps.Next(cancelled, await NowAsync(), new ApprovalCommand.Cancel(caller, null))]);
            decided[caller] = cancelled.Id;
        }

        foreach (var reader in pending.Keys)
        {
            Caller[] visible = reader == Key ? [Key, First, Second] : [reader];
            foreach (var filter in PendingFilters(reader))
                IdsOf(await Reader.PendingAsync(reader, filter, default)).ShouldBe(visible.Select(by => pending[by]), ignoreOrder: true);
            foreach (var filter in HistoryFilters(reader))
                IdsOf(await Reader.HistoryAsync(reader, filter, default)).ShouldBe(visible.Select(by => decided[by]), ignoreOrder: true);
        }

        (await Reader.PendingAsync(Second, AllPending with { Only = [pending[First]] }, default)).Items.ShouldBeEmpty();
        (await Reader.HistoryAsync(Second, AllDecided with { Only = [decided[First]] }, default)).Items.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("will", """{"actor":"Will"}""", true)]
    [InlineData("will", """{"user_login":"will","note":"\u0000"}""", true)]
    [InlineData("will@example.com", """{"user_email":"Will@example.com"}""", true)]
    [InlineData("will", """{"actor":"willow","ref":"will"}""", false)]
    [InlineData("will", """{"actor":{"login":7}}""", false)]
    public async Task Person_is_found_in_the_claims_that_name_a_user(string name, string claims, bool isFound)
    {
        var approval = await CreateAsync(First, claims);
        await CreateAsync(Key, change: request => request with { Context = new("""{"workload":{"claims":{"actor":"will"}}}""") });

        var page = await Services.GetRequiredService<IPersonalDataStore>().FindAsync(Principal.User(name), Guid.Empty, default);

        page.Approvals.ShouldBe(isFound ? [new PersonOccurrence(approval.Id, true)] : []);
    }

    private static IEnumerable<Guid> IdsOf(ApprovalList list) => list.Items.Select(approval => approval.Id);

    private static IEnumerable<PendingFilter> PendingFilters(Caller reader) =>
    [
        .. Enum.GetValues<PendingSort>().Select(sort => AllPending with { Sort = sort }),
        AllPending with { Words = ["deploy"], Tag = "team:payments" },
        AllPending with { Requester = reader.Self, IsOwn = true },
    ];

    private static IEnumerable<HistoryFilter> HistoryFilters(Caller reader) =>
    [
        AllDecided,
        AllDecided with { Words = ["deploy"], Sort = HistorySort.Oldest },
        AllDecided with { Requester = reader.Self, IsOwn = true },
    ];

    private async Task<Approval> CreateAsync(Caller caller, string claims = "{}", Func<ApprovalRequest, ApprovalRequest>? change = null)
    {
        var workload = caller.Run is null ? null : new Workload("https://ci.example.com", new RawJson(claims), caller.Run);
        var request = Some.Request() with { Requester = caller.Self, Workload = workload };
        var create = new ApprovalCommand.Create(caller, change?.Invoke(request) ?? request, MinimumPolicy.None);
        return await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), create));
    }
}
