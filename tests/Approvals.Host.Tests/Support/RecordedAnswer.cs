using System.Text.RegularExpressions;

namespace Approvals.Host.Tests.Support;

/// <summary>An answer to a call of the API, as a <see cref="Transcript"/> has written it to a golden file.</summary>
/// <param name="Headers">The names of its headers.</param>
/// <param name="ContentType">Without parameters; null when there is no body.</param>
/// <param name="Body">The first line of the body, which is all of it when it is JSON.</param>
internal sealed partial record RecordedAnswer(string Method, string Path, string Status, IReadOnlyList<string> Headers, string? ContentType, string Body)
{
    public static IReadOnlyList<RecordedAnswer> ReadGoldenFile(string name) =>
        [.. Answers().Matches(File.ReadAllText(System.IO.Path.Combine(AppContext.BaseDirectory, "../../../Golden", name + ".txt"))).Select(Of)];

    private static RecordedAnswer Of(Match answer)
    {
        var headers = answer.Groups["header"].Captures.Select(header => header.Value.Split(": ", 2)).ToList();
        return new(
            answer.Groups["method"].Value, answer.Groups["path"].Value, answer.Groups["status"].Value, [.. headers.Select(header => header[0])],
            headers.Find(header => header[0] == "Content-Type")?[1].Split(';')[0], answer.Groups["body"].Value);
    }

    [GeneratedRegex(
        @"^[^\s:]*: (?<method>[A-Z]+) (?<path>/api/\S*)\n((?!--> ).*\n)*--> (?<status>[0-9]{3})\n((?<header>[A-Za-z-]+: .*)\n)*(?<body>.*)",
        RegexOptions.ExplicitCapture | RegexOptions.Multiline, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Answers();
}
