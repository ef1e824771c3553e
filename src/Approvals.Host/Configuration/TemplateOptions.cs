namespace Approvals.Host.Configuration;

/// <summary>The section <c>Templates</c>.</summary>
public sealed class TemplateOptions
{
    /// <summary>The directory of the operator's own templates; null: only the built-in ones are used.</summary>
    public string? Directory { get; init; }

    public static TemplateOptions Read(SectionReader section)
    {
        var options = new TemplateOptions { Directory = section.Text(nameof(Directory)) };
        if (options.Directory is { } directory && !System.IO.Directory.Exists(directory))
            section.AddError(nameof(Directory), $"points to '{directory}', which does not exist. Create the directory or correct the path");
        return options;
    }
}
