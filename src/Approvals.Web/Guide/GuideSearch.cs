using System.Collections.Frozen;

namespace Approvals.Web.Guide;

/// <summary>
/// Ranks the guide's sections for a few keywords or a whole question. No word is required: a section ranks higher the more of the words it contains, the rarer they
/// are, and when they appear in its heading or its page's title.
/// </summary>
public sealed class GuideSearch : IDisposable
{
    /// <summary>Longer queries are truncated, because searching needs no sign-in. In characters.</summary>
    public const int MaxQuery = 100;

    private const int MaxWords = 7;
    private const int MaxHits = 15;
    private const int MaxHitsPerPage = 3;

    /// <summary>Scoring a section's text is the slowest step, and a query of common words matches most of the guide.</summary>
    private const int MaxCandidates = 100;

    /// <summary>A shorter word is the prefix of too many others.</summary>
    private const int MinPrefixLength = 3;

    private const double TitleWeight = 1.2;
    private const double HeadingWeight = 1.5;
    private const double PhraseWeight = 2;

    /// <summary>A task page with an example is a better first answer than the exact rules, to which it links.</summary>
    private const double ReferenceWeight = 0.7;

    /// <summary>Each further hit on a page is multiplied by this again, so that one page rarely takes all of the first results.</summary>
    private const double RepeatWeight = 0.7;

    /// <summary>A section also gets this share of the scores of its page's other hits, because a page that returns to a topic is more likely to be about it.</summary>
    private const double PageWeight = 0.2;

    /// <summary>Sections below this share of the best score are not shown.</summary>
    private const double MinShareOfBest = 0.15;

    private static readonly FrozenSet<string> StopWords = FrozenSet.ToFrozenSet(
        ("a about after also am an and any are as at be been before but by can can't cannot certain could did do does doesn't "
            + "don't each for from get had has have how i i'm if in into is isn't it its just me my need of on only or our should so some "
            + "than that the their them then there these they this to up us want was way we were what what's when where which who why "
            + "will with won't would you your").Split(' '),
        StringComparer.OrdinalIgnoreCase);

    /// <summary>Everyday words, and the terms that the manual uses for them.</summary>
    private static readonly FrozenDictionary<string, string> Synonyms = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase)
    {
        ["admin"] = "operator",
        ["block"] = "prevent",
        ["deny"] = "reject",
        ["holiday"] = "vacation",
        ["login"] = "sign-in",
        ["many"] = "bulk",
        ["multiple"] = "bulk",
        ["stop"] = "prevent",
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    private readonly (GuidePage Page, GuideSection Section)[] sections;
    private readonly GuideIndex index;
    private readonly Lock searching = new();

    public GuideSearch(IEnumerable<GuidePage> pages)
    {
        sections = [.. pages.SelectMany(page => page.Sections.Select(section => (page, section)))];
        index = new GuideIndex(sections);
    }

    public GuideResults Find(string query)
    {
        var text = string.Concat(query.Take(MaxQuery).Select(character => char.IsControl(character) ? ' ' : character));
        var typed = text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        lock (searching)
            return new GuideResults(string.Join(' ', typed), Rank(KeywordsOf(typed), text, isPhrase: typed.Length > 1));
    }

    public void Dispose() => index.Dispose();

    private static List<string> KeywordsOf(string[] typed) =>
    [
        .. typed.Select(word => word.Replace('’', '\'').TrimEnd('?', '!', '.', ',', ';', ':'))
            .Where(word => word.Length > 1 && !StopWords.Contains(word)).Distinct(StringComparer.OrdinalIgnoreCase).Take(MaxWords),
    ];

    /// <summary>Pages for contributors and the changelog mention every topic, so they follow the pages that have the answers.</summary>
    private static int TierOf(GuidePage page) => page.Name switch
    {
        "changelog" => 2,
        "architecture" or "testing" or "contributing" or "first-change" or "manual" => 1,
        var name when name.StartsWith("adr-", StringComparison.Ordinal) => 1,
        _ => 0,
    };

    /// <param name="hits">The hits on one page, with the best first.</param>
    private static IEnumerable<(int Id, double Score)> ScoreWithinPage(List<(int Id, double Score)> hits)
    {
        var total = hits.Sum(hit => hit.Score);
        return hits.Select((hit, place) => (hit.Id, (hit.Score + (PageWeight * (total - hit.Score))) * Math.Pow(RepeatWeight, place)));
    }

    /// <summary>The sections that rank highest before their text is scored, and any that tie with the last of them.</summary>
    private static IEnumerable<int> Candidates(double[] rarities, double[] bonuses)
    {
        var estimates = rarities.Zip(bonuses, (rarity, bonus) => (rarity + bonus) * rarity).ToArray();
        var cutoff = estimates.OrderDescending().ElementAtOrDefault(MaxCandidates - 1);
        return Enumerable.Range(0, estimates.Length).Where(id => estimates[id] > 0 && estimates[id] >= cutoff);
    }

    private List<GuideHit> Rank(List<string> keywords, string phrase, bool isPhrase)
    {
        var terms = new List<string>();
        var (bonuses, rarities) = (new double[sections.Length], new double[sections.Length]);
        foreach (var word in keywords)
        {
            var term = Synonyms.TryGetValue(word, out var synonym)
                ? $"({GuideIndex.TermOf(word)} OR {GuideIndex.TermOf(synonym)})"
                : GuideIndex.TermOf(word);
            var found = index.Find(term);
            if (found.Count == 0 && word.Length >= MinPrefixLength)
            {
                term = GuideIndex.TermOf(word, isPrefix: true);
                found = index.Find(term);
            }

            if (found.Count == 0)
                continue;
            terms.Add(term);
            var rarity = Math.Log(1 + ((double)sections.Length / found.Count));
            found.ForEach(id => rarities[id] += rarity);
            index.Find(term, "title").ForEach(id => bonuses[id] += rarity * TitleWeight);
            index.Find(term, "heading").ForEach(id => bonuses[id] += rarity * HeadingWeight);
        }

        if (terms.Count == 0)
            return [];
        // A heading that contains the whole query, such as the name of a CLI command, is what the reader is looking for.
        HashSet<int> named = isPhrase ? [.. index.Find(GuideIndex.TermOf(phrase), "heading")] : [];
        // The second factor favors a section that covers the whole question over one that repeats a single word.
        var ranked = index.ScoreBodies(Candidates(rarities, bonuses), terms)
            .Select(section => (section.Id, Score: (section.Score + bonuses[section.Id]) * rarities[section.Id] * WeightOf(section.Id)))
            .OrderByDescending(section => section.Score).ToList();
        var best = ranked.TakeWhile(section => section.Score >= ranked[0].Score * MinShareOfBest)
            .GroupBy(section => sections[section.Id].Page.Name, StringComparer.Ordinal)
            .SelectMany(page => ScoreWithinPage([.. page.Take(MaxHitsPerPage)]))
            .OrderBy(section => TierOf(sections[section.Id].Page)).ThenByDescending(section => section.Score)
            .Take(MaxHits).Select(section => section.Id).ToList();
        var excerpts = index.ExcerptsOf(best, terms);
        return [.. best.Select(id => new GuideHit(sections[id].Page, sections[id].Section, excerpts[id]))];

        double WeightOf(int id)
        {
            var weight = sections[id].Page.IsReference ? ReferenceWeight : 1;
            return named.Contains(id) ? weight * PhraseWeight : weight;
        }
    }
}
