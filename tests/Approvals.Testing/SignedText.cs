namespace Approvals.Testing;

/// <summary>Generates text whose signs look like Markdown but are part of the content.</summary>
public static class SignedText
{
    /// <summary>In a pattern, <c>N</c> is replaced by a number, and <c>W</c> by a word.</summary>
    private static readonly string[] Patterns =
    [
        "N*N", "N*N*N", "N**N", "(N+N)*(N-N)", "N * N", "N~N", "~N", "N~~N", "N^N", "N^N^N", "N%*N", "N*-N", "N****N", "****N",
        "W*W*W", "W_W_W", "W__W__W", "W==W", "W++", "++W", "==W==", "^W^", "~W~", "W(*)", "W(*W,**W)", "\"*\"", "W:*", "W->*W", "W||W",
        "__W__", "__W__.py", "_W_.py", "W.__W__()", "*.W", "*.W.*", "*.*", "W/*/W/*.cs", "**/W/**", "W/**/*.W", "~/W", "*_W_*",
        "*-W", "W-*",
        @"C:\W\*.W", @"C:\W\_W\.W", @"\\W\W$", @"D:\W\", @"W\*.W", @"W\.W", @"^\d+\.\d+$", @"\;", @"W\|W", @"W \| W",
        "&amp;", "&lt;W&gt;", "&#N;", "<W>", "List<W>", "<W::W>", "<@N>", "@W", ":W:", "W[N](W)", "W[x]", "tel:N",
        "\"W\"", "'W'", "--W", "W...", "(c)", ">=N", "#N",
        "N*N円", "N~N分", "単価*N", "資料/*/報告", "報告_最終_版", "N*N개", "цена*объём*ставка", "größe*höhe",
    ];

    private static readonly string[] Words = ["a", "x", "init", "prod", "smile", "Main", "log2"];

    private static readonly string[] Separators = [" ", " and ", ", ", " と "];

    /// <summary>One line with up to six such terms.</summary>
    public static string Line(Random random) =>
        "Use " + string.Concat(Enumerable.Range(0, random.Next(1, 7)).Select(_ => Term(random) + Pick(random, Separators))) + "today";

    private static string Term(Random random) => string.Concat(Pick(random, Patterns).Select(character => character switch
    {
        'N' => random.Next(1, 500).ToString(System.Globalization.CultureInfo.InvariantCulture),
        'W' => Pick(random, Words),
        _ => character.ToString(),
    }));

    private static string Pick(Random random, string[] choices) => choices[random.Next(choices.Length)];
}
