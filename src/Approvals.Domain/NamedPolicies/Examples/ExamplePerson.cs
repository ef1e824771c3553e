using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Approvals.Domain.Conditions;
using Approvals.Domain.Principals;

namespace Approvals.Domain.NamedPolicies.Examples;

/// <summary>The initiator or a voter in an example. The prefixes <c>user:</c> and <c>group:</c> are optional.</summary>
public sealed record ExamplePerson([property: Required] string? Name)
{
    /// <summary>Null if the person is in no group.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<string?>? Groups { get; init; }

    /// <returns>Null if the name is invalid.</returns>
    internal Principal? ToUser() => FactOperands.PrincipalOf(Name, PrincipalKind.User);

    /// <returns>The groups whose names are valid.</returns>
    internal List<Principal> ToGroups() =>
        [.. (Groups ?? []).Select(name => FactOperands.PrincipalOf(name, PrincipalKind.Group)).OfType<Principal>()];
}
