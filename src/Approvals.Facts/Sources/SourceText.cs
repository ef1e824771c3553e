using Approvals.Common.Checkouts;
using Approvals.Common.Text;
using Approvals.Domain.Requests;
using Approvals.Domain.Starting;

namespace Approvals.Facts.Sources;

/// <summary>The texts of a <see cref="Source"/>, each on one line, with secrets masked and hidden characters marked.</summary>
public static class SourceText
{
    /// <summary>Identifies a request in a list, such as <c>shop-production: Skip 3-D Secure</c>.</summary>
    /// <returns>Null if the request has no source.</returns>
    public static string? ChangeOf(ApprovalRequest request)
    {
        if (request.Source is not { Head: var head })
            return null;
        var subject = SubjectOf(head) ?? $"commit {CheckoutReport.Short(head.Id)}";
        return ServiceOf(request) is { } service ? $"{service}: {subject}" : subject;
    }

    /// <summary>The masked title and the change, for a place that names a request in one line.</summary>
    public static string HeadingOf(ApprovalRequest request) => AppendChange(Credentials.Mask(request.Title), request);

    /// <summary>The title comes first, so that a place that shortens the line shows as much of it as without a source.</summary>
    public static string AppendChange(string title, ApprovalRequest request) =>
        ChangeOf(request) is { } change ? $"{title} · {change}" : title;

    /// <summary>The concurrency value, unless a workflow generated it.</summary>
    public static string? ServiceOf(ApprovalRequest request) => GroupKey.Of(request) is null ? null : LineOf(request.Concurrency);

    public static string? SubjectOf(SourceCommit commit) => LineOf(commit.Subject);

    /// <summary>The repository's path, such as <c>acme/shop</c>.</summary>
    public static string? RepositoryOf(Source source) => LineOf(RepositoryUrl.Parse(source.Repository)?.Path);

    public static string? RefOf(Source source) => LineOf(source.Ref);

    private static string? LineOf(string? text) => text is null ? null : NoticeText.Line(text, int.MaxValue);
}
