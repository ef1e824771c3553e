namespace Approvals.Web.Guide;

/// <summary>
/// Ranks the guide's sections for a few keywords or a whole question. No word is required: a section ranks higher the more of the words it contains, the rarer they
/// are, and when they appear in its heading or its page's title.
/// </summary>
public sealed class GuideSearch : IDisposable
{
    /// <summary>Longer queries are truncated, because searching needs no sign-in. In characters.</summary>
    public const int MaxQuery = 100;

    private const int MaxHits = 15;
    private const int MaxHitsPerPage = 3;

    /// <summary>Scoring a section's text is the slowest step, and a query of common words matches most of the guide.</summary>
    private const int MaxCandidates = 100;

    /// <summary>A shorter word is the prefix of too many others.</summary>
    private const int MinPrefixLength = 3;

    /// <summary>A shorter word is one typing error away from too many others.</summary>
    private const int MinCorrectedLength = 6;

    private const double TitleWeight = 1.2;
    private const double HeadingWeight = 1.5;
    private const double PhraseWeight = 2;
    private const double WrittenWeight = 0.5;

    /// <summary>A task page with an example is a better first answer than the exact rules, to which it links.</summary>
    private const double ReferenceWeight = 0.7;

    /// <summary>Each further hit on a page is multiplied by this again, so that one page rarely takes all of the first results.</summary>
    private const double RepeatWeight = 0.7;

    /// <summary>A section also gets this share of the scores of its page's other hits, because a page that returns to a topic is more likely to be about it.</summary>
    private const double PageWeight = 0.2;

    /// <summary>Sections below this share of the best score are not shown.</summary>
    private const double MinShareOfBest = 0.15;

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
        {
            var words = Array.ConvertAll(typed, Correct);
            var phrase = string.Join(' ', words);
            return new GuideResults(phrase, Rank(GuideKeywords.Of(words), phrase, isPhrase: words.Length > 1));
        }
    }

    public void Dispose() => index.Dispose();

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

    /// <summary>Replaces a word that the guide does not have in any form, if it looks like a typing error.</summary>
    private string Correct(string typed)
    {
        var word = GuideKeywords.WithoutPunctuation(typed);
        if (word.Length < MinCorrectedLength || !word.All(char.IsAsciiLetter) || GuideKeywords.IsKnown(word))
            return typed;
        if (index.Find(GuideIndex.TermOf(word, isPrefix: true)).Count > 0)
            return typed;
        return index.FindCorrection(word) ?? typed;
    }

    /// <summary>The query for a keyword or its synonyms. A word that the guide does not have is read as the start of a word.</summary>
    private string TermOf(string word)
    {
        var term = $"({string.Join(" OR ", GuideKeywords.SynonymsOf(word).Prepend(word).Select(one => GuideIndex.TermOf(one)))})";
        return word.Length >= MinPrefixLength && index.Find(term).Count == 0 ? GuideIndex.TermOf(word, isPrefix: true) : term;
    }

    private double RarityOf(List<int> found) => Math.Log(1 + ((double)sections.Length / found.Count));

    private List<GuideHit> Rank(List<string> keywords, string phrase, bool isPhrase)
    {
        var terms = new List<string>();
        var bonuses = new double[sections.Length];
        var rarities = new double[sections.Length];
        foreach (var word in keywords)
        {
            var term = TermOf(word);
            var found = index.Find(term);
            if (found.Count == 0)
                continue;
            terms.Add(term);
            var rarity = RarityOf(found);
            Add(rarity, found, column => index.Find(term, column));
            // If the word as it is written is rarer than its stem, the sections that have it get the difference.
            var written = index.FindWritten(word);
            if (written.Count > 0 && written.Count < found.Count)
                Add((RarityOf(written) - rarity) * WrittenWeight, written, column => index.FindWritten(word, column));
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

        void Add(double rarity, List<int> found, Func<string, List<int>> findIn)
        {
            found.ForEach(id => rarities[id] += rarity);
            findIn("title").ForEach(id => bonuses[id] += rarity * TitleWeight);
            findIn("heading").ForEach(id => bonuses[id] += rarity * HeadingWeight);
        }

        double WeightOf(int id)
        {
            var weight = sections[id].Page.IsReference ? ReferenceWeight : 1;
            return named.Contains(id) ? weight * PhraseWeight : weight;
        }
    }
}
