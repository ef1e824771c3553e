using System.Text.Json.Serialization;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Requests;

/// <summary>A name of someone who started the run, with the known people whom it matched when the request was created.</summary>
/// <param name="People">One name of each person. The list is empty if the name matched nobody.</param>
public sealed record StarterMatch(Principal Name, IReadOnlyList<Principal> People)
{
    /// <summary>
    /// True if no known user has this name, or the name that a workload entry maps it to. It is then treated as a platform login, which
    /// also matches the local part of an email address.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsLogin { get; init; }
}
