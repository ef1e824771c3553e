using System.ComponentModel.DataAnnotations;
using Approvals.Application.Accounts;
using Approvals.Application.Keys;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Authentication.Tokens;

namespace Approvals.Api.Keys;

/// <summary>The request for a new API key.</summary>
/// <param name="Name">The key acts as <c>service:NAME</c>. Several keys may have the same name, so that a new key can replace an old one.</param>
/// <param name="Roles">Any of requester, approver, auditor and operator.</param>
/// <param name="Groups">The names of the groups to which the service belongs.</param>
/// <param name="ExpiresAt">Null: the key never expires.</param>
public sealed record KeyBody([property: Required] string? Name, IReadOnlyList<string?>? Roles, IReadOnlyList<string?>? Groups, DateTimeOffset? ExpiresAt)
{
    public const int MaxGroups = LocalAccount.MaxGroups;

    private const int MostPerHour = 100_000;

    /// <summary>For the key of an agent: whose it is, where it runs, and its limits.</summary>
    public AgentProfile? Agent { get; init; }

    /// <summary>Call this only after <see cref="Check(ValidationErrors, DateTimeOffset)"/> has found no errors.</summary>
    public ApiKeySpec ToSpec() => new(
        Principal.Service(Name!).Name,
        [.. (Roles ?? []).Select(role => role!).Distinct(StringComparer.Ordinal)],
        [.. (Groups ?? []).Select(group => Principal.Group(NameOf(group!)).Name).Distinct(StringComparer.Ordinal)],
        ExpiresAt,
        Agent is null ? null : Agent with { Owner = Principal.Parse(Agent.Owner!).Text });

    public void Check(ValidationErrors errors, DateTimeOffset now)
    {
        const string Wanted = "Must be a valid service name that does not contain @.";
        var isName = Principal.TryParse("service:" + Name, out _) && !Name!.Contains('@', StringComparison.Ordinal);
        errors.Add("name", Name is null ? Wanted : Principal.DescribeError("service:" + Name, Wanted), when: !isName);
        CheckPermissions(errors, Roles, Groups);
        errors.Add("expiresAt", "Must be in the future.", when: ExpiresAt <= now);
        if (Agent is not null)
            Check(Agent, errors);
    }

    /// <summary>Refuses a name of the server unless a key already had it. Revoked keys count, so a leaked key can be replaced.</summary>
    public async Task CheckNewNameAsync(ValidationErrors errors, IApiKeyStore store, CancellationToken cancellationToken)
    {
        if (!Principal.TryParse("service:" + Name, out var service) || !ServerNames.Contains(service))
            return;
        var earlier = await store.OfServiceAsync(service.Name, cancellationToken);
        errors.Add("name", "The server uses this name for its own actions. Choose another name.", when: earlier.Count == 0);
    }

    internal static void CheckPermissions(ValidationErrors errors, IReadOnlyList<string?>? roles, IReadOnlyList<string?>? groups)
    {
        errors.Add("roles", "Must contain only: requester, approver, auditor, operator.", when: roles?.Any(role => role is null || RoleNames.Find(role) is null) == true);
        errors.Add("groups", "Must be a list of valid group names.", when: groups?.Any(group => group is null || !Principal.TryParse("group:" + NameOf(group), out _)) == true);
        errors.Add("groups", $"Must have at most {MaxGroups} groups.", when: groups?.Count > MaxGroups);
    }

    private static void Check(AgentProfile agent, ValidationErrors errors)
    {
        const string Wanted = "Must be the user who is responsible for the agent (user:NAME).";
        errors.Add("agent.owner", agent.Owner is null ? Wanted : Principal.DescribeError(agent.Owner, Wanted), when: !Principal.TryParse(agent.Owner, out var owner) || !owner.IsUser);
        TextRules.OneLine(errors, "agent.run", agent.Run, TextRules.MaxId);
        TextRules.OneLine(errors, "agent.host", agent.Host, TextRules.MaxId);
        errors.Add("agent.questionsPerHour", $"Must be between 0 and {MostPerHour}.", when: agent.QuestionsPerHour is < 0 or > MostPerHour);
        errors.Add("agent.callsPerHour", $"Must be between 0 and {MostPerHour}.", when: agent.CallsPerHour is < 0 or > MostPerHour);
    }

    /// <summary>Accepts <c>NAME</c> and <c>group:NAME</c>, like the configuration.</summary>
    internal static string NameOf(string group) => group.StartsWith("group:", StringComparison.OrdinalIgnoreCase) ? group["group:".Length..] : group;
}
