using Approvals.Api.Membership;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Web.Components;

namespace Approvals.Web.Accounts;

/// <summary>A person's logins in one form field, separated by commas or line breaks.</summary>
internal static class LoginsField
{
    public const string Label = "GitHub or GitLab name";

    public static string Text(IEnumerable<Principal> logins) =>
        string.Join(", ", logins.Select(PersonField.Text).Order(StringComparer.Ordinal));

    /// <summary>Adds the logins that the text lacks.</summary>
    public static string With(string text, string? added) =>
        string.Join(", ", Names(text).Concat(Names(added)).DistinctBy(name => PersonPatch.ParseLogin(name)?.Text ?? name));

    /// <returns>Null if the text is valid.</returns>
    public static string? FindError(string? text)
    {
        var errors = new ValidationErrors();
        new PersonPatch { Logins = Names(text) }.Check(errors);
        return errors.Any ? errors.ToErrors().Values.First()[0] : null;
    }

    /// <summary>Applies only what the operator added and removed, so that an old page cannot undo another person's change.</summary>
    /// <param name="shown">The text that the page started with.</param>
    /// <param name="typed">Null if the form has no such field.</param>
    /// <returns>Null if the logins stay as they are.</returns>
    public static IReadOnlyList<Principal>? Apply(IReadOnlyList<Principal> current, string shown, string? typed)
    {
        if (typed is null)
            return null;
        var before = Parse(shown);
        var after = Parse(typed);
        var merged = current.Except(before.Except(after)).Union(after.Except(before)).ToList();
        return merged.ToHashSet().SetEquals(current) ? null : merged;
    }

    private static List<Principal> Parse(string text) => [.. Names(text).Select(PersonPatch.ParseLogin).OfType<Principal>()];

    private static string[] Names(string? text) =>
        (text ?? "").Split(['\n', ','], StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
}
