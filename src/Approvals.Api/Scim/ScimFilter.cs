using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace Approvals.Api.Scim;

/// <summary>
/// A filter of SCIM (RFC 7644, 3.4.2.2), such as <c>userName eq "ann" and active eq true</c>. Our own, because no maintained library for .NET has one.
/// </summary>
public abstract record ScimFilter
{
    private ScimFilter()
    {
    }

    /// <param name="resource">Its property names are compared without regard to case.</param>
    public abstract bool Matches(JsonObject resource);

    /// <exception cref="ScimException">The text is not a filter.</exception>
    public static ScimFilter Parse(string text)
    {
        var reader = new ScimFilterReader(text, ScimException.InvalidFilter);
        var filter = reader.ReadFilter();
        reader.ExpectEnd();
        return filter;
    }

    /// <summary>The comparisons of which each must hold, so that an index can find the few resources that may match.</summary>
    public virtual IEnumerable<Comparison> Required => [];

    /// <summary>Every path that the filter compares.</summary>
    public abstract IEnumerable<ScimPath> Paths { get; }

    public sealed record And(ScimFilter Left, ScimFilter Right) : ScimFilter
    {
        public override IEnumerable<Comparison> Required => Left.Required.Concat(Right.Required);

        public override IEnumerable<ScimPath> Paths => Left.Paths.Concat(Right.Paths);

        public override bool Matches(JsonObject resource) => Left.Matches(resource) && Right.Matches(resource);
    }

    public sealed record Or(ScimFilter Left, ScimFilter Right) : ScimFilter
    {
        public override IEnumerable<ScimPath> Paths => Left.Paths.Concat(Right.Paths);

        public override bool Matches(JsonObject resource) => Left.Matches(resource) || Right.Matches(resource);
    }

    public sealed record Not(ScimFilter Inner) : ScimFilter
    {
        public override IEnumerable<ScimPath> Paths => Inner.Paths;

        public override bool Matches(JsonObject resource) => !Inner.Matches(resource);
    }

    /// <summary><c>title pr</c>, and <c>emails[type eq "work"]</c> without a comparison behind it.</summary>
    public sealed record Present(ScimPath Path) : ScimFilter
    {
        public override IEnumerable<ScimPath> Paths => [Path];

        public override bool Matches(JsonObject resource) => Path.ValuesIn(resource).Any();
    }

    /// <param name="Operator">In small letters.</param>
    /// <param name="Value">A text, <c>true</c>, <c>false</c> or a number as it is written; null for <c>null</c>.</param>
    public sealed record Comparison(ScimPath Path, string Operator, string? Value) : ScimFilter
    {
        public string? Value { get; } = Value is null ? null : Compose(Value);

        public override IEnumerable<Comparison> Required => Operator == "eq" ? [this] : [];

        public override IEnumerable<ScimPath> Paths => [Path];

        public override bool Matches(JsonObject resource)
        {
            var values = Path.ValuesIn(resource).Select(TextOf).ToList();
            return Operator switch
            {
                "eq" => Value is null ? values.Count == 0 : values.Exists(IsEqual),
                "ne" => Value is null ? values.Count > 0 : !values.Exists(IsEqual),
                "co" => values.Exists(value => value.Contains(Value ?? "", Letters)),
                "sw" => values.Exists(value => value.StartsWith(Value ?? "", Letters)),
                "ew" => values.Exists(value => value.EndsWith(Value ?? "", Letters)),
                "gt" => values.Exists(value => Order(value) > 0),
                "ge" => values.Exists(value => Order(value) >= 0),
                "lt" => values.Exists(value => Order(value) < 0),
                _ => values.Exists(value => Order(value) <= 0),
            };
        }

        /// <summary>Only ids are compared with regard to case (RFC 7643, 3.1).</summary>
        private StringComparison Letters => Path.Is("id") || Path.Is("externalId") || Path.Is("members") || Path.Is("members", "value") ? StringComparison.Ordinal : StringComparison.OrdinalIgnoreCase;

        private bool IsEqual(string value) => string.Equals(value, Value, Letters);

        private int Order(string value) => IsTime(value, out var left) && IsTime(Value, out var right) ? left.CompareTo(right) : string.Compare(value, Value, Letters);

        private static bool IsTime(string? text, out DateTimeOffset time) =>
            DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out time) && text!.Contains('-', StringComparison.Ordinal);

        private static string TextOf(JsonNode value) => value.GetValueKind() == JsonValueKind.String ? Compose(value.GetValue<string>()) : value.ToJsonString();

        /// <summary>Joins letters with their marks, as in the names of principals.</summary>
        private static string Compose(string text) => System.Text.Ascii.IsValid(text) ? text : text.Normalize();
    }
}
