using System.Globalization;
using System.Text.RegularExpressions;

namespace Approvals.Web.Components;

/// <summary>A time, a reference to a request, or the text between them.</summary>
public sealed partial record ServerTextPart(string Text)
{
    private const string RequestPrefix = "request ";

    public Guid? RequestId { get; private init; }

    public DateTimeOffset? Time { get; private init; }

    /// <remarks>A split by a pattern with one group returns the matches at the odd indexes.</remarks>
    public static IEnumerable<ServerTextPart> Split(string text) =>
        Reference().Split(text).Select((part, index) => int.IsOddInteger(index) ? OfMatch(part) : new ServerTextPart(part));

    private static ServerTextPart OfMatch(string text)
    {
        if (text.StartsWith(RequestPrefix, StringComparison.Ordinal))
            return new(text) { RequestId = Guid.Parse(text[RequestPrefix.Length..]) };
        var isValid = DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, out var time);
        return new(text) { Time = isValid ? time : null };
    }

    [GeneratedRegex(
        @"(?<reference>request [0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|2[0-9]{3}-[0-9-]{5}T[0-9:]{8}(\.[0-9]{1,7})?Z)",
        RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Reference();
}
