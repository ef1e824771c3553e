using System.Text.Json;
using Approvals.Common.Checkouts;
using Approvals.Common.Json;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Context;
using Approvals.Domain.Requests;
using Approvals.Facts.Artifacts;
using Approvals.Facts.Diffs;
using Approvals.Facts.Readers;
using Approvals.Facts.Secrets;

namespace Approvals.Facts.Notices;

/// <summary>Compares a request with an earlier version. Artifacts are compared as approvers see them, with their secrets masked.</summary>
public sealed class RequestChanges
{
    private const int LongestValue = 40;
    private const int MostListed = 3;

    private readonly List<ChangedText> artifacts = [];
    private readonly List<string> others = [];
    private readonly SuggestionCheck? suggestions;

    internal RequestChanges(Approval approval, Approval.Decided earlier, CancellationToken cancellationToken)
    {
        suggestions = SuggestionCheck.Of(approval, earlier, cancellationToken);
        if (approval.Request.Title != earlier.Request.Title)
            others.Add("the title");
        if (approval.Request.Description != earlier.Request.Description)
            others.Add("the description");
        if (approval.Request.ContextHash != earlier.Request.ContextHash)
            CompareContexts(approval, earlier, cancellationToken);
        CompareExecutions(approval.Request, earlier.Request);
        if (RunIdentity.DescribeChange(approval.Request, earlier.Request) is { } run)
            others.Add(run);
    }

    /// <summary>The changed lines, in one block for each artifact; null if no artifact has changed.</summary>
    public Artifact? Difference(CancellationToken cancellationToken)
    {
        var blocks = artifacts.SelectMany(text => DifferenceOf(text, cancellationToken).BlocksNamed($"Changes to the {text.Name}"));
        return artifacts.Count == 0 ? null : new Artifact(ArtifactKind.Change, [.. blocks]);
    }

    internal IEnumerable<string> Sentences()
    {
        foreach (var sentence in suggestions?.Sentences() ?? [])
            yield return sentence;
        var names = ReportedArtifacts().Select(text => text.Name).Distinct(StringComparer.Ordinal).ToList();
        if (names.Count > 0)
            yield return $"The {string.Join(" and the ", names)} changed.";
        var label = names.Count > 0 || suggestions is not null ? "Also changed" : "Changed since then";
        if (others.Count > 0)
            yield return $"{label}: {string.Join(", ", others)}.";
        else if (names.Count == 0 && suggestions?.AreOtherValuesEqual() == true)
            yield return "No other value changed.";
    }

    /// <summary>An artifact that contains a suggested value, such as a tool call, is reported value by value instead.</summary>
    private IEnumerable<ChangedText> ReportedArtifacts() => artifacts.Where(text => !text.Contains(suggestions?.Pointers ?? []));

    private void CompareExecutions(ApprovalRequest request, ApprovalRequest earlier)
    {
        if (ExecutionFacts.HaveOtherCommands(request, earlier))
            artifacts.Add(new ChangedText("", "commands", ExecutionFacts.CommandsOf(earlier), ExecutionFacts.CommandsOf(request)));
        if (ExecutionFacts.HaveOtherFiles(request, earlier))
            others.Add("the pinned files");
    }

    private void CompareContexts(Approval approval, Approval earlier, CancellationToken cancellationToken)
    {
        var masker = new SecretMasker(cancellationToken);
        var masked = masker.Mask(approval);
        var maskedEarlier = masker.Mask(earlier);
        var now = TextsOf(masked.Request, cancellationToken);
        var before = TextsOf(maskedEarlier.Request, cancellationToken);
        foreach (var pointer in now.Keys.Union(before.Keys, StringComparer.Ordinal))
        {
            var present = now.GetValueOrDefault(pointer);
            var former = before.GetValueOrDefault(pointer);
            if (present.Text != former.Text)
                artifacts.Add(new ChangedText(pointer, present.Name ?? former.Name, former.Text, present.Text));
        }

        if (suggestions?.AreOtherValuesEqual() == true)
            return;
        var reported = new PointerSet([.. ReportedArtifacts().Select(text => text.Pointer), .. suggestions?.Pointers ?? []]);
        var facts = ContextFacts.Of(masked, maskedEarlier);
        var values = facts.All.Take(facts.Changed).Where(fact => !reported.Covers(fact.Pointer)).ToList();
        others.AddRange(values.Take(MostListed).Select(ChangeOf));
        if (values.Count > MostListed)
            others.Add(Quantity.Of(values.Count - MostListed, "more value"));
        if (facts.Changed == 0)
            others.Add("the context");
        else if (suggestions is not null && values.Count == 0 && !ReportedArtifacts().Any())
            others.Add("other parts of the context");
    }

