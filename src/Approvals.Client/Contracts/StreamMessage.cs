namespace Approvals.Client.Contracts;

/// <summary>A message of the event stream: a new position, the change of an approval, or that messages were lost.</summary>
/// <param name="Position">Where to continue after a lost connection; null in messages that do not change it.</param>
/// <param name="Type">The type of the event; <see cref="Reset"/> when messages were lost, so that everything has to be read again.</param>
/// <param name="Id">The approval; null in messages about none.</param>
/// <param name="Version">The version of the approval; null in messages about none.</param>
/// <param name="Types">The types of all events for which the message stands; null when it is only <paramref name="Type"/>.</param>
internal sealed record StreamMessage(long? Position, string? Type = null, Guid? Id = null, int? Version = null, IReadOnlyList<string>? Types = null)
{
    public const string Reset = "reset";

    private const string Decided = "decided";
    private const string Commented = "commented";

    /// <summary>The position in a form in which the service can check it, if it sends one.</summary>
    public long? Cursor { get; init; }

    public bool IsDecision => Type == Decided || Types?.Contains(Decided, StringComparer.Ordinal) == true;

    public bool IsComment => Type == Commented || Types?.Contains(Commented, StringComparer.Ordinal) == true;

    /// <param name="reached">The position of this message, or of the last one that had any.</param>
    public ApprovalChange ToChange(long reached)
    {
        IEnumerable<string> others = Types?.Where(type => type != Type) ?? [];
        return new ApprovalChange(reached, Id, Version, Id is null ? [] : [.. Type is null ? others : others.Append(Type)], Type == Reset);
    }
}
