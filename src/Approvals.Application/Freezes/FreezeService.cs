using Approvals.Application.AdminLog;
using Approvals.Application.Holds;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Protection;
using Approvals.Application.Reading;
using Approvals.Application.Review;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Starting;
using Approvals.Facts.Notices;
using Approvals.Facts.Summary;

namespace Approvals.Application.Freezes;

/// <summary>Starts, lists and lifts freezes. Only a lift is a protected call, because nothing may delay a freeze.</summary>
public sealed class FreezeService(
    IFreezeStore store, FreezeCache cache, IReadyRequests ready, ICurrentPolicies policies, IProtectedCalls protectedCalls,
    DatabaseClock clock, IApprovalReader reader, RequestNoticeReader noticeReader)
{
    private const int MaxPreviewItems = 100;

    private static readonly Refusal NotAnOperator = new(RefusalCode.Forbidden, "Only operators can start or lift a freeze.");

    public static Refusal NotFound { get; } = new(RefusalCode.NotFound, "There is no current or planned freeze with this ID.");

    /// <summary>Reads the current and planned freezes from the database, earliest first.</summary>
    public async Task<IReadOnlyList<Freeze>> ListAsync(CancellationToken cancellationToken)
    {
        var freezes = await cache.ReadAsync(cancellationToken);
        return [.. freezes.All.Where(freeze => freeze.Until is null || freeze.Until > clock.RequireNow()).OrderBy(freeze => freeze.From)];
    }

    /// <summary>False for a freeze that is planned, has ended or was lifted.</summary>
    public bool IsActive(Freeze freeze) => cache.Current.ActiveAt(clock.RequireNow()).Any(active => active.Id == freeze.Id);

    public async Task<FreezeResult> StartAsync(FreezeSpec spec, Caller caller, IdempotencyKey? key, CancellationToken cancellationToken)
    {
        if (!caller.Is(Roles.Operator))
            return Refuse(NotAnOperator);

        var call = AdminCall.Of(caller);
        var errors = new ValidationErrors();
        var freeze = spec.Read(FreezeCreation.IdFor(key), call.Actor, clock.RequireNow(), errors);
        await FreezeCreation.CheckNamesAsync(freeze, policies, errors);
        if (freeze is null || errors.Any)
            return Refuse(Refusal.Invalid(errors.ToErrors()));

        var (stored, isNew) = await store.StartAsync(freeze, call, cancellationToken);
        if (!isNew && !IsRetry(freeze, stored))
            return Refuse(Refusal.KeyReused);

        await cache.ReadAsync(cancellationToken);
        return new FreezeResult(stored, null, isNew);
    }

    /// <summary>The effects of a freeze that its creator may not expect. The result is only for operators.</summary>
    public async Task<IReadOnlyList<string>> WarningsOfAsync(Freeze freeze, CancellationToken cancellationToken)
    {
        var known = await policies.CurrentAsync();
        return [.. await ScopeWarningsOfAsync(freeze, cancellationToken), .. FreezeWarnings.Of(freeze, cache.Current, known)];
    }

    /// <summary>Names the environments and services that match nothing, as after a typo.</summary>
    internal async Task<IReadOnlyList<string>> ScopeWarningsOfAsync(FreezeTerms terms, CancellationToken cancellationToken)
    {
        if (!terms.NamesEnvironmentsOrServices)
            return [];
        var covered = (await policies.CurrentAsync()).InForce.Where(policy => terms.CanCover(policy.Name, policy.Document.Environment));
        List<string> environments = [.. covered.Select(policy => policy.Document.Environment!).Distinct(StringComparer.Ordinal)];
        if (environments.Count == 0)
            return ["No policy in the scope of this freeze has a matching environment, so the freeze covers no new request."];

        var warnings = (terms.Environments ?? []).Except(environments, StringComparer.Ordinal)
            .Select(name => $"No policy in the scope of this freeze has the environment {name}.")
            .ToList();
        foreach (var service in terms.Services ?? [])
        {
            if (!await store.HasDeploymentAsync(service, environments, cancellationToken))
                warnings.Add($"No request has named the service {service} in {string.Join(" or ", environments)}. Check the spelling.");
        }

        return warnings;
    }

    /// <returns>Null if the freeze was lifted, or had already ended.</returns>
    public async Task<Refusal?> LiftAsync(Guid id, Caller caller, CancellationToken cancellationToken)
    {
        if (!caller.Is(Roles.Operator))
            return NotAnOperator;

        var exists = await protectedCalls.RunAsync(
            caller, new ProtectedCall.LiftFreeze(id), call => store.LiftAsync(id, call, cancellationToken), cancellationToken);
        await cache.ReadAsync(cancellationToken);
        return exists ? null : NotFound;
    }

    /// <summary>Lists everyone's requests, so the result is only for operators.</summary>
    /// <param name="hotfix">If not null, only the requests that can undo this one are listed and counted.</param>
    /// <returns>Null unless the freeze is current or planned.</returns>
    public async Task<LiftPreview?> PreviewLiftAsync(Guid id, Approval? hotfix, CancellationToken cancellationToken)
    {
        var freeze = (await ListAsync(cancellationToken)).FirstOrDefault(listed => listed.Id == id);
        if (freeze is null)
            return null;

        var lifted = await ready.ReleasedByAsync(id, item => hotfix is null || CanUndo(item, hotfix), MaxPreviewItems, cancellationToken);
        // Only a read by ID has the comments.
        var items = await Task.WhenAll(lifted.Items.Select(async item => await reader.FindAsync(item.Id, cancellationToken) ?? item));
        var notices = new Dictionary<Guid, IReadOnlyList<RequestNotice>>();
        foreach (var item in items)
            notices[item.Id] = [.. NoticesOfLift(item, lifted.Hotfixes), .. await noticeReader.ReadForLiftAsync(item, cancellationToken)];
        var note = IsActive(freeze) ? LiftedRequests.Boundary : "The freeze has not begun.";
        return new LiftPreview(freeze, items, lifted.Total, notices, note)
        {
            Remaining = cache.Current.Overlapping(freeze, clock.RequireNow()),
        };
    }

    /// <summary>The held requests that can start after this one if it is exempted. The result is only for operators.</summary>
    public async Task<IReadOnlyList<Approval>> OvertakenByAsync(Approval hotfix, CancellationToken cancellationToken)
    {
        var overtaken = new List<Approval>();
        foreach (var freeze in hotfix.Freezes?.Covering(hotfix, clock.RequireNow()) ?? [])
        {
            var lifted = await ready.ReleasedByAsync(freeze.Id, item => CanUndo(item, hotfix), MaxPreviewItems, cancellationToken);
            overtaken.AddRange(lifted.Items);
        }

        return overtaken;
    }

    /// <summary>True if the held request can start after the hotfix, although it is older.</summary>
    private static bool CanUndo(Approval held, Approval hotfix) => Overtakes(hotfix, held) && !AreOrdered(hotfix, held);

    private static bool Overtakes(Approval hotfix, Approval held) =>
        hotfix.CreatedAt > held.CreatedAt && MayHaveSameTarget(hotfix.Request, held.Request);

    /// <summary>Only a deployment says exactly what it changes. For other requests, the policy or concurrency value is a hint.</summary>
    private static bool MayHaveSameTarget(ApprovalRequest one, ApprovalRequest other)
    {
        if (one.Deployment is not null && other.Deployment is not null)
            return one.Target == other.Target;
        if (one.Concurrency is not null && one.Concurrency == other.Concurrency)
            return true;
        return one.Deployment is null && other.Deployment is null && one.Policy?.Name == other.Policy?.Name;
    }

    /// <summary>The hotfix's start will stop the older request.</summary>
    private static bool AreOrdered(Approval hotfix, Approval held) =>
        GroupKey.Of(hotfix.Request) is { } key && key == GroupKey.Of(held.Request);

    private static IEnumerable<RequestNotice> NoticesOfLift(Approval item, IReadOnlyList<Approval> hotfixes)
    {
        if (hotfixes.Any(hotfix => Overtakes(hotfix, item)))
            yield return new RequestNotice("A newer request has bypassed this freeze. Releasing this older one may undo it");
    }

    private static FreezeResult Refuse(Refusal refusal) => new(null, refusal, Changed: false);

    private static bool IsRetry(Freeze sent, Freeze stored) =>
        sent.HasSameReasonAndScope(stored)
        && sent.Until == stored.Until
        && (sent.From == stored.From || (sent.IsActiveAt(sent.CreatedAt) && stored.IsActiveAt(sent.CreatedAt)));
}
