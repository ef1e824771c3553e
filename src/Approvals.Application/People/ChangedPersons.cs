using Approvals.Domain.People;

namespace Approvals.Application.People;

/// <summary>People whose names have changed.</summary>
/// <param name="Position">Where the next query continues.</param>
public sealed record ChangedPersons(IReadOnlyList<Person> People, DateTimeOffset Position);
