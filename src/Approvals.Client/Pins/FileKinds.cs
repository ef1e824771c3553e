using System.Text;
using System.Text.RegularExpressions;

namespace Approvals.Client.Pins;

/// <summary>Recognizes scripts, and the files that change by nature, by their names and their first bytes.</summary>
internal static partial class FileKinds
{
    public const string Database = "it is a database";

    private const int HeadLength = 64 * 1024;

    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    private static readonly string[] ScriptExtensions =
        ".sh .bash .zsh .ksh .fish .ps1 .bat .cmd .py .rb .pl .js .mjs .cjs .ts .mts .php .lua .groovy .go".Split(' ');

    public static bool IsSql(string path) => ExtensionOf(path) == ".sql";

    public static bool IsLog(string path) => ExtensionOf(path) == ".log" || path.StartsWith("/var/log/", StringComparison.Ordinal);

    public static bool HasScriptName(string path) => ScriptExtensions.Contains(ExtensionOf(path), StringComparer.Ordinal);

    public static bool IsScript(string path) => HasScriptName(path) || HeadOf(path, 2) == "#!";

    /// <summary>True for logs, and for the swap files and backups of editors.</summary>
    public static bool IsTemporary(string path) => IsLog(path) || TemporaryName().IsMatch(Path.GetFileName(path));

    /// <summary>True for a file such as <c>.env.production</c> or <c>secrets.sh</c>, which a shell runs only to set secrets.</summary>
    public static bool IsEnvironment(string path) => EnvironmentName().IsMatch(Path.GetFileName(path));

    /// <summary>Says why an existing file or directory that a command names is not pinned.</summary>
    /// <param name="option">The option or variable whose value the path is.</param>
    /// <returns>Null if it is pinned.</returns>
    public static string? ExemptionOf(string path, string option)
    {
        if (Directory.Exists(path))
            return PinSet.KeyOf(path) != "." && PinSet.IsIn(".", path) ? null : "it is not below the working directory";
        if (IsLog(path) || Path.GetFileName(path) == "nohup.out")
            return "it is a log";
        var head = RegularFile.ReadStart(path, HeadLength) ?? [];
        if (head.AsSpan().StartsWith("SQLite format 3\0"u8) || head.AsSpan(Math.Min(head.Length, 8)).StartsWith("DUCK"u8))
            return Database;
        var isText = !head.AsSpan().Contains((byte)0);
        return isText && IsCredential(path, option, Encoding.UTF8.GetString(head)) ? "it is a credential" : null;
    }

    /// <summary>A database file, and the files that SQLite and DuckDB write beside it.</summary>
    public static string[] PartsOfDatabase(string path) => [path, $"{path}-wal", $"{path}-shm", $"{path}-journal", $"{path}.wal"];

    /// <summary>Tools renew their credentials during a wait. A Kubernetes manifest is never one.</summary>
    private static bool IsCredential(string path, string option, string head)
    {
        if (Kubeconfig().IsMatch(head))
            return true;
        if (head.Contains("apiVersion", StringComparison.Ordinal))
            return false;
        return CredentialOption().IsMatch(option) || CredentialName().IsMatch(Path.GetFileName(path)) || CredentialText().IsMatch(head);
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
        @"(^|[._-])(kubeconfig|credentials?|creds?|token|auth|key|keyfile|service[_-]?account)([._-]?(file|path|key))?$",
        Options, Timeout.Infinite)]
    private static partial Regex CredentialOption();

    [GeneratedRegex(
        @"(^|[._-])(kubeconfig|credentials?|creds?|token|key|keyfile|service[_-]?account)(\.(json|ya?ml|txt))?$|^id_(rsa|ecdsa|ed25519)$",
        Options, Timeout.Infinite)]
    private static partial Regex CredentialName();

    [GeneratedRegex(@"^[ {]{0,8}""?(kind""?: ?""?Config""?,?\s*$|current-context""?:)", RegexOptions.Multiline | Options, Timeout.Infinite)]
    private static partial Regex Kubeconfig();

    [GeneratedRegex(
        @"\A-----BEGIN [A-Z ]{0,20}PRIVATE KEY|\A\s*\{[^{]*""(private_key_id|refresh_token|SessionToken|auths)""\s{0,3}:",
        Options, Timeout.Infinite)]
    private static partial Regex CredentialText();
}
