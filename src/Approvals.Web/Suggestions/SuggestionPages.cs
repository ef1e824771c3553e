using System.Globalization;
using Approvals.Web.Components;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Suggestions;

/// <summary>Renders the options and warnings of a <see cref="Picker"/> while the user types.</summary>
internal static class SuggestionPages
{
    private const int MaxOptions = 8;

    public static void MapSuggestions(this RouteGroupBuilder pages) => pages.MapGet("/suggestions", Show);

    private static async Task<IResult> Show(HttpContext context, NameSuggestions suggestions, NameCheck check)
    {
        var query = context.Request.Query;
        var kind = Enum.GetValues<PickerKind>().FirstOrDefault(known => DisplayText.Lower(known) == query["kind"]);
        int? caret = int.TryParse(query["caret"], NumberStyles.None, CultureInfo.InvariantCulture, out var position) ? position : null;
        var text = PickerText.Read(kind, query["text"].ToString(), caret);
        var options = await OptionsAsync(context, suggestions, text);
        var warnings = await check.WarningsAsync(context.Person(), text, context.RequestAborted);
        // A name that an option can still complete is not misspelled yet.
        var shown = warnings.Where(warning => options.Count == 0 || warning.Index != text.Current);
        return Page.Of<SuggestionList>(new SuggestionModel(text, options, [.. shown]));
    }

    private static async Task<IReadOnlyList<Suggestion>> OptionsAsync(HttpContext context, NameSuggestions suggestions, PickerText text)
    {
        if (text.Current is not { } current)
            return [];
        var typed = text.Names[current];
        var others = Enumerable.Range(0, text.Names.Count).Where(index => index != current).Select(text.PrincipalAt).ToHashSet();
        var found = await suggestions.FindAsync(context.Person(), text, typed, MaxOptions + others.Count, context.RequestAborted);
        var options = found.Where(option => !others.Contains(option.Name)).Take(MaxOptions).ToList();
        var isKnown = options.Exists(option => option.Name == text.PrincipalAt(current));
        var isComplete = isKnown && (options.Count == 1 || typed.Contains('@', StringComparison.Ordinal));
        return isComplete ? [] : options;
    }
}
