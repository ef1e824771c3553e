using System.Collections.Frozen;

namespace Approvals.Web.Guide;

/// <summary>Reduces a question to the words that its answer is likely to contain.</summary>
internal static class GuideKeywords
{
    private const int MaxWords = 7;

    /// <summary>The keyword of a question that starts with "how long". Its answer names a period, and rarely has the word "long".</summary>
    private const string HowLong = "how long";

    private static readonly FrozenSet<string> StopWords = FrozenSet.ToFrozenSet(
        ("a about after also am an and any are as at be been before but by can can't cannot certain could did do does doesn't "
            + "don't each for from get had has have how i i'm if in into is isn't it its just me my need of on only or our should so some "
            + "than that the their them then there these they this to up us want was way we were what what's when where which who why "
            + "will with won't would you your").Split(' '),
        StringComparer.OrdinalIgnoreCase);

    /// <summary>The words that only complete the question "how long".</summary>
    private static readonly FrozenSet<string> PeriodWords = FrozenSet.Create(StringComparer.OrdinalIgnoreCase, "long", "last", "take");

    /// <summary>Everyday words, and the terms that the manual uses for them.</summary>
    private static readonly FrozenDictionary<string, string[]> Synonyms = new Dictionary<string, string[]>(StringComparer.OrdinalIgnoreCase)
    {
        [HowLong] = ["minutes", "hours", "days", "expires", "period", "timeout"],
        ["admin"] = ["operator"],
        ["block"] = ["prevent"],
        ["deny"] = ["reject"],
        ["excel"] = ["CSV"],
        ["holiday"] = ["vacation"],
        ["login"] = ["sign-in"],
        ["many"] = ["bulk"],
        ["multiple"] = ["bulk"],
        ["recurring"] = ["weekly", "schedule"],
        ["stop"] = ["prevent"],
    }.ToFrozenDictionary(StringComparer.OrdinalIgnoreCase);

    public static List<string> Of(IEnumerable<string> typed)
    {
        var words = typed.Select(WithoutPunctuation).ToList();
        if (string.Join(' ', words.Take(2)).Equals(HowLong, StringComparison.OrdinalIgnoreCase))
            words = [HowLong, .. words.Where(word => !PeriodWords.Contains(word))];
        var keywords = words.Where(word => word.Length > 1 && !StopWords.Contains(word));
        return [.. keywords.Distinct(StringComparer.OrdinalIgnoreCase).Take(MaxWords)];
    }

    public static string[] SynonymsOf(string word) => Synonyms.GetValueOrDefault(word, []);

    /// <summary>True for a word that is spelled correctly even if the guide does not contain it.</summary>
    public static bool IsKnown(string word) => StopWords.Contains(word) || Synonyms.ContainsKey(word);

    public static string WithoutPunctuation(string word) => word.Replace('’', '\'').TrimEnd('?', '!', '.', ',', ';', ':');
}
