using System.Globalization;
using Approvals.Domain.Principals;
using Approvals.Web.Components;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Suggestions;

/// <summary>Renders the options, chips and warnings of a <see cref="Picker"/> while the user types.</summary>
internal static class SuggestionPages
{
    private const int MaxOptions = 8;

    /// <summary>Each name can cost a query. Further chips show the name as typed.</summary>
    private const int MaxChips = 200;

    public static void MapSuggestions(this RouteGroupBuilder pages) => pages.MapGet("/suggestions", Show);

    private static async Task<IResult> Show(HttpContext context, NameSuggestions suggestions, NameCheck check)
    {
        var query = context.Request.Query;
        var kind = Enum.GetValues<PickerKind>().FirstOrDefault(known => DisplayText.Lower(known) == query["kind"]);
        int? caret = int.TryParse(query["caret"], NumberStyles.None, CultureInfo.InvariantCulture, out var position) ? position : null;
        var text = PickerText.Read(kind, query["text"].ToString(), caret) with { CreatesGroups = query.ContainsKey("createsGroups") };
        var options = await OptionsAsync(context, suggestions, check, text);
        var warnings = await check.WarningsAsync(context.Person(), text, context.RequestAborted);
        // A name that an option can still complete is not misspelled yet.
        var shown = warnings.Where(warning => options.Count == 0 || warning.Index != text.Current);
        var chips = caret is null ? await ChipsAsync(context, suggestions, check, text) : [];
        return Page.Of<SuggestionList>(new SuggestionModel(text, options, [.. shown]) { Chips = chips });
    }

    private static async Task<IReadOnlyList<Suggestion?>> ChipsAsync(
        HttpContext context, NameSuggestions suggestions, NameCheck check, PickerText text)
    {
        if (text.Kind == PickerKind.Principals)
        {
            var lines = PrincipalLines.Text(text.Names.Take(MaxChips));
            text = PickerText.Read(text.Kind, await check.QualifyGroupsAsync(context.Person(), lines, context.RequestAborted));
        }

        var names = Enumerable.Range(0, text.Names.Count).Take(MaxChips).Select(text.PrincipalAt).ToList();
        var fullNames = await suggestions.FullNamesAsync(context.Person(), [.. names.OfType<Principal>()], context.RequestAborted);
        return [.. names.Select(name => name is null ? null : new Suggestion(name) { DisplayName = fullNames?.GetValueOrDefault(name) })];
    }

    /// <summary>Enter takes the first option, so an exact match comes first. A name that needs no completion has no options.</summary>
    private static async Task<IReadOnlyList<Suggestion>> OptionsAsync(
        HttpContext context, NameSuggestions suggestions, NameCheck check, PickerText text)
    {
        if (text.Current is not { } current)
            return [];
        var typed = text.Names[current];
        var others = Enumerable.Range(0, text.Names.Count).Where(index => index != current).Select(text.PrincipalAt).ToHashSet();
        var found = await suggestions.FindAsync(context.Person(), text, typed, MaxOptions + others.Count, context.RequestAborted);
        var options = found.Where(option => !others.Contains(option.Name)).ToList();
        if (options.Count == 0 || text.PrincipalAt(current) is not { } name)
            return [.. options.Take(MaxOptions)];

        var exact = found.FirstOrDefault(option => option.Name == name);
        // The search is limited, and most callers cannot search the directory, so it can miss a known name.
        if (exact is null && text.Takes(name.Kind) && await check.IsKnownAsync(context.Person(), name, context.RequestAborted))
            exact = new Suggestion(name);
        if (exact is not null)
            options = [exact, .. options.Where(option => option != exact)];
        if (name.Name.Contains('@', StringComparison.Ordinal) && (exact is not null || !options.Exists(option => Completes(option, name))))
            return [];
        if (exact is not null && options.Count == 1)
            return [];
        return [.. options.OrderByDescending(option => IsNamed(option, name)).Take(MaxOptions)];
    }

    /// <summary>An address that merely contains the typed one belongs to someone else. A search can also start with the domain.</summary>
    private static bool Completes(Suggestion option, Principal address) =>
        address.Name.StartsWith('@') || option.Name.Name.StartsWith(address.Name, StringComparison.Ordinal);

    /// <summary>True for a group that was typed without its kind, and for a person's whole full name.</summary>
    private static bool IsNamed(Suggestion option, Principal typed) =>
        option.Name.Name == typed.Name || typed.Name.Equals(option.DisplayName, StringComparison.OrdinalIgnoreCase);
}
