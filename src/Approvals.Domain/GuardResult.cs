namespace Approvals.Domain;

/// <summary>
/// The end of a decision: the command was carried out, now or before (<see cref="Done"/>), or it was refused. In a chain of checks, null means that
/// the next check follows.
/// </summary>
public sealed record GuardResult(Refusal? Refusal)
{
    public static GuardResult Done { get; } = new((Refusal?)null);

    public static GuardResult Refused(Refusal refusal) => new(refusal);

    public static GuardResult Refused(RefusalCode code, string detail, IReadOnlyDictionary<string, string[]>? errors = null) =>
        new(new Refusal(code, detail, errors));
}
