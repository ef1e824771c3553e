using System.Text.RegularExpressions;
using Approvals.Common.Shell;
using Approvals.Common.Text;

namespace Approvals.Cli.Secrets;

/// <summary>Creates the copy of a command line and its files that is sent. The original runs.</summary>
internal sealed partial class CommandSecrets(CapturedSecrets secrets, IReadOnlyList<string> words)
{
    /// <summary>The programs and subcommands whose option <c>-p</c> is a password.</summary>
    private static readonly string[] PasswordPrograms = ["login", "sshpass", "mysql", "mysqldump", "mysqladmin", "mariadb"];

    public List<string> MaskWords()
    {
        secrets.RefuseSplitValues(words);
        return [.. words.Select((word, at) => at == 0 ? MaskScript(word) : MaskArgument(at))];
    }

    /// <summary>A script that the user has not attached is sent only if it has no credential of another kind.</summary>
    public string MaskScript(string text) => secrets.MaskVariables(text, isCode: true);

    /// <param name="path"><c>-</c> for standard input, which only a shell, an interpreter or a database client would run.</param>
    public string MaskAttached(string path, string text, bool isCode)
    {
        var runs = path == "-" ? words.Any(IsKnownProgram) : isCode;
        return KubernetesSecrets.Mask(text, runs, secrets.Marker, rest => secrets.Mask(rest, runs));
    }

    private static bool IsKnownProgram(string word) => KnownPrograms.Find(KnownPrograms.NameOf(word)) is not null;

    /// <summary>True for a program such as <c>sudo</c> or <c>python</c>, whose first argument is what runs.</summary>
    private static bool RunsArgument(string word) =>
        KnownPrograms.Find(KnownPrograms.NameOf(word)) is { RunsFile: true } or { Wraps: true, Targets: 0 };

    private string MaskArgument(int at)
    {
        var word = words[at];
        var previous = words[at - 1];
        if (CodeOption().IsMatch(previous) && words.Take(at).Any(IsKnownProgram))
            return secrets.MaskCommand(word);
        var isJoined = words.Take(at).Any(CapturedValues.JoinsArguments);
        var mayBeScript = isJoined && !NamedSecrets.IsInert(word);
        if (FindValue(at) is { } value && !NamedSecrets.IsReference(value.In(word)) && !(mayBeScript && NamedSecrets.IsTemplate(word)))
            return secrets.Mask(word, mayBeScript, value with { IsData = value.IsData && !mayBeScript });

        var followsHost = isJoined && at >= 2 && words[at - 2] == "ssh";
        var isCode = RunsArgument(previous) || followsHost || mayBeScript;
        return isCode ? secrets.MaskCommand(word) : secrets.Mask(word, isCode: false);
    }

    /// <summary>Finds the part of an argument that an option or key names as a credential.</summary>
    private SecretSpan? FindValue(int at)
    {
        var word = words[at];
        var previous = words[at - 1];
        if (Option().IsMatch(previous) && secrets.IsNamed(previous, word))
            return RestFrom(0, previous);
        if (previous == "-p" && PasswordProgramBefore(at - 1) is "login" or "sshpass")
            return RestFrom(0, "password");
        if (word is ['-', 'p', _, ..] && PasswordProgramBefore(at) is not null)
            return RestFrom(2, "password");
        if (previous is "-u" or "--user" && UserPassword().Match(word) is { Success: true } user)
            return RestFrom(user.Length, "password");
        return FindAssignment(word, previous);

        SecretSpan RestFrom(int start, string name) => new(start, word.Length, name) { IsData = true };
    }

    private SecretSpan? FindAssignment(string word, string previous)
    {
        var assignment = Assignment().Matches(word)
            .FirstOrDefault(found => secrets.IsNamed(found.Groups["name"].Value, found.Groups["value"].Value));
        if (assignment is null || word.AsSpan(0, assignment.Index).ContainsAny(" \t\n"))
            return null;
        var value = assignment.Groups["value"];
        var span = new SecretSpan(value.Index, value.Index + value.Length, assignment.Groups["name"].Value);
        if (word.StartsWith('-') || !value.Value.Any(char.IsWhiteSpace))
            return span with { IsData = true };

        // With spaces, the argument could be a script that starts with an assignment.
        if (!Option().IsMatch(previous) || secrets.IsVariable(value.Value.Split()[0]) || NamedSecrets.IsTemplate(value.Value))
            return null;
        return span with { IsData = secrets.IsVariable(value.Value) && !CodeOption().IsMatch(previous) };
    }

    /// <summary>Only the first <c>-p</c> is the password. A later one belongs to another program.</summary>
    private string? PasswordProgramBefore(int at) => words.Take(at).Reverse()
        .TakeWhile(word => !word.StartsWith("-p", StringComparison.Ordinal) && word != "ssh")
        .Select(KnownPrograms.FileNameOf)
        .FirstOrDefault(name => PasswordPrograms.Contains(name, StringComparer.Ordinal));

    [GeneratedRegex(@"\A(-[a-z]{0,5}[ceS]|--command|--eval|--execute)\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex CodeOption();

    [GeneratedRegex(@"\A-[\w.-]+\z", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Option();

    /// <summary>A numeric ID, a group of the same name and a URL are not passwords.</summary>
    [GeneratedRegex(@"\A(?<user>[^\s:]*):(?![0-9]+\z|\k<user>\z|//)", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex UserPassword();

    /// <summary>
    /// A value ends at the next key of a list, as in <c>password=x,replicas=0</c>. After another character, such as in
    /// <c>s|password=a|b|</c>, the end of the value is unknown.
    /// </summary>
    [GeneratedRegex(
        @"(?<=\A/?|[=,;&?:\]])(?<name>[\w.-]+)=(?=(?<value>.*?)([,;&][\w.\[\] -]{1,80}=|\z))",
        RegexOptions.ExplicitCapture | RegexOptions.Singleline,
        Timeout.Infinite)]
    private static partial Regex Assignment();
}
