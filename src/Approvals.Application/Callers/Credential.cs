using System.Buffers.Binary;
using System.Collections.Frozen;
using Approvals.Application.Keys;
using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Application.Callers;

/// <summary>What a verified token, cookie or API key claims. <see cref="CallerResolver"/> decides which of the claims still apply.</summary>
public record Credential(Principal Self, FrozenSet<Principal> Groups, Roles Roles)
{
    /// <summary>When the claims were issued, which decides which of a person's credentials is the newest. Null if the credential has no date.</summary>
    public DateTimeOffset? AsOf { get; init; }

    /// <summary>Orders a credential that has no date.</summary>
    public DateTimeOffset FirstSeenAt { get; init; } = DateTimeOffset.UnixEpoch;

    /// <summary>The session of the cookie, or of the cookie that requested the token. The credential ends with that session.</summary>
    public Guid? SessionId { get; init; }

    /// <summary>When the holder received the credential. For a session this is its start, however often it was renewed. Null if unknown.</summary>
    public DateTimeOffset? IssuedAt => SessionId is { } session ? StartOf(session) : AsOf;

    public ShownGroups ShownGroups { get; init; }

    /// <summary>True if <see cref="Groups"/> is complete, so that a missing group means that the person has left it.</summary>
    public bool ShowsGroups => ShownGroups == ShownGroups.All;

    /// <summary>The issuer, subject and verified names. Null if the credential has only a name, which then identifies the person.</summary>
    public ShownPerson? Shown { get; init; }

    /// <summary>The digest of an API key that is stored in the database and can be revoked. Null for all other credentials.</summary>
    public string? KeyDigest { get; init; }

    /// <summary>The ID of an API key that is stored in the database. Null for all other credentials.</summary>
    public Guid? KeyId { get; init; }

    /// <summary>What the key says about the agent that uses it. Null for all other callers.</summary>
    public AgentProfile? Agent { get; init; }

    /// <summary>The job or pod that a workload token describes. Null for all other credentials.</summary>
    public Workload? Workload { get; init; }

    /// <summary>See <see cref="Caller.RunActor"/>.</summary>
    public Principal? RunActor { get; init; }

    /// <summary>See <see cref="Caller.RunUsers"/>.</summary>
    public RunUsers? RunUsers { get; init; }

    /// <summary>For a session of a local account, the <see cref="People.AccountAccess.PasswordId"/> at sign-in. The account then supplies the groups and roles.</summary>
    public Guid? PasswordId { get; init; }

    /// <summary>True for an embed token. It gets no roles from the settings, and its claims are not recorded as the person's newest.</summary>
    public virtual bool IsEmbedToken => false;

    /// <summary>True for a token of <c>approvals login</c>, which can outlive the roles that it shows.</summary>
    public virtual bool IsPersonalToken => false;

    /// <summary>The permissions that this credential shows, in the form in which they are recorded.</summary>
    internal KnownRights Rights => ShowsGroups
        ? new KnownRights(Groups, Roles, AsOf ?? FirstSeenAt, IsDated: AsOf is not null) { IssuedAt = IssuedAt ?? FirstSeenAt }
        : KnownRights.OnlyRoles(Roles, AsOf ?? FirstSeenAt, isDated: AsOf is not null);

    /// <summary>A session id is a version 7 UUID, whose first 48 bits are its creation time in milliseconds (RFC 9562, 5.7).</summary>
    private static DateTimeOffset StartOf(Guid session)
    {
        Span<byte> bytes = stackalloc byte[16];
        session.TryWriteBytes(bytes, bigEndian: true, out _);
        return DateTimeOffset.FromUnixTimeMilliseconds((long)(BinaryPrimitives.ReadUInt64BigEndian(bytes) >> 16));
    }
}
