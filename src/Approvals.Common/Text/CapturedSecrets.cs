using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;

// The client library stands alone, and compiles its own copy of this file.
#if !APPROVALS_CLIENT
namespace Approvals.Common.Text;
#else
namespace Approvals.Client.Secrets;
#endif

/// <summary>
/// Masks the secrets in text that a client captures. A secret is masked whole, or an <see cref="UnmaskableSecretException"/> keeps the
/// request from being sent. The Python and TypeScript clients have the same rules, with the cases in <c>tests/captured-secrets.json</c>.
/// </summary>
#if APPROVALS_CLIENT
internal
#else
public
#endif
sealed partial class CapturedSecrets
{
    /// <summary>Servers treat a comparison with a value that contains <c>(sensitive)</c> as unknown.</summary>
    public const string MarkerPattern = @"\[\(sensitive\):[A-Za-z0-9_.-]{1,64}:[0-9a-f]{16}\]";

    public const string MarkerStart = "[(sensitive):";

    private const int ShortestVariable = 8;
    private const int ShortestCommit = 7;
    private const int LongestName = 64;

    private static readonly SearchValues<char> Operators = SearchValues.Create(";&|<>()`");

    /// <summary>The variables in which CI platforms name the commit and the branch of a run.</summary>
    private static readonly string[] RunVariables =
    [
        "GITHUB_SHA", "GITHUB_REF_NAME", "CI_COMMIT_SHA", "CI_COMMIT_REF_NAME", "BUILD_SOURCEVERSION", "GIT_COMMIT", "BRANCH_NAME",
        "CIRCLE_SHA1", "BUILDKITE_COMMIT", "BITBUCKET_COMMIT",
    ];

    private readonly byte[] key;
    private readonly Lazy<string[]> published;

    /// <summary>The name of the variable that holds each secret.</summary>
    private readonly Dictionary<string, string> variables = new(StringComparer.Ordinal);

    /// <param name="key">Keys the digests, so that a reader of the request cannot test guesses.</param>
    /// <param name="environment">The variables of the process.</param>
    /// <param name="readPublished">Returns what the request publishes anyway. It is called only after a secret has been found.</param>
    public CapturedSecrets(string key, IEnumerable<(string Name, string Value)> environment, Func<string?[]>? readPublished = null)
    {
        // HMAC replaces a long key with its SHA-256. The prefix keeps that different from the hash that the server stores.
        this.key = Encoding.UTF8.GetBytes("approvals-mask:" + key);
        List<string> ofRun = [];
        foreach (var (name, text) in environment.OrderBy(variable => variable.Name, StringComparer.Ordinal))
        {
            var value = text.Trim();
            if (RunVariables.Contains(name, StringComparer.Ordinal))
                ofRun.Add(value);
            else if (value.Length >= ShortestVariable && NamedSecrets.IsSecretVariable(name, value))
                variables.TryAdd(value, name);
        }

        published = new(() => [.. ofRun, .. (readPublished?.Invoke() ?? []).OfType<string>()]);
    }

    /// <summary>True if the whole value of an option, key or argument with this name is a secret.</summary>
    public bool IsNamed(string name, string value) =>
        (NamedSecrets.IsSecret(name, value) || (IsVariable(value) && CredentialNames.HasWord(name))) && !IsPublished(value);

    /// <summary>True if an environment variable holds this secret.</summary>
    public bool IsVariable(string value) => variables.ContainsKey(value.Trim());

    /// <summary>The text that replaces a secret. It names the variable that holds the secret, if there is one.</summary>
    public string Marker(string name, string secret)
    {
        var label = NotInName().Replace(variables.GetValueOrDefault(secret, name).TrimStart('-'), "_");
        var digest = Convert.ToHexStringLower(HMACSHA256.HashData(key, Encoding.UTF8.GetBytes(secret)), 0, 8);
        return $"{MarkerStart}{label[Math.Max(0, label.Length - LongestName)..]}:{digest}]";
    }

    /// <summary>Masks the values of variables, the values with a credential's name, and the known formats.</summary>
    /// <param name="text">One argument, value or file.</param>
    /// <param name="isCode">True if the text is known to run.</param>
    /// <param name="known">The secrets that the caller has found from the text's surroundings.</param>
    public string Mask(string text, bool isCode, params IEnumerable<SecretSpan> known) =>
        MaskFormats(Replace(text, [.. known, .. LiteralsIn(text, isSource: false)], isCode));

    /// <summary>Like <see cref="Mask"/>, for text that can be a program's source code.</summary>
    public string MaskSource(string text, bool isCode) => MaskFormats(Replace(text, LiteralsIn(text, isSource: true), isCode));

    /// <summary>Masks a shell command, including the short options that take a password. Several lines can contain a source file.</summary>
    public string MaskCommand(string text)
    {
        var isSource = text.Trim().Contains('\n', StringComparison.Ordinal);
        var passwords = ShortOption().Matches(text).Select(option => NamedSecrets.At(text, option.Index + option.Length, "password"));
        return MaskFormats(Replace(text, [.. passwords.OfType<SecretSpan>(), .. LiteralsIn(text, isSource)], isCode: true));
    }

