using System.Text;
using System.Text.RegularExpressions;
using Approvals.Cli.Arguments;

namespace Approvals.Cli.Pins.Files;

/// <summary>Recognizes scripts, data files and credentials by their names and their first bytes.</summary>
internal static partial class FileKinds
{
    private const int HeadLength = 64 * 1024;

    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    private static readonly string[] ScriptExtensions =
        ".sh .bash .zsh .ksh .fish .ps1 .bat .cmd .py .rb .pl .js .mjs .cjs .ts .mts .php .lua .groovy .go".Split(' ');

    public static bool IsSql(string path) => ExtensionOf(path) == ".sql";

    public static bool IsLog(string path) => ExtensionOf(path) == ".log";

    public static bool IsData(string path) => ExtensionOf(path) is ".yaml" or ".yml" or ".json" or ".tf";

    public static bool HasScriptName(string path) => ScriptExtensions.Contains(ExtensionOf(path), StringComparer.Ordinal);

    public static bool IsScript(string path) => HasScriptName(path) || HeadOf(path, 2) == "#!";

    /// <summary>A saved Terraform plan is a ZIP archive with an entry named <c>tfplan</c>.</summary>
    public static bool IsPlan(string path) => ExtensionOf(path) is ".tfplan" or ".plan"
        || Path.GetFileName(path) == "tfplan"
        || HeadOf(path, HeadLength) is ['P', 'K', ..] archive && archive.Contains("tfplan", StringComparison.Ordinal);

    /// <summary>True for logs, and for the swap files and backups of editors.</summary>
    public static bool IsTemporary(string path) => IsLog(path) || TemporaryName().IsMatch(Path.GetFileName(path));

    /// <summary>True for a file such as <c>.env.production</c> or <c>secrets.sh</c>, which a shell runs only to set secrets.</summary>
    public static bool IsEnvironment(string path) => EnvironmentName().IsMatch(Path.GetFileName(path));

    /// <summary>Tools renew their credentials during a wait, so these files are not pinned. A Kubernetes manifest is never one.</summary>
    /// <param name="option">The option or variable whose value the file is.</param>
    public static bool IsCredential(string path, string option)
    {
        var head = HeadOf(path, HeadLength);
        if (Kubeconfig().IsMatch(head))
            return true;
        var isNamedSo = CredentialName().IsMatch(option) || CredentialName().IsMatch(Path.GetFileNameWithoutExtension(path));
        return !head.Contains("apiVersion", StringComparison.Ordinal) && (isNamedSo || CredentialMember().IsMatch(head));
    }

    private static string ExtensionOf(string path) => Path.GetExtension(path).ToLowerInvariant();

    /// <returns>Nothing if the file cannot be read.</returns>
    private static string HeadOf(string path, int length) => Encoding.UTF8.GetString(RegularFile.ReadStart(path, length) ?? []);

    [GeneratedRegex(
        @"^\.env|\.env$|^activate$|^([\w-]+[._-])?(env|setenv|openrc)\.\w*sh$|^\.?(secrets?|credentials?)\.\w*sh$",
        Options, Timeout.Infinite)]
    private static partial Regex EnvironmentName();

    [GeneratedRegex(@"^(nohup\.out|\.DS_Store)$|^\.(.+\.)?(sw[a-p]|kate-swp)$|~$|^#.+#$|^\.#", Options, Timeout.Infinite)]
    private static partial Regex TemporaryName();

    [GeneratedRegex(
        @"(^|[._-])(kubeconfig|credentials?|creds?|tokens?|auth|key|keyfile|service[_-]?account)([._-]?(file|path|key))?$",
        Options, Timeout.Infinite)]
    private static partial Regex CredentialName();

    [GeneratedRegex(@"^[ {]{0,8}""?(kind""?: ?""?Config""?,?\s*$|current-context""?:)", RegexOptions.Multiline | Options, Timeout.Infinite)]
    private static partial Regex Kubeconfig();

    [GeneratedRegex(@"""(private_key_id|refresh_token|SessionToken|auths)""\s{0,3}:", Options, Timeout.Infinite)]
    private static partial Regex CredentialMember();
}
