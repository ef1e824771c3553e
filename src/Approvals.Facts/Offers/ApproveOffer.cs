using Approvals.Common.Text;

namespace Approvals.Facts.Offers;

/// <summary>
/// Decides whether a message, card or confirmation may offer Approve. The decision depends only on the text that the place has rendered, so
/// it also holds for custom templates and for content that a size limit has cut.
/// </summary>
/// <param name="Omission">A sentence that says what is missing; null if Approve is offered.</param>
public sealed record ApproveOffer(string? Omission)
{
    public bool IsOffered => Omission is null;

    /// <param name="content">The content of the request.</param>
    /// <param name="rendered">The text that a reader sees without opening or expanding anything.</param>
    public static ApproveOffer Of(RequestContent content, string rendered)
    {
        var text = new RenderedText(rendered);
        var warnings = content.Warnings.Count(warning => !text.Shows(Passage.OfLines(warning)));
        var description = text.CountMissing(content.Description);
        var artifacts = content.Artifacts.Sum(fact => Passage.Of(fact.Artifact).Sum(text.CountMissing));
        var pictures = content.Artifacts.Count(fact => fact.Artifact.Picture is not null);
        var values = content.KeyValues.Count(value => !text.Shows(value.Passage));
        if (content.CountedValues == 0 || !text.Shows(Passage.OfCount(content.CountedValues)))
            values += content.OtherValues.Count(value => !text.Shows(value.Passage));

        List<string> missing = content.HasTarget ? ["the request that this change is about"] : [];
        if (content.Facts.Verified is { } verified && !Passage.Of(verified).All(text.Shows))
            missing.Add("the verified claims");
        if (content.Artifacts.Any(fact => fact.Artifact.HasUnshownCode))
            missing.Add("a script or input of the command");
        if (content.HasChangedFiles)
            missing.Add("what changed in the pinned files");
        if (pictures > 0)
            missing.Add(Quantity.Of(pictures, "picture"));
        if (description > 0)
            missing.Add(Quantity.Of(description, "character") + " of the description");
        if (artifacts > 0)
            missing.Add(Quantity.Of(artifacts, "character") + " of the details");
        if (values > 0)
            missing.Add(Quantity.Of(values, "value"));
        if (warnings > 0)
            missing.Add(Quantity.Of(warnings, "warning"));
        return new ApproveOffer(missing.Count == 0 ? null : $"Not shown here: {string.Join(", ", missing)}.");
    }
}
