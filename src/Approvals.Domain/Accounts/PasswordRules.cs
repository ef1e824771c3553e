using System.Text;
using Approvals.Domain.Principals;
using Approvals.Domain.Text;

namespace Approvals.Domain.Accounts;

/// <summary>The rules of NIST SP 800-63B for a password that is the only factor: a minimum length and a blocklist, but no composition rules.</summary>
public static class PasswordRules
{
    /// <summary>In Unicode code points.</summary>
    public const int MinLength = 15;

    public const int MaxLength = 256;

    /// <summary>A password needs this many characters that are not part of a blocked word, a sequence or a repetition.</summary>
    private const int MinUnpredictable = 6;

    /// <summary>The words from which the most common long passwords are built, and the name of this product.</summary>
    private static readonly string[] BlockedWords =
    [
        "password", "passw0rd", "p@ssword", "p@ssw0rd", "approvals", "approval", "administrator", "admin", "operator", "changeme", "welcome", "letmein", "iloveyou", "secret",
    ];

    /// <summary>The alphabet, digits, keyboard rows and keyboard columns. Each also counts backward.</summary>
    private static readonly string[] Sequences =
    [
        "abcdefghijklmnopqrstuvwxyz", "01234567890", "qwertyuiopasdfghjklzxcvbnm", "1q2w3e4r5t6y7u8i9o0p", "1qaz2wsx3edc4rfv5tgb6yhn", "qazwsxedcrfvtgbyhn", "!@#$%^&*()",
    ];

    /// <summary>The text to hash. Keyboards encode accented letters in different ways.</summary>
    public static string Normalize(string password) => NormalForm.Of(password, NormalizationForm.FormC);

    /// <summary>Returns why the user cannot choose this password, or null if the password is acceptable.</summary>
    public static string? FindError(string password, Principal user)
    {
        var text = Normalize(password);
        return text.EnumerateRunes().Count() switch
        {
            < MinLength => $"Use at least {MinLength} characters. A few unrelated words make a good password.",
            > MaxLength => $"Use at most {MaxLength} characters.",
            _ => IsPredictable(text.ToLowerInvariant(), user) ? "This password is too easy to guess. Avoid your name, common passwords, sequences and repetitions." : null,
        };
    }

    private static bool IsPredictable(string text, Principal user)
    {
        string[] names = [user.Name, user.Name.Split('@')[0]];
        var rest = names.Where(name => name.Length >= 3).Concat(BlockedWords).Aggregate(text, (left, word) => left.Replace(word, "", StringComparison.Ordinal));
        rest = WithoutRepetitions(rest);
        return Enumerable.Range(0, rest.Length).Count(at => at == 0 || !Continues(rest[at - 1], rest[at])) < MinUnpredictable;
    }

    /// <summary>The shortest prefix of which the text is a repetition.</summary>
    private static string WithoutRepetitions(string text) =>
        text[..Enumerable.Range(1, text.Length).FirstOrDefault(length => text.AsSpan().StartsWith(text.AsSpan(length), StringComparison.Ordinal))];

    private static bool Continues(char previous, char next) => previous == next || Array.Exists(
        Sequences, sequence => sequence.Contains($"{previous}{next}", StringComparison.Ordinal) || sequence.Contains($"{next}{previous}", StringComparison.Ordinal));
}
