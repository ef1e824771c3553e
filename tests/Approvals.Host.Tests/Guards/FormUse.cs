namespace Approvals.Host.Tests.Guards;

/// <summary>One use of a form: where it is, what is typed into it, and how to observe and undo its effect.</summary>
/// <param name="Page">The page that has the form. Its hidden fields and defaults are sent as a browser sends them.</param>
/// <param name="Action">The URL that the form is sent to.</param>
/// <param name="CountEffects">How many effects of this form hold now.</param>
internal sealed record FormUse(string Page, string Action, Func<Task<int>> CountEffects)
{
    public (string Name, string Value)[] Typed { get; init; } = [];

    /// <summary>What a user types into the form of the next page, if the first submission only shows a preview or a question.</summary>
    public (string Name, string Value)[]? Confirmation { get; init; }

    /// <summary>Undoes the effect, as another tab would. Null if nothing can undo it.</summary>
    public Func<Task>? Undo { get; init; }

    /// <summary>True if the form can be refused after the effect was undone, because it describes a state that has since changed.</summary>
    public bool MayBeOutdated { get; init; }

    /// <summary>True if the effect must be undone at the end, because it would disturb other forms, as a freeze does.</summary>
    public bool IsUndoneAtEnd { get; init; }
}
