namespace Approvals.Host.Tests.Support.Services;

/// <summary>Sends requests about one approval.</summary>
public sealed record Approval(Service Service, string Id)
{
    private string Path => "/api/approvals/" + Id;

    public Task<Reply> Get(User user, string below = "") => Service.GetAsync(user, Path + below);

    public Task<Reply> Approve(User user, object? body = null) => Service.PostAsync(user, Path + "/approve", body);

    public Task<Reply> Reject(User user, string reason = "not like this") => Service.PostAsync(user, Path + "/reject", new { reason });

    public Task<Reply> Post(User user, string below, object? body = null) => Service.PostAsync(user, Path + below, body);

    public Task<Reply> Delete(User user, string below) => Service.SendAsync(user, HttpMethod.Delete, Path + below);

    public async Task<Reply> Decided(User user) => (await Get(user, "/decision?wait=60")).Expect(200);
}
