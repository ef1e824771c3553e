namespace Approvals.Api.Deliveries;

/// <param name="Parts">The rendered texts by the name of their part, such as subject, text and html.</param>
public sealed record PreviewView(string Template, string Channel, IReadOnlyDictionary<string, string> Parts);
