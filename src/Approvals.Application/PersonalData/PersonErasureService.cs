using System.Text.Json.Nodes;
using Approvals.Application.Accounts;
using Approvals.Application.AdminLog;
using Approvals.Application.Agents;
using Approvals.Application.Callers;
using Approvals.Application.Commands;
using Approvals.Application.Keys;
using Approvals.Application.People;
using Approvals.Application.Protection;
using Approvals.Application.Scim;
using Approvals.Domain.Audit;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;

namespace Approvals.Application.PersonalData;

/// <summary>Erases a person in one step: it ends their access, erases or pseudonymizes their requests, and removes their profile.</summary>
public sealed class PersonErasureService(
    IPersonalDataStore store, PersonSearch search, ErasurePreview preview, RequestEraser requests, LegalHold hold, IHeldErasures held,
    PersonDirectory people, IDirectoryUserStore directory, ILocalAccountStore accounts, SignOuts signOuts, IApiKeyStore keys,
    KeyLineage lineage, LeaverKeys leaverKeys, IProtectedCalls calls)
{
    /// <summary>Erases one portion. A repeat continues where an earlier call ended or failed.</summary>
    /// <param name="after">The <see cref="PersonErasure.Next"/> of the portion before; null for the first one.</param>
    /// <exception cref="SelfErasureException">The person is behind the call.</exception>
    /// <exception cref="Journal.JournalException">The database is unavailable or overloaded.</exception>
    public async Task<PersonErasure> EraseAsync(Principal person, Caller caller, string reason, Guid? after, CancellationToken token)
    {
        var names = await search.NamesOfAsync(person, token);
        if (await lineage.IsBehindAsync(caller, names, token))
            throw new SelfErasureException();
        var change = new AdminChange(AdminChain.ErasureType, person.Text, null, new JsonObject { ["reason"] = reason })
        {
            Person = await HolderOfAsync(person, names, token),
        };
        var summary = calls.IsEnabled && after is null ? await preview.SummarizeAsync(person, token) : null;
        var call = new ProtectedCall.ErasePerson(person, reason)
        {
            Requests = summary is { IsComplete: true } ? summary.Approvals + summary.Held + summary.Pending : null,
            DescribeEffects = async () => (summary ?? await preview.SummarizeAsync(person, token)).Describe(),
        };
        var approvalId = await calls.AuthorizeAsync(caller, call, change, token);
        await EndAccessAsync(names, AdminCall.Of(caller), token);
        await leaverKeys.RevokeAsync(names, caller, token);

        var eraser = new AdminPayloadEraser(names, Pseudonyms.For(change.Person?.Id ?? Guid.NewGuid()));
        var tally = new ErasureTally(hold);
        var isLogged = false;
        var next = await search.EachAsync(names, after, PersonSearch.Portion, VisitAsync, token);

        // The remaining steps go by name, and another person may have taken the name during this portion.
        if (await HolderOfAsync(person, names, token) is { } holder && holder.Id != change.Person?.Id)
            approvalId = await calls.AuthorizeAsync(caller, call, change with { Person = holder }, token);
        // Every portion is logged, because the caller does not have to ask for the last one.
        var activeKeys = next is null ? await KeysOfAsync(names) : [];
        await LogAsync(ErasureLogEntry.Of(tally.ToErasure(next, []), activeKeys).ToJson(), CancellationToken.None);
        return tally.ToErasure(next, next is null ? await RemoveProfileAsync(person, names, activeKeys, token) : []);

        async Task<bool> VisitAsync(PersonMatch match)
        {
            // The request that permits this erasure must stay readable while the erasure can be repeated.
            if (match.Approval.Id == approvalId)
                return true;
            var step = tally.Add(match);
            // Each request is changed in its own transaction, so the entry comes first. An interruption then leaves nothing unlogged.
            if (!isLogged && step is not (ErasureStep.Wait or ErasureStep.Keep))
            {
                await LogAsync(new JsonObject { ["complete"] = false }, token);
                isLogged = true;
            }

            await RunAsync(step, match, caller, reason, token);
            return !tally.IsFull;
        }

        Task LogAsync(JsonObject details, CancellationToken cancellationToken) =>
            store.RemoveFromAdminLogAsync(eraser, AdminCall.Of(caller), change with { Details = details }, approvalId, cancellationToken);
    }

    private async Task EndAccessAsync(IReadOnlyList<Principal> names, AdminCall call, CancellationToken cancellationToken)
    {
        foreach (var name in names)
        {
            if (await accounts.FindAsync(name, cancellationToken) is { Status: not AccountStatus.Deactivated })
                await accounts.DeactivateAsync(name, call, cancellationToken);
            await signOuts.SignOutAsync(name, key: null, call, cancellationToken);
        }
    }

    private Task RunAsync(ErasureStep step, PersonMatch match, Caller caller, string reason, CancellationToken cancellationToken)
    {
        var (id, names) = (match.Approval.Id, match.Names);
        return step switch
        {
            ErasureStep.Erase => requests.EraseAsync(id, names, caller, reason, cancellationToken),
            ErasureStep.Pseudonymize => requests.PseudonymizeAsync(id, names, caller, cancellationToken),
            ErasureStep.RemoveNotifications => requests.RemoveNotificationsAsync(id, names, cancellationToken),
            ErasureStep.Hold => Task.WhenAll(names.Select(name => held.AddAsync(new HeldErasure(id, name, reason), cancellationToken))),
            _ => Task.CompletedTask,
        };
    }

    /// <summary>Cannot be cancelled, because the portion must be logged afterward.</summary>
    private async Task<List<ApiKey>> KeysOfAsync(IReadOnlyList<Principal> names)
    {
        var created = new List<ApiKey>();
        foreach (var name in names)
            created.AddRange(await keys.CreatedByAsync(name, CancellationToken.None));
        return created;
    }

    /// <returns>The policies that name the person, and the person's API keys that keep working.</returns>
    private async Task<List<RemainingData>> RemoveProfileAsync(
        Principal person, IReadOnlyList<Principal> names, List<ApiKey> activeKeys, CancellationToken cancellationToken)
    {
        var remaining = await preview.PoliciesOfAsync(names, cancellationToken);
        remaining.AddRange(activeKeys.Select(RemainingData.Key));
        foreach (var name in names)
        {
            await store.RemoveProfileAsync(name, cancellationToken);
            // If the directory changes the user meanwhile, the next erasure finds them again.
            if (await directory.FindAsync(name, cancellationToken) is { } user)
                await directory.DeleteAsync(user, cancellationToken);
        }

        // Last, because without the link one person could vote under two names.
        await people.EraseAsync(person, cancellationToken);
        return remaining;
    }

    /// <summary>Reads the database, because another node may have just given the name to a new person.</summary>
    private async Task<BoundPerson?> HolderOfAsync(Principal name, IReadOnlyList<Principal> names, CancellationToken cancellationToken) =>
        (await people.ReadAsync(new PersonQuery(name), cancellationToken)).Person is { } holder ? new BoundPerson(holder.Id, names) : null;
}
