namespace Approvals.Domain.Principals;

/// <summary>A name of a person. At any time a name belongs to one person at most.</summary>
/// <param name="Name">Of the kind <c>user:</c>.</param>
/// <param name="Since">By the database's clock. For the first person who ever had the name it is <see cref="Always"/>.</param>
/// <param name="Until">When somebody else got the name, or the person left; null while it is theirs.</param>
public sealed record HeldName(Principal Name, DateTimeOffset Since, DateTimeOffset? Until = null)
{
    /// <summary>Before every approval, because what was asked of a name that nobody had yet was asked of the first who has it.</summary>
    public static readonly DateTimeOffset Always = DateTimeOffset.UnixEpoch;
}
