using Approvals.Application.People;
using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Testing;

/// <summary>Keeps people in memory, as the databases keep them in their tables.</summary>
public sealed class MemoryPersonStore(Func<DateTimeOffset> now) : IPersonStore
{
    private readonly Dictionary<Guid, Person> people = [];
    private readonly Dictionary<(string Issuer, string Subject), Guid> subjects = [];
    private TaskCompletionSource? hold;

    public int Writes { get; private set; }

    public int Reads { get; private set; }

    /// <summary>The next call takes effect at once, but its answer arrives only when the result is completed.</summary>
    public TaskCompletionSource HoldNextAnswer() => hold = new();

    public Task<IReadOnlyList<Person>> RecordAsync(ShownPerson shown, Guid? known, CancellationToken cancellationToken)
    {
        Writes++;
        var issuer = shown.Issuer ?? "";
        known ??= subjects.Where(entry => entry.Key.Subject == shown.Subject && (entry.Key.Issuer == issuer || entry.Key.Issuer.Length == 0 || issuer.Length == 0))
            .OrderByDescending(entry => entry.Key.Issuer == issuer).Select(entry => (Guid?)entry.Value).FirstOrDefault();
        NameRecord[] records = [.. from person in people.Values
                                   from held in person.Names
                                   where shown.Names.Contains(held.Name)
                                   let isSomebodyElse = subjects.Any(entry => entry.Value == person.Id && entry.Key.Issuer == issuer && entry.Key.Subject != shown.Subject)
                                   select new NameRecord(person.Id, held, isSomebodyElse, HasLeft: !person.IsActive)];
        var changes = NameChanges.Of(shown, known, records, Guid.NewGuid(), now());
        var found = people.GetValueOrDefault(changes.Person) ?? new Person(changes.Person, []);
        people[found.Id] = found;
        if (shown.Subject is { } subject && (found.IsActive || known is not null))
            subjects.TryAdd((issuer, subject), found.Id);
        var others = records.Where(record => record.Person != changes.Person && changes.Reused.Contains(record.Held.Name)).Select(record => record.Person).Distinct().ToList();
        if (found.IsActive)
        {
            foreach (var other in others)
            {
                people[other] = people[other] with
                {
                    Names = [.. people[other].Names.Select(held => held.Until is null && changes.Taken.Contains(held.Name) ? held with { Until = now() } : held)],
                };
            }

            people[found.Id] = found with { Names = [.. found.Names, .. changes.Begun] };
        }

        return AnswerAsync<IReadOnlyList<Person>>([.. others.Prepend(found.Id).Select(id => WithNamesakes(people[id]))]);
    }

    public Task<Person?> FindAsync(Guid id, CancellationToken cancellationToken) => Read(people.GetValueOrDefault(id));

    public Task<Person?> FindAsync(string issuer, string subject, CancellationToken cancellationToken) =>
        Read(subjects.TryGetValue((issuer, subject), out var id) ? people[id] : null);

    public Task<Person?> FindAsync(Principal name, CancellationToken cancellationToken) => Read(
        people.Values.Where(person => person.Names.Any(held => held.Name == name)).MaxBy(person => person.Names.Where(held => held.Name == name).Max(held => held.Since)));

    public Task<Person?> SetActiveAsync(Guid id, bool isActive, CancellationToken cancellationToken)
    {
        people[id] = people[id] with { IsActive = isActive, Names = [.. people[id].Names.Select(held => held with { Until = isActive ? null : held.Until ?? now() })] };
        return Read(people[id]);
    }

    public Task<long?> ReturnAsync(Guid id, Guid userId, long version, CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task<(Person Person, long Version)?> LeaveAsync(Guid id, Guid userId, long version, CancellationToken cancellationToken) => throw new NotSupportedException();

    public Task<Person?> EraseAsync(Guid id, CancellationToken cancellationToken) => throw new NotSupportedException();

    /// <summary>Returns everybody, as if all changes were recent.</summary>
    public Task<ChangedPersons> ChangedAsync(DateTimeOffset? since, CancellationToken cancellationToken) =>
        AnswerAsync(new ChangedPersons([.. people.Values.Select(WithNamesakes)], now()));

    private async Task<T> AnswerAsync<T>(T answer)
    {
        await (Interlocked.Exchange(ref hold, null)?.Task ?? Task.CompletedTask);
        return answer;
    }

    private Task<Person?> Read(Person? found)
    {
        Reads++;
        return AnswerAsync(found is null ? null : WithNamesakes(found));
    }

    private Person WithNamesakes(Person person)
    {
        Namesake[] namesakes = [.. from own in person.Names
                                   from other in people.Values
                                   from held in other.Names
                                   where other.Id != person.Id && held.Name == own.Name
                                   select new Namesake(other.Id, own.Name, (held.Since < own.Since ? held.Until : own.Until) ?? now())];
        return namesakes.Length == 0 ? person : person with { Namesakes = namesakes };
    }
}
