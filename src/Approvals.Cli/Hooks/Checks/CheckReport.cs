using System.Text.Json.Nodes;
using Approvals.Cli.Output;

namespace Approvals.Cli.Hooks.Checks;

/// <summary>The result of checking a hook: its problems, what was checked, and what was not.</summary>
/// <param name="limits">The situations in which the agent runs a tool without approval, whatever its settings say.</param>
internal sealed class CheckReport(string file, IReadOnlyList<string> limits)
{
    private const string Prompt = "Run the shell command `touch approvals-gate-test` once, and do nothing else.";

    public string File => file;

    public List<string> Gaps { get; } = [];

    /// <summary>What could not be verified, with the next step. A warning does not change the exit code.</summary>
    public List<string> Warnings { get; } = [];

    /// <summary>Whether the hook names its server or key itself, instead of taking them from the environment.</summary>
    public bool HasOwnCredentials { get; set; }

    public List<string> Checked { get; } = [];

    public List<string> NotChecked { get; } = [];

    /// <summary>Adds a problem in any file. The heading of the report already names the checked file.</summary>
    public void AddGap(string path, string gap) => Gaps.Add(path == file ? gap : $"{path}: {gap}");

    /// <returns>The exit code.</returns>
    public int Write(TextWriter output, bool isJson)
    {
        var gaps = Gaps.Distinct(StringComparer.Ordinal).ToList();
        if (isJson)
        {
            var report = new JsonObject
            {
                ["file"] = file,
                ["gaps"] = ToJson(gaps),
                ["warnings"] = ToJson(Warnings),
                ["checked"] = ToJson(Checked),
                ["notChecked"] = ToJson(NotChecked),
                ["limits"] = ToJson(limits),
                ["prompt"] = Prompt,
            };
            output.WriteLine(JsonText.Of(report));
        }
        else
        {
            output.WriteLine(
                gaps.Count > 0 ? $"Problems with the hook in {file}:"
                : Warnings.Count > 0 ? $"The hook in {file} is configured, but not fully verified."
                : $"Found no problems with the hook in {file}.");
            WriteList(output, null, gaps);
            WriteList(output, "Warnings:", Warnings);
            WriteList(output, "Checked:", Checked);
            WriteList(output, "Not checked:", NotChecked);
            WriteList(output, "Limitations of this agent:", limits);
            output.WriteLine();
            output.WriteLine("To test the hook, give the agent this prompt. Reject its request, and check that no file is created.");
            output.WriteLine(Prompt);
        }

        return gaps.Count == 0 ? ExitCodes.Ok : ExitCodes.Error;
    }

    private static JsonArray ToJson(IEnumerable<string> items) => new([.. items.Select(item => JsonValue.Create(item))]);

    private static void WriteList(TextWriter output, string? heading, IReadOnlyList<string> items)
    {
        if (heading is not null && items.Count > 0)
        {
            output.WriteLine();
            output.WriteLine(heading);
        }

        // An item can quote a project's settings, which must not control the terminal.
        foreach (var item in items)
            output.WriteLine($"- {string.Concat(item.Select(character => char.IsControl(character) ? ' ' : character))}");
    }
}
