using System.Globalization;
using System.Runtime.CompilerServices;
using Approvals.Domain.Principals;

namespace Approvals.Facts.Summary;

/// <summary>
/// Text that names people, groups or services: <c>Sentence.Of($"Waiting for {group}")</c>. A page shows each principal
/// as a chip, and <see cref="ToText"/> writes it as plain text.
/// </summary>
public sealed class Sentence
{
    /// <summary>The most items in a short list.</summary>
    public const int MaxListed = 6;

    private Sentence(IReadOnlyList<Part> parts) => Parts = parts;

    public static Sentence Empty { get; } = new([]);

    public IReadOnlyList<Part> Parts { get; }

    public bool IsEmpty => Parts.Count == 0;

    /// <param name="text">An interpolated string. Its values can be principals, sentences, strings and integers.</param>
    public static Sentence Of(Builder text) => new(text.Parts);

    /// <summary>A sentence that names nobody.</summary>
    public static Sentence Plain(string? text) => Of($"{text}");

    /// <summary>Joins the items that are not empty.</summary>
    public static Sentence Join(string separator, IEnumerable<Sentence> items)
    {
        var builder = new Builder(0, 0);
        foreach (var (index, item) in items.Where(item => !item.IsEmpty).Index())
        {
            builder.AppendLiteral(index == 0 ? "" : separator);
            builder.AppendFormatted(item);
        }

        return Of(builder);
    }

    /// <summary>Lists every item: <c>a, b and c</c>.</summary>
    public static Sentence List(IEnumerable<Sentence> items, string conjunction = "and")
    {
        var all = items.ToList();
        return all.Count <= 1 ? Join("", all) : Of($"{Join(", ", all[..^1])} {conjunction} {all[^1]}");
    }

    /// <summary>Lists principals. Beyond <paramref name="most"/> items, the last one counts the rest: <c>a and 5 more</c>.</summary>
    public static Sentence List(IEnumerable<Principal> principals, string conjunction = "and", int most = int.MaxValue)
    {
        var all = principals.ToList();
        var named = all.Count <= most ? all : all[..(most - 1)];
        var items = named.Select(principal => Of($"{principal}"));
        return List(named.Count == all.Count ? items : items.Append(Of($"{all.Count - named.Count} more")), conjunction);
    }

    /// <summary>Lists a few principals, and counts the rest.</summary>
    public static Sentence ShortList(IEnumerable<Principal> principals) => List(principals, most: MaxListed);

    /// <summary>Capitalizes the first word, unless it is the name of a principal.</summary>
    public Sentence Capitalized() => Parts is [{ Text: { } start }, ..]
        ? new Sentence([new Part(char.ToUpperInvariant(start[0]) + start[1..], null), .. Parts.Skip(1)])
        : this;

    /// <summary>The sentence for places without markup, where groups and services are marked: <c>security (group)</c>.</summary>
    public string ToText(ShownNames names) => ToText(names.Text);

    public string ToText(Func<Principal, string> writeName) =>
        string.Concat(Parts.Select(part => part.Principal is { } named ? writeName(named) : part.Text));

    public override string ToString() => ToText(ShownNames.Alone);

    /// <summary>Either a text that is not empty, or a principal.</summary>
    public sealed record Part(string? Text, Principal? Principal);

    /// <summary>Collects the parts of an interpolated string.</summary>
    [InterpolatedStringHandler]
    public sealed class Builder(int literalLength, int formattedCount)
    {
        internal List<Part> Parts { get; } = new(literalLength == 0 ? formattedCount : (2 * formattedCount) + 1);

        /// <summary>Adjacent texts are merged, so that a secret that spans them is still recognized and masked.</summary>
        public void AppendLiteral(string? text)
        {
            if (string.IsNullOrEmpty(text))
                return;
            if (Parts is [.., { Text: { } before }])
                Parts[^1] = new Part(before + text, null);
            else
                Parts.Add(new Part(text, null));
        }

        public void AppendFormatted(string? text) => AppendLiteral(text);

        public void AppendFormatted(long number) => AppendLiteral(number.ToString(CultureInfo.InvariantCulture));

        public void AppendFormatted(Principal principal) => Parts.Add(new Part(null, principal));

        public void AppendFormatted(Sentence? sentence)
        {
            foreach (var part in sentence?.Parts ?? [])
            {
                if (part.Principal is { } principal)
                    AppendFormatted(principal);
                else
                    AppendLiteral(part.Text);
            }
        }
    }
}
