namespace Approvals.Http.OpenApi;

/// <param name="Words">The allowed values when there is a fixed list of them; otherwise null.</param>
public sealed record QueryParameter(string Name, string Description, IReadOnlyList<string>? Words = null);
