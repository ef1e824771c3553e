using System.Globalization;
using System.Text.Json;
using Approvals.Cli.Tests.Support;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cli.Tests.Conditions;

/// <summary>Runs the lines that <c>runsOnly</c> accepts in bash and dash, with programs that only record their calls.</summary>
[Trait("Tier", "CI")]
public sealed class RealShellTests(ITestOutputHelper output) : IDisposable
{
    /// <summary>Prints the number of each line that calls an unlisted program or writes a file, even in the background.</summary>
    private const string Driver = """
        cd "$FOLDER" && mkdir -p bin work
        printf '#!/bin/sh\n' > bin/good
        printf '#!/bin/sh\n[ "$1" = show ] || echo unlisted >&3\n' > bin/tool
        printf '#!/bin/sh\necho unlisted >&3\n' > bin/evil
        chmod +x bin/* && cd work && shopt -s nullglob dotglob
        number=0
        while IFS= read -r -d '' line; do
          for shell in /bin/bash /bin/dash; do
            calls=$(PATH="$FOLDER/bin" HOME="$PWD" X=evil "$shell" -c "$line" 3>&1 </dev/null 2>&1)
            files=(*)
            if [[ $calls == *unlisted* || $calls == *"not found"* || ${#files[@]} != 0 ]]; then echo "$number"; fi
            if [ "${#files[@]}" != 0 ]; then rm -f -- "${files[@]}"; fi
          done
          number=$((number + 1))
        done < ../lines
        """;

    private static readonly Condition Listed = new() { Path = "", Op = "runsOnly", Value = new RawJson("""["good", "tool show"]""") };

    private static readonly string[] Programs =
        ["good", "good", "tool show", "'good'", "go\"od\"", "tool 'show'", "tool", "evil", "tool  x"];

    private static readonly string[] Separators = [";", " ; ", "&&", " && ", " || ", "|", " & ", "\n", " &&\n", " # note\n"];

    private static readonly string[] Words =
        ["a", "-f", "evil", "'a; evil'", "\"a | evil\"", "'$(evil)'", "'> f'", "\"it's\"", "'\"'", "a#b", "*", "{a,b}", "'a\nevil'"];

    private static readonly string[] Redirections =
    [
        "2>&1", "2>/dev/null", "2> /dev/null", ">/dev/null", "> /dev/null", "1>/dev/null", ">>/dev/null", "2>> /dev/null", "&>/dev/null",
        "&> /dev/null", "&>/dev/null evil", "2>&1 >f", ">&1f",
    ];

    private static readonly string[] Traps =
    [
        "'", "\"", "\\", "\\\n", "\\'", "\\\"", "#", " #", "\n", "\r", "\t", ";", "&", "|", "|&", ";;", "(", ")", "{ ", "; }", "!", "=",
        "$", "$X", "${X}", "$'", "$(evil)", "`evil`", "`", "$((", "<(evil)", ">(evil)", ">f", ">>f", "2>f", "&>f", "<>f", ">|f", "<f",
        "<<E\n", "<<'E'\n", "<<-E\n", "\nE\n", "<<<", "X=1 ", "PATH=. ", "a[", "]", "evil", " evil ", "() ", "if ", "; then ", "time ",
    ];

    private readonly string folder = Directory.CreateTempSubdirectory("approvals-shell-").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public Task Accepted_line_runs_no_unlisted_program_and_writes_no_file() => Rounds.RunAsync(async seed =>
    {
        var random = new Random(seed);
        var lines = Enumerable.Range(0, Rounds.Of(2_000)).Select(_ => Generate(random)).ToList();
        var accepted = lines.Where(line => ConditionEvaluator.Evaluate(Listed, new RawJson(JsonSerializer.Serialize(line))).Held).ToList();

        output.WriteLine($"{accepted.Count} of {lines.Count} lines were accepted.");
        accepted.Count.ShouldBeGreaterThan(lines.Count / 20);
        accepted.Count(line => line.Contains("/dev/null", StringComparison.Ordinal)).ShouldBeGreaterThan(lines.Count / 200);
        // A shell's time limit detects a hang, so its work must not grow with the number of rounds.
        foreach (var batch in accepted.Chunk(500))
            (await MisbehavingAsync([.. batch])).ShouldBeEmpty();
    });

    [Fact]
    public async Task Check_detects_unlisted_programs_and_written_files()
    {
        List<string> lines = ["good $(evil)", "good & evil", "tool x", "good >f", "missing", "good &>/dev/null evil", "good 2>&1 >f"];

        (await MisbehavingAsync([.. lines, "good; tool show"])).ShouldBe(lines);
    }

    private static string Generate(Random random)
    {
        var commands = Enumerable.Range(0, random.Next(1, 4)).Select(_ => Command());
        var line = commands.Aggregate((left, right) => left + Pick(Separators) + right);
        for (var traps = random.Next(3); traps > 0; traps--)
            line = line.Insert(random.Next(line.Length + 1), Pick(Traps));
        return line;

        string Command()
        {
            List<string> words = [Pick(Programs), .. random.GetItems(Words, random.Next(3))];
            for (var redirections = random.Next(-2, 3); redirections > 0; redirections--)
                words.Insert(random.Next(2) == 0 ? words.Count : random.Next(words.Count + 1), Pick(Redirections));
            return string.Join(' ', words);
        }

        string Pick(string[] choices) => choices[random.Next(choices.Length)];
    }

    private async Task<List<string>> MisbehavingAsync(List<string> lines)
    {
        await File.WriteAllTextAsync(Path.Combine(folder, "lines"), string.Concat(lines.Select(line => line + '\0')));
        var run = await Shell.RunAsync(Driver, ("FOLDER", folder));
        run.Exit.ShouldBe(0, run.Error);
        var numbers = run.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Distinct(StringComparer.Ordinal);
        return [.. numbers.Select(number => lines[int.Parse(number, CultureInfo.InvariantCulture)])];
    }
}