    /// <summary>A shell splits an unquoted variable at its spaces, and no single argument then has the whole secret.</summary>
    /// <exception cref="UnmaskableSecretException">A variable's value continues over several arguments.</exception>
    public void RefuseSplitValues(IEnumerable<string> arguments)
    {
        var line = string.Join('\0', arguments);
        foreach (var (secret, name) in variables)
        {
            var parts = secret.Split([' ', '\t', '\n'], StringSplitOptions.RemoveEmptyEntries);
            if (parts.Length > 1 && line.Contains(string.Join('\0', parts), StringComparison.Ordinal) && !IsPublished(secret))
                throw new UnmaskableSecretException(
                    $"The value of {name} cannot be masked, because the shell has split it into several arguments. "
                    + $"Quote it, as in \"${name}\", or rename the variable if it holds no secret.");
        }
    }

    /// <summary>Masks only the values of variables.</summary>
    public string MaskVariables(string text, bool isCode) => Replace(text, [], isCode);

    /// <summary>Masks text that never runs, such as a commit's subject. It refuses nothing.</summary>
    public string MaskProse(string text)
    {
        var all = LiteralsIn(text, isSource: false).Concat(VariablesIn(text)).Select(span => span with { IsData = true });
        return MaskFormats(Replace(text, all, isCode: false));
    }

    /// <summary>Replaces the values of variables in text that never runs, and that no approval depends on.</summary>
    public string Remove(string text, string replacement) => variables.Keys.OrderByDescending(secret => secret.Length)
        .Aggregate(text, (rest, secret) => rest.Replace(secret, replacement, StringComparison.Ordinal));

    private static IEnumerable<SecretSpan> LiteralsIn(string text, bool isSource) =>
        NamedSecrets.In(text, isSource).Where(span => !span.IsDoubtful).Concat(UrlPasswords.In(text));

    /// <summary>Overlapping secrets become one, so that no part of either stays visible.</summary>
    private static List<SecretSpan> Merge(IEnumerable<SecretSpan> spans)
    {
        List<SecretSpan> merged = [];
        foreach (var span in spans.OrderBy(span => span.Start).ThenByDescending(span => (span.End, span.IsData)))
        {
            if (merged.Count == 0 || merged[^1].End <= span.Start)
                merged.Add(span);
            else if (merged[^1].End < span.End)
                merged[^1] = merged[^1] with { End = span.End, IsData = merged[^1].IsData && span.IsData };
        }

        return merged;
    }

    private static bool StartsCommand(string text, int index) =>
        text.AsSpan(0, index).TrimEnd(" \t") is [] or [.., '\n' or ';' or '&' or '|' or '(' or '`'];

    /// <summary>Also masks text that looks like a marker, which would otherwise equal the secret that it imitates.</summary>
    private string Replace(string text, IEnumerable<SecretSpan> literals, bool isCode)
    {
        var secrets = literals.Concat(VariablesIn(text)).Where(span => !IsPublished(span.In(text)));
        var imitations = Markers().Matches(text)
            .Select(marker => new SecretSpan(marker.Index, marker.Index + marker.Length, "text") { IsData = true });
        var isOneValue = !isCode && !text.Any(char.IsWhiteSpace);
        var masked = new StringBuilder();
        var next = 0;
        foreach (var span in Merge(secrets.Concat(imitations)))
        {
            var secret = span.In(text);
            var isHarmlessWord = NamedSecrets.IsInert(secret) && !(isCode && StartsCommand(text, span.Start));
            // An agent can write any literal, but cannot set the variables of its gate.
            var isHarmlessValue = isOneValue && (HasVariable(secret) || !secret.AsSpan().ContainsAny(Operators));
            if (!span.IsData && !isHarmlessWord && !isHarmlessValue)
                throw RefusalOf(span, secret);
            masked.Append(text, next, span.Start - next).Append(Marker(span.Name, secret));
            next = span.End;
        }

        return masked.Append(text, next, text.Length - next).ToString();
    }

    private IEnumerable<SecretSpan> VariablesIn(string text)
    {
        foreach (var (secret, name) in variables)
        {
            var start = -1;
            while ((start = text.IndexOf(secret, start + 1, StringComparison.Ordinal)) >= 0)
                yield return new SecretSpan(start, start + secret.Length, name);
        }
    }

    private bool HasVariable(string text) => VariablesIn(text).Any();

    /// <summary>The start of a published value counts too, because a commit is often shortened.</summary>
    private bool IsPublished(string value) => Array.Exists(
        published.Value, known => known == value || (value.Length >= ShortestCommit && known.StartsWith(value, StringComparison.Ordinal)));

    private UnmaskableSecretException RefusalOf(SecretSpan span, string secret)
    {
        var variable = VariablesIn(secret).Select(found => found.Name).FirstOrDefault();
        var remedy = variable is null
            ? "Let the command read the value from an environment variable."
            : $"Let the command read it, as in sh -c 'tool \"${variable}\"', or rename the variable if it holds no secret.";
        return new UnmaskableSecretException($"The value of {variable ?? span.Name} cannot be masked, because it could be code. {remedy}");
    }

    private string MaskFormats(string text) => Credentials.Mask(text, secret => Marker("secret", secret));

    /// <summary>Only the first <c>-p</c> is the password. After <c>-u</c>, a numeric ID, a repeated name and a URL are not.</summary>
    [GeneratedRegex(
        @"\b((?<spaced>login|sshpass)|mysql(dump|admin)?|mariadb)( {1,3}(?!-p|ssh )(?>[^\s;|&]{1,300})){0,30} {1,3}-p(?(spaced) {0,3})"
        + @"|(?<!\S)(-u|--user)[ =][""']?(?<user>[\w.@+-]{0,100}):(?![0-9]+\b|\k<user>(\s|\z)|//)",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex ShortOption();

    [GeneratedRegex(MarkerPattern, RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Markers();

    [GeneratedRegex("[^A-Za-z0-9_.-]", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex NotInName();
}
