using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Support.Api;

namespace Approvals.Host.Tests.Support;

/// <summary>
/// Records requests and responses byte for byte, and compares them with a golden file. Values that differ in each run are replaced. A golden file
/// contains what clients have received so far. Change it only for an addition to the API: delete the file and run the test with UPDATE_GOLDEN=1.
/// </summary>
/// <param name="changing">JSON members whose values differ in each run. If there are any, all ids and times are replaced too.</param>
internal sealed partial class Transcript(params string[] changing)
{
    private readonly StringBuilder text = new();
    private readonly Regex values = new(
        $$"""(?<="({{string.Join('|', changing.Append("traceId"))}})":)("[^"]*"|[0-9.\-]+|\[[^\]]*\])""", RegexOptions.ExplicitCapture, TimeSpan.FromSeconds(60));
    private readonly List<string> ids = [];
    private readonly List<string> hidden = [];

    /// <summary>Sends a request and records it with its response. Returns the body of the response.</summary>
    public async Task<string> AskAsync(HttpClient client, string caller, string call, string? body = null, params (string Name, string Value)[] headers)
    {
        var parts = call.Split(' ', 2);
        using var response = await client.SendAsync(parts[0], parts[1], body, headers);
        var bytes = await response.Content.ReadAsByteArrayAsync();
        var answer = Encoding.UTF8.GetString(bytes);
        text.Append(CultureInfo.InvariantCulture, $"{caller}: {call}\n");
        foreach (var (name, value) in headers)
            text.Append(CultureInfo.InvariantCulture, $"{name}: {value}\n");
        if (body is not null)
            text.Append(body).Append('\n');
        text.Append(CultureInfo.InvariantCulture, $"--> {(int)response.StatusCode}\n");
        foreach (var (name, value) in response.Headers.Concat(response.Content.Headers).OrderBy(header => header.Key, StringComparer.Ordinal))
            text.Append(CultureInfo.InvariantCulture, $"{name}: {(name == "Content-Length" && value.Single() == Text(bytes.Length) ? "that of the body" : string.Join(" | ", value))}\n");
        text.Append(answer).Append("\n\n");
        return answer;
    }

    /// <summary>Replaces this value everywhere in the transcript, because it differs in each run.</summary>
    public void Hide(string value) => hidden.Add(value);

    public void Note(string recorded) => text.Append(recorded).Append("\n\n");

    public void ShouldMatchGoldenFile(string name)
    {
        var source = Path.Combine(AppContext.BaseDirectory, "../../../Golden", name + ".txt");
        var recorded = values.Replace(text.ToString(), "\"…\"").Replace("\r", "\\r", StringComparison.Ordinal);
        recorded = hidden.Aggregate(recorded, (shown, value) => shown.Replace(value, "…", StringComparison.Ordinal));
        if (changing.Length > 0)
            recorded = Times().Replace(Ids().Replace(recorded, id => NameOf(id.Value)), time => time.Length == "2026-01-31T09:30:00.000Z".Length ? "TIME" : "TIME WITH ALL ITS DIGITS");
        if (Environment.GetEnvironmentVariable("UPDATE_GOLDEN") == "1" && !File.Exists(source))
            File.WriteAllText(source, recorded);
        recorded.ShouldBe(File.ReadAllText(source));
    }

    private string NameOf(string id)
    {
        if (!ids.Contains(id))
            ids.Add(id);
        return "ID" + Text(ids.IndexOf(id));
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);

    [GeneratedRegex("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Ids();

    [GeneratedRegex(@"\b20[0-9]{2}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}\.[0-9]{3,7}Z", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Times();
}
