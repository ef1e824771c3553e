namespace Approvals.Host.Tests.EndToEnd;

public sealed record StreamedMessage(string Type, string Id, int Version, long Position);