    /// <summary>The displayed text of each artifact and of the checkout, by JSON Pointer.</summary>
    private static Dictionary<string, (string Name, string? Text)> TextsOf(ApprovalRequest masked, CancellationToken cancellationToken)
    {
        var context = masked.Context.Parse();
        var texts = new Dictionary<string, (string Name, string? Text)>(StringComparer.Ordinal);
        var form = new FormLabels(masked.Form);
        foreach (var fact in RequestFacts.OfMasked(masked with { Highlights = null }, cancellationToken).Artifacts)
            texts[fact.Pointer] = (form.At(fact.Pointer)?.Label ?? NameOf(fact.Artifact, context), TextOf(fact.Artifact));
        if (CheckoutReport.Read(context.Member(CheckoutReport.Member)) is { } checkout)
            texts["/" + CheckoutReport.Member] = ("checkout", checkout.Describe(requester: null));
        return texts;
    }

    /// <summary>A command's fields say where it runs. They repeat context values, which are compared separately.</summary>
    private static string TextOf(Artifact artifact) =>
        ArtifactText.Of(artifact.Kind == ArtifactKind.Command ? artifact with { Fields = [] } : artifact);

    private static string NameOf(Artifact artifact, JsonElement context) => artifact.Kind switch
    {
        ArtifactKind.CommandFiles when CommandFilesReader.IsSql(context.Member(CommandFilesReader.Member)) => "SQL",
        ArtifactKind.Sql or ArtifactKind.Csv or ArtifactKind.Json or ArtifactKind.TerraformPlan or ArtifactKind.Manifest => artifact.Format,
        _ => artifact.Format.ToLowerInvariant(),
    };

    private static Artifact DifferenceOf(ChangedText text, CancellationToken cancellationToken)
    {
        var size = (text.Before?.Length ?? 0) + (text.Now?.Length ?? 0);
        return WorkBudget.Run(size, Compare, TooLarge, cancellationToken);

        Artifact Compare(WorkBudget budget)
        {
            var output = new SpanWriter(budget);
            TextDiff.Write(output, text.Before, text.Now, " ", foldsUnchanged: true, budget);
            return new Artifact(ArtifactKind.Change, [output.ToBlock()]);
        }

        static Artifact TooLarge() => Artifact.Verbatim(ArtifactKind.Text, "The two versions are too large to compare.");
    }

    /// <summary>Values that differ only after their shortened part must not look equal.</summary>
    private static string ChangeOf(Fact fact)
    {
        var name = NoticeText.Line(fact.Name, LongestValue);
        var before = ValueOf(fact.FieldBefore, fact.Before);
        var now = ValueOf(fact.Field, fact.Now);
        return before == now ? name : $"{name} from {before} to {now}";
    }

    private static string ValueOf(FieldFormat? field, JsonElement? value) =>
        value is { } present ? NoticeText.Line(FieldFormat.TextOf(field, present, isOneLine: true).Text, LongestValue) : "nothing";

    private sealed record ChangedText(string Pointer, string Name, string? Before, string? Now)
    {
        /// <summary>The commands of an execution have an empty pointer, because they are not in the context.</summary>
        public bool Contains(IEnumerable<string> pointers) => Pointer.Length > 0 && pointers.Any(new PointerSet([Pointer]).Covers);
    }
}
