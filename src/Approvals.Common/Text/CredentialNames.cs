using System.Buffers;
using System.Text.RegularExpressions;

// The client library stands alone, and compiles its own copy of this file.
#if !APPROVALS_CLIENT
namespace Approvals.Common.Text;
#else
namespace Approvals.Client.Secrets;
#endif

/// <summary>Recognizes the names of variables, options and keys that hold a credential.</summary>
#if APPROVALS_CLIENT
internal
#else
public
#endif
static partial class CredentialNames
{
    /// <summary>A pattern for the end of such a name.</summary>
    public const string Ending =
        "(pass(word|phrase|wd)?|pwd|secret|token|credentials?|(api|private|access|secret)[_-]?key|authorization)";

    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture;

    private static readonly SearchValues<string> Words = SearchValues.Create(
        ["pass", "pw", "psw", "secret", "token", "cred", "key", "auth", "pat", "hook", "dsn", "sig", "jwt"],
        StringComparison.OrdinalIgnoreCase);

    /// <summary>True if the name ends in a credential's word, such as <c>--db-password</c>.</summary>
    public static bool Includes(string name) => Credential().IsMatch(name) && !Lookalike().IsMatch(name);

    /// <summary>True for a name such as <c>TOKEN_PROD</c> or <c>SONAR_KEY</c>, which can also hold something else.</summary>
    public static bool Suggests(string name) => Hint().IsMatch(WordBreak().Replace(name, "_"));

    /// <summary>True if any whole word of the name is a credential's, as in <c>DB_PASSWORD_PROD</c> or <c>DEPLOY_HOOK_URL</c>.</summary>
    public static bool HasWord(string name) => Includes(name) || AnyWord().IsMatch(WordBreak().Replace(name, "_"));

    /// <summary>False if the text contains no such name.</summary>
    public static bool MayBeIn(string text) => text.AsSpan().ContainsAny(Words);

    [GeneratedRegex(
        $@"({Ending}|(signing|encryption|deploy|ssh|license|master|account)[_-]?key|[_.]ps?w)\z", Options, Timeout.Infinite)]
    private static partial Regex Credential();

    /// <summary>The longer words can also end a compound, as in <c>PGPASSWORD</c>.</summary>
    [GeneratedRegex(
        "((?<![a-z])(pass|pwd?|psw|key|cred|auth|pat|hook|dsn|sig|signature|jwt)"
        + "|passw(or)?d|passphrase|secret|token|credential|authorization|apikey|webhook|oauth)s?(?![a-z])",
        Options,
        Timeout.Infinite)]
    private static partial Regex AnyWord();

    [GeneratedRegex(@"(\A|_)(pass(word)?|secret|token|key|pat|webhook)(\z|_(?!(.*_)?id\z))", Options, Timeout.Infinite)]
    private static partial Regex Hint();

    [GeneratedRegex("[.-]|(?<=[a-z])(?=[A-Z])", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex WordBreak();

    /// <summary>
    /// The argument after a switch such as <c>--no-password</c>, or after <c>-psecret</c>, is not a secret.
    /// A secret is deleted or reused by its name.
    /// </summary>
    [GeneratedRegex(
        @"\A-*(no|ask|with|use|skip)-|(by|com|ask)pass\z"
        + @"|(\A-*(delete|remove)|existing)[_-]?secret\z|\A-(?-i:p)(?!ass|wd|rivate)[a-z0-9]*\z",
        Options,
        Timeout.Infinite)]
    private static partial Regex Lookalike();
}
