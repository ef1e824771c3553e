namespace Approvals.Host.Tests.Support.Services;

public sealed record StreamedMessage(string Type, string Id, int Version, long Position);
