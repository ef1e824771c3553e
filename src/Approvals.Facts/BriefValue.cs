using System.Text.Json;
using Approvals.Common.Json;
using Approvals.Common.Text;
using Approvals.Domain.Context;
using Approvals.Domain.Requests;
using Approvals.Facts.Artifacts;

namespace Approvals.Facts;

/// <summary>How a value is shown in large type.</summary>
public abstract record BriefValue
{
    private BriefValue()
    {
    }

    /// <summary>The context has no value at the path that the policy names.</summary>
    public sealed record Missing : BriefValue;

    /// <summary>A value as text.</summary>
    /// <param name="Label">Says what the text is, if it could be read as something else; otherwise null.</param>
    public sealed record Plain(string Text, string? Label = null) : BriefValue
    {
        /// <summary>True if the text has a currency.</summary>
        public bool IsAmount { get; init; }
    }

    /// <summary>A time, which the page writes in the zone of its reader.</summary>
    public sealed record Moment(DateTimeOffset At) : BriefValue;

    /// <summary>An address that is safe to open.</summary>
    public sealed record Link(string Url) : BriefValue
    {
        /// <returns>Null unless the value is an http or https URL without a masked secret.</returns>
        internal static Link? Of(JsonElement value) =>
            value.AsString() is { } url && WebAddress.IsValid(url) && !Credentials.Markers().IsMatch(url) ? new Link(url) : null;
    }

    /// <summary>A short object or list, or a short value that does not fit its kind.</summary>
    public sealed record Json(string Text) : BriefValue;

    /// <summary>A pair of short values that differ.</summary>
    /// <param name="Before">Null if there was no value.</param>
    /// <param name="Now">Null if the value is removed.</param>
    public sealed record Replaced(FactText? Before, FactText? Now) : BriefValue;

    /// <summary>A pair of short values that are equal.</summary>
    public sealed record Unchanged(FactText Value) : BriefValue;

    /// <summary>A value that is displayed in full, in its own format.</summary>
    public sealed record Known(Artifact Artifact) : BriefValue;
}
