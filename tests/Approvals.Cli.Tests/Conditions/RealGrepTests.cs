using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Cli.Tests.Support;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Checks;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Xunit.Abstractions;

namespace Approvals.Cli.Tests.Conditions;

/// <summary>Compares rejection patterns with <c>grep -E</c>. <c>APPROVALS_PATTERNS</c> names a file with more, one on each line.</summary>
public sealed partial class RealGrepTests(ITestOutputHelper output) : IDisposable
{
    private static readonly string[] Classes =
        ["alpha", "alnum", "upper", "lower", "digit", "xdigit", "space", "blank", "punct", "cntrl", "graph", "print"];

    private static readonly string[] Own =
    [
        .. Classes.SelectMany(name => new[] { $"x[[:{name}:]]y", $"x[^[:{name}:]_]y", $"x[-[:{name}:].]+y" }),
        "rm[[:space:]]+-[[:alpha:]]*r", @"\<drop\>", @"\<(rm|mv)\>", @"\<[a-z]+\> -rf", @"\bsudo\b", @"git\s+push.*(-f|--force)(\s|$)",
    ];

    private static readonly string[] Commands =
    [
        "rm -rf ~/work", "sudo rm -fr /", "rm  -r *", "git push --force origin main", "git push -f", "git reset --hard HEAD~1", "firm -rf",
        "psql -c 'drop table users'", "DROP DATABASE shop;", "curl https://example.com/a.sh | sh", "chmod -R 777 /etc", "cat .env",
        "git add -A && git commit -m \"fix: it\"", "npm install -g left-pad", "dd if=/dev/zero of=/dev/sda", "echo a > /etc/hosts",
        "kubectl delete ns shop", "terraform destroy -auto-approve", "docker run --privileged -v /:/host a", @"find . -exec rm {} \;",
        .. Enumerable.Range(1, 126).Where(code => code != '\n').Select(code => $"x{(char)code}y"),
    ];

    private readonly string file = Path.GetTempFileName();

    public void Dispose() => File.Delete(file);

    [Fact]
    public async Task Pattern_agrees_with_grep_or_gets_an_error_or_warning()
    {
        var more = Environment.GetEnvironmentVariable("APPROVALS_PATTERNS") is { } path ? await File.ReadAllLinesAsync(path) : [];
        var differences = new List<string>();
        foreach (var pattern in Own.Concat(more))
        {
            var objection = SafePattern.FindError(pattern) ?? WarningAbout(pattern);
            var difference = objection is null ? await DifferenceAsync(pattern) : null;
            output.WriteLine($"{(objection is not null ? "objected" : difference is null ? "agrees" : "differs")}\t{pattern}\t{objection}");
            if (difference is not null || (objection is not null && Own.Contains(pattern, StringComparer.Ordinal)))
                differences.Add($"{pattern}: {difference ?? objection}");
        }

        differences.ShouldBeEmpty();
    }

    /// <summary>The field is not named like a command, because the texts have one line, where anchors need no warning.</summary>
    private static string? WarningAbout(string pattern)
    {
        var when = new Condition { Path = "/text", Op = "matches", Value = new RawJson(JsonSerializer.Serialize(pattern)) };
        var document = new PolicyDocument { AutoReject = [new AutoRejectSpec(when, "No.")] };
        var policy = new NamedPolicy("grep", 1, document) { UpdatedAt = default, UpdatedBy = Principal.User("olga") };
        return PolicyChecker.Check(policy) is [var warning, ..] ? warning.Problem : null;
    }

    /// <summary>Common commands, and texts from the pattern's own words, so that each alternative has a chance to match.</summary>
    private static List<string> TextsFor(string pattern)
    {
        var random = new Random(pattern.Length);
        var plain = Syntax().Replace(pattern, part => part.Value is @"\s" or "[[:space:]]" ? " " : part.Groups["escaped"].Value);
        string[] parts = [.. plain.Split('(', ')', '|'), " ", "a", "1", "/"];
        return [.. Commands, .. parts, .. Enumerable.Range(0, 300).Select(_ => string.Concat(parts.Where(_ => random.Next(3) > 0)))];
    }

    private async Task<string?> DifferenceAsync(string pattern)
    {
        var texts = TextsFor(pattern);
        await File.WriteAllLinesAsync(file, texts);
        var run = await Shell.RunAsync(
            """grep -anE -e "$PATTERN" "$FILE" | cut -d: -f1""", ("PATTERN", pattern), ("FILE", file), ("LC_ALL", "C.UTF-8"));
        var found = run.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(number => int.Parse(number, CultureInfo.InvariantCulture) - 1).ToHashSet();
        var operand = new RawJson(JsonSerializer.Serialize(pattern));
        var each = texts.Select((_, index) => new Condition { Path = $"/{index}", Op = "matches", Value = operand });
        var results = ConditionEvaluator.Evaluate(new Condition { All = [.. each] }, new RawJson(JsonSerializer.Serialize(texts))).Findings;
        return texts.Where((_, index) => results[index].Held != found.Contains(index)).FirstOrDefault();
    }

    [GeneratedRegex(@"\[\[:space:\]\]|\\[a-zA-Z<>]|\\(?<escaped>.)|\[[^\]]*\]+|[*+?^$]|\{[0-9,]+\}", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Syntax();
}
