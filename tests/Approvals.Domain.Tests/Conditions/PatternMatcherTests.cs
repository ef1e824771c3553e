using System.Text.RegularExpressions;
using Approvals.Domain.Conditions;
using Approvals.Testing;

namespace Approvals.Domain.Tests.Conditions;

/// <summary>Compares the matcher with the engine of .NET, which defines what a pattern means.</summary>
public sealed partial class PatternMatcherTests
{
    private static readonly string[] Tokens =
    [
        "a", "b", "A", "k", "é", "1", " ", "\n", "#", "-", ",", "]", "{", "}", ".", "|", "|", "(", "(", ")", ")", ")", "(?:", "(?<n>",
        "(?'m'", "(?i)", "(?-i)", "(?m)", "(?s)", "(?x)", "(?n)", "(?i-s:", "(?x:", "(?#c)", "*", "+", "?", "*?", "{2}", "{0}", "{1,}",
        "{0,2}", "{,2}", "^", "$", @"\A", @"\z", @"\Z", @"\b", @"\B", @"\w", @"\W", @"\s", @"\d", @"\n", @"\.", @"\\", @"\ ", @"\x61",
        @"\u0062", @"\cJ", @"\040", @"\141", @"\<", @"\p{Lu}", @"\P{L}", "[ab]", "[^a]", "[]a]", @"[\]b]", "[a-z-[b]]", "[ #]", @"[\b]",
        "[[:a:]]", "[",
    ];

    [Fact]
    [Trait("Tier", "CI")]
    public void Random_patterns_match_the_same_texts_as_in_dotnet() => Rounds.Run(Rounds.Seed(), seed =>
    {
        var random = new Random(seed);
        var results = new HashSet<bool>();
        for (var round = 0; round < Rounds.Of(4_000); round++)
        {
            var pattern = string.Concat(random.GetItems(Tokens, random.Next(1, 5)));
            if (random.Next(2) == 0)
                pattern = $"{Tokens[random.Next(Tokens.Length)]}({pattern}){string.Concat(random.GetItems(Tokens, 2))}";
            // Conditional groups need backtracking, so validation refuses them.
            if (pattern.Contains("(?(", StringComparison.Ordinal) || Reference(pattern) is not { } reference)
                continue;
            foreach (var length in new[] { 0, 1, 1, 2, 2, 3, 4, 6, 12 })
            {
                var text = new string(random.GetItems<char>("aaabbAB1 \n\n\u212aÉ#].", length));
                var message = $"/{pattern}/ on \"{text}\"";
                var actual = Should.NotThrow(() => SafePattern.IsMatch(pattern, text), message);
                results.Add(actual);
                // The non-backtracking engine is slow to construct, so it only settles disagreements. The other one misses \W+\B in "# b".
                if (actual != reference.IsMatch(text))
                    actual.ShouldBe(Reference(pattern, RegexOptions.NonBacktracking)!.IsMatch(text), message);
            }
        }

        results.Count.ShouldBe(2);
    });

    private static Regex? Reference(string pattern, RegexOptions options = RegexOptions.None)
    {
        try
        {
            // The one deliberate difference that these tokens can form.
            var meant = Escape().Replace(pattern, escape => escape.Groups["boundary"].Success ? @"(?:\b|<)" : escape.Value);
            return new Regex(meant, options | RegexOptions.CultureInvariant, Regex.InfiniteMatchTimeout);
        }
        catch (RegexParseException)
        {
            return null;
        }
    }

    [GeneratedRegex(@"(?<boundary>\\<(?=\w))|\\.", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Escape();
}
