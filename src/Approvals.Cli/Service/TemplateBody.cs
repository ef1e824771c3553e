namespace Approvals.Cli.Service;

internal sealed record TemplateBody(string Template, string Channel)
{
    public string? Part { get; init; }

    public string? Source { get; init; }

    public Guid? ApprovalId { get; init; }
}
