using System.Text.Json;
using Approvals.Domain;
using Approvals.Domain.Context;
using Approvals.Web.Rendering;

namespace Approvals.Web.Review;

/// <summary>One page of all facts of a context.</summary>
public sealed record ContextModel
{
    public const int PageSize = 100;

    public required Approval Approval { get; init; }

    public required Part<Approval?> Before { get; init; }

    public required ContextFacts Facts { get; init; }

    /// <summary>The facts whose name or value contains the searched word; all facts when there is no such word.</summary>
    public required IReadOnlyList<Fact> Found { get; init; }

    public required string? Word { get; init; }

    /// <summary>The number of the page, from 1.</summary>
    public required int Number { get; init; }

    public required DateTimeOffset Now { get; init; }

    public string Address => $"/approvals/{Approval.Id}";

    public IEnumerable<Fact> Page => Found.Skip((Number - 1) * PageSize).Take(PageSize);

    public int Pages => Math.Max(1, (Found.Count + PageSize - 1) / PageSize);

    public static ContextModel Of(Approval approval, Part<Approval?> before, string? word, int number, DateTimeOffset now)
    {
        var facts = ContextFacts.Of(approval, before.Value);
        var found = word is null ? facts.All : [.. facts.All.Where(fact => Has(fact, word))];
        var model = new ContextModel
        {
            Approval = approval,
            Before = before,
            Facts = facts,
            Found = found,
            Word = word,
            Number = number,
            Now = now,
        };
        return model with { Number = Math.Clamp(number, 1, model.Pages) };
    }

    private static bool Has(Fact fact, string word) =>
        fact.Name.Contains(word, StringComparison.OrdinalIgnoreCase) || Has(fact.Now, word) || Has(fact.Before, word)
        || fact.Field?.Format(fact.Value)?.Contains(word, StringComparison.OrdinalIgnoreCase) == true;

    private static bool Has(JsonElement? value, string word) => value is { } there && FactText.Of(there).Text.Contains(word, StringComparison.OrdinalIgnoreCase);
}
