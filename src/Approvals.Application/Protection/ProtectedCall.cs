using System.Text.Json.Serialization;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;

namespace Approvals.Application.Protection;

/// <summary>
/// A call that needs approval under two-person administration. Its request stores it, so that it can be sent again. The stored names of
/// types and properties must stay readable.
/// </summary>
[JsonDerivedType(typeof(ChangePolicies), "policies")]
[JsonDerivedType(typeof(CreateKey), "create-key")]
[JsonDerivedType(typeof(Invite), "invite")]
[JsonDerivedType(typeof(EditAccount), "edit-account")]
[JsonDerivedType(typeof(SetLogins), "set-logins")]
[JsonDerivedType(typeof(CreateGroup), "create-group")]
[JsonDerivedType(typeof(DeleteGroup), "delete-group")]
[JsonDerivedType(typeof(ErasePerson), "erase-person")]
[JsonDerivedType(typeof(Override), "override")]
[JsonDerivedType(typeof(Replace), "replace")]
[JsonDerivedType(typeof(EraseRequest), "erase-request")]
[JsonDerivedType(typeof(LiftFreeze), "lift-freeze")]
[JsonDerivedType(typeof(RemoveFreezeSchedule), "remove-freeze-schedule")]
[JsonDerivedType(typeof(Exempt), "exempt")]
public abstract record ProtectedCall
{
    private ProtectedCall()
    {
    }

    /// <summary>Returns Markdown about effects that the values do not show. It runs only when the call's request is created.</summary>
    [JsonIgnore]
    public Func<Task<string?>>? DescribeEffects { get; init; }

    /// <summary>A key or a link is shown once, so its proposer must be present when it is created.</summary>
    public bool RevealsSecret() => this is CreateKey or Invite { IsEmailed: false };

    public sealed record ChangePolicies(IReadOnlyList<PolicyEdit> Edits) : ProtectedCall;

    public sealed record CreateKey(string Name, IReadOnlyList<string> Roles, IReadOnlyList<string> Groups) : ProtectedCall
    {
        /// <summary>Ignored if <see cref="LifetimeDays"/> is set, which counts from the time when the key is created.</summary>
        public DateTimeOffset? ExpiresAt { get; init; }

        public int? LifetimeDays { get; init; }

        public AgentProfile? Agent { get; init; }

        /// <summary>The policy that binds the key's service from then on.</summary>
        public string? Policy { get; init; }
    }

    /// <summary>Invites a user, or resets an account. Null keeps a value of an existing account.</summary>
    public sealed record Invite(Principal Name, Roles? Roles, IReadOnlyList<Principal>? Groups, string? DisplayName, bool IsEmailed)
        : ProtectedCall
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Principal? Manager { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public IReadOnlyList<Principal>? Logins { get; init; }
    }

    /// <summary>Changes only what it names, so that several edits of one account can wait for approval at the same time.</summary>
    public sealed record EditAccount(Principal Name) : ProtectedCall
    {
        /// <summary>Null keeps the full name, and an empty string removes it.</summary>
        public string? DisplayName { get; init; }

        /// <summary>Null keeps the roles.</summary>
        public Roles? Roles { get; init; }

        /// <summary>Null keeps the manager.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Principal? Manager { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool RemovesManager { get; init; }

        public IReadOnlyList<Principal> Joins { get; init; } = [];

        public IReadOnlyList<Principal> Leaves { get; init; } = [];

        /// <summary>Replaces the logins under the same approval as the other changes. Null keeps them.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public IReadOnlyList<Principal>? Logins { get; init; }

        /// <summary>A local group that is stored with the change, so that it exists even without members.</summary>
        public Principal? KeptGroup { get; init; }
    }

    /// <summary>Replaces the logins of a local, SSO or SCIM user.</summary>
    public sealed record SetLogins(Principal Name, IReadOnlyList<Principal> Logins) : ProtectedCall;

    public sealed record CreateGroup(Principal Group) : ProtectedCall;

    public sealed record DeleteGroup(Principal Group) : ProtectedCall;

    public sealed record ErasePerson(Principal Name, string Reason) : ProtectedCall
    {
        /// <summary>The most requests that it can erase, including pending ones. Null if they were not counted.</summary>
        public int? Requests { get; init; }
    }

    public sealed record Override(Guid Target, Outcome Outcome, string Reason, RawJson? Inputs) : ProtectedCall;

    public sealed record Replace(Guid Target, Principal From, Principal To, string? Reason) : ProtectedCall;

    public sealed record EraseRequest(Guid Target, string Reason) : ProtectedCall;

    public sealed record LiftFreeze(Guid Id) : ProtectedCall;

    public sealed record RemoveFreezeSchedule(Guid Id) : ProtectedCall;

    public sealed record Exempt(Guid Target, string Reason) : ProtectedCall;
}
