using System.Text.RegularExpressions;
using Approvals.Channels.Formatting;
using Approvals.Domain.Notifications;

namespace Approvals.Channels.Templates;

/// <summary>Tests an operator's templates with all kinds of sample messages before they are used.</summary>
internal static partial class TemplateCheck
{
    private const string ExampleName = $"email/{MessageTemplates.Requested}.html.hbs";

    /// <returns>One line for each error; empty when there is none.</returns>
    public static IReadOnlyList<string> Validate(IReadOnlyDictionary<string, string> own, IReadOnlyList<TemplateSet> sets)
    {
        var faults = new List<string>();
        foreach (var (file, source) in own)
        {
            var matching = sets.Where(set => set.Knows(file)).ToList();
            if (matching.Count == 0)
                faults.Add($"{file} is not a valid template name. Use a name such as {ExampleName}.");
            else if (Raw().IsMatch(source))
                faults.Add($"{file} uses triple braces. Values are always escaped, so use double braces instead.");
        }

        if (faults.Count > 0)
            return faults;
        foreach (var set in sets.Where(set => own.Keys.Any(set.Knows)))
            faults.AddRange(MessageTemplates.All.Where(set.Has).SelectMany(template => ErrorsOf(set, template)));
        return faults;
    }

    /// <returns>What is wrong with the source of a single template, without rendering it; null when nothing is.</returns>
    public static string? ValidateSource(string source) => Raw().IsMatch(source) ? "Triple braces are not allowed. Values are always escaped, so use double braces instead." : null;

    private static IEnumerable<string> ErrorsOf(TemplateSet set, string template)
    {
        foreach (var sample in Samples.Of(template))
        {
            if (Try(() => set.Render(template, sample)) is not { } fault)
                continue;
            yield return $"{set.Part.FileOf(template)}: {fault}";
            yield break;
        }
    }

    private static string? Try(Func<string> render)
    {
        try
        {
            return string.IsNullOrWhiteSpace(render()) ? "the template produces no output." : null;
        }
        catch (Exception fault)
        {
            return SafeText.Line(fault.GetBaseException().Message);
        }
    }

    [GeneratedRegex(@"\{\{~?\s*(\{|&)", RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Raw();
}
