using System.Buffers;
using System.Security.Cryptography;

namespace Approvals.Application.Keys;

/// <summary>
/// The text of an API key. Its 238 random bits cannot be guessed, so it is enough to store a plain digest. All generated keys have the same form, so
/// that the database is not asked for texts that cannot be a key.
/// </summary>
public static class ApiKeySecret
{
    public const string Prefix = "ak_";

    private const string Alphabet = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

    private static readonly SearchValues<char> Letters = SearchValues.Create(Alphabet);

    private const int RandomLength = 40;

    private const int ShownLength = 5;

    public static string New() => Prefix + RandomNumberGenerator.GetString(Alphabet, RandomLength);

    /// <summary>The part by which people recognise a key. The rest is still far too long to be guessed.</summary>
    public static string PrefixOf(string key) => key[..(Prefix.Length + ShownLength)];

    public static bool HasForm(ReadOnlySpan<char> text) =>
        text.Length == Prefix.Length + RandomLength && text.StartsWith(Prefix, StringComparison.Ordinal)
        && !text[Prefix.Length..].ContainsAnyExcept(Letters);
}
