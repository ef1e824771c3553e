using Approvals.Domain.Principals;

namespace Approvals.Domain.People;

/// <summary>What changes when a credential or the company's directory shows a person.</summary>
/// <param name="Person">Who it is.</param>
/// <param name="Taken">Names that end now for the people who had them.</param>
/// <param name="Begun">Names that the person gets.</param>
/// <param name="Reused">Of these, those that were somebody else's last, also if that one has left.</param>
public sealed record NameChanges(Guid Person, IReadOnlyList<Principal> Taken, IReadOnlyList<HeldName> Begun, IReadOnlyList<Principal> Reused)
{
    /// <summary>
    /// Decides who a shown person is, and which names they get. Somebody with another subject at the same issuer is another person, who takes a name over.
    /// Another issuer that shows the same name means the same person, because companies often have one for browsers and one for programs.
    /// </summary>
    /// <param name="known">The person of the shown subject; null if it was never shown.</param>
    /// <param name="records">The records of the shown names.</param>
    /// <param name="newId">The id of the person, if nobody is known.</param>
    /// <param name="now">The database's time.</param>
    public static NameChanges Of(ShownPerson shown, Guid? known, IReadOnlyList<NameRecord> records, Guid newId, DateTimeOffset now)
    {
        var newest = records.GroupBy(record => record.Held.Name).ToDictionary(holders => holders.Key, holders => holders.MaxBy(record => record.Held.Since)!);
        var person = known ?? FindByName(shown, newest) ?? newId;
        var (taken, begun, reused) = (new List<Principal>(), new List<HeldName>(), new List<Principal>());
        foreach (var name in shown.Names)
        {
            if (!newest.TryGetValue(name, out var holder))
            {
                begun.Add(new HeldName(name, HeldName.Always));
                continue;
            }

            if (holder.Person == person && holder.Held.Until is null || !(shown.AsOf > (holder.Held.Until ?? holder.Held.Since)))
                continue;
            if (holder.Held.Until is null)
                taken.Add(name);
            if (holder.Person != person)
                reused.Add(name);
            begun.Add(new HeldName(name, now));
        }

        return new NameChanges(person, taken, begun, reused);
    }

    /// <summary>
    /// A user of the directory is who has its user name; its addresses may be a colleague's by mistake. A credential is who has any of its names, or had one until
    /// they left, because otherwise whoever had never signed in would come back as somebody new. An active local account is matched by any name. A deactivated
    /// one is never matched, because only the provider decides who may sign in with SSO.
    /// </summary>
    private static Guid? FindByName(ShownPerson shown, Dictionary<Principal, NameRecord> newest)
    {
        var isCredential = shown.Issuer is not null;
        var holders = shown.Names.Select(name => newest.GetValueOrDefault(name)).OfType<NameRecord>()
            .Where(holder => !holder.IsSomebodyElse && (holder.IsLocal ? !holder.HasLeft : isCredential || holder.Held.Name == shown.Name)).ToList();
        return (holders.Find(holder => holder.Held.Until is null) ?? holders.Find(holder => isCredential && holder.HasLeft))?.Person;
    }
}
