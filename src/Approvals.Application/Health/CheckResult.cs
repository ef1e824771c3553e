namespace Approvals.Application.Health;

/// <param name="Text">A lowercase phrase that says what the check found.</param>
public sealed record CheckResult(CheckStatus Status, string Text)
{
    /// <summary>False if an error or the time limit ended the check.</summary>
    public bool IsComplete { get; private init; } = true;

    /// <summary>Replaces the check's usual remedy.</summary>
    public string? Remedy { get; init; }

    public static CheckResult Ok(string text) => new(CheckStatus.Ok, text);

    public static CheckResult Warning(string text) => new(CheckStatus.Warning, text);

    public static CheckResult Failing(string text) => new(CheckStatus.Failing, text);

    public static CheckResult Incomplete(string cause) => Failing($"the check could not run: {cause}") with { IsComplete = false };
}
