using System.Text;

namespace Approvals.Facts.Artifacts;

/// <summary>Writes an artifact as plain text, for messages.</summary>
public static class ArtifactText
{
    /// <summary>The fields and blocks, without the summary and the warnings.</summary>
    public static string Of(Artifact artifact)
    {
        var fields = string.Concat(artifact.Fields.Select(field => $"{field.Key}: {field.Value}\n"));
        var text = new StringBuilder(artifact.HasFieldsLast ? "" : fields);
        foreach (var block in artifact.Blocks)
        {
            if (text.Length > 0)
                text.Append('\n');
            if (block.Heading is { } heading)
                text.Append("▸ ").Append(heading).Append('\n');
            text.Append(block.Text);
            if (text is [.., not '\n'])
                text.Append('\n');
            if (block.Omission is { } omission)
                text.Append("… ").Append(omission).Append('\n');
        }

        if (artifact.Omission is { } rest)
            text.Append("… ").Append(rest).Append('\n');
        if (artifact.HasFieldsLast)
            text.Append('\n').Append(fields);
        return text.ToString().TrimEnd('\r', '\n');
    }
}
