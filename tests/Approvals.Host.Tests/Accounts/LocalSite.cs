using System.Net.Http.Json;
using Approvals.Application.Accounts;
using Approvals.Application.People;
using Approvals.Channels.Email;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Storage;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Host.Tests.Accounts;

/// <summary>A server in the Production environment on a new database, with the calls that tests of local accounts share.</summary>
internal sealed class LocalSite(BrowserTestHost host) : IAsyncDisposable
{
    public const string PublicUrl = "http://approvals.example.com";
    public const string Password = "walnut ferry lantern";
    public const string OtherPassword = "granite meadow violin";

    public static readonly string Operator = Testing.Tokens.Create("op@example.com", ["operator", "requester", "auditor"], []);

    public static TheoryData<string> Providers => ["sqlite", "postgres"];

    public BrowserTestHost Host => host;

    public Invitations Invitations => host.Services.GetRequiredService<Invitations>();

    public DatabaseOptions Database => host.Services.GetRequiredService<DatabaseOptions>();

    public static async Task<LocalSite> StartAsync(string provider, params (string Key, string Value)[] settings) => new(BrowserTestHost.StartIn(
        "Production", provider == "sqlite" ? settings : [("Database:Provider", provider), ("Database:ConnectionString", await PreparedDatabase.OnPostgresAsync()), .. settings]));

    /// <summary>Starts a server that sends its emails to the mailbox.</summary>
    public static Task<LocalSite> StartAsync(string provider, Mailbox mailbox, params (string Key, string Value)[] settings) =>
        StartAsync(provider, mailbox, _ => { }, settings);

    public static async Task<LocalSite> StartAsync(
        string provider, Mailbox mailbox, Action<IServiceCollection> changeServices, params (string Key, string Value)[] settings)
    {
        List<(string, string)> all = [("PublicUrl", PublicUrl), ("Channels:Email:Host", "127.0.0.1"), .. settings];
        if (provider != "sqlite")
            all.AddRange([("Database:Provider", provider), ("Database:ConnectionString", await PreparedDatabase.OnPostgresAsync())]);
        return new(BrowserTestHost.StartIn(
            "Production", services => changeServices(services.AddSingleton<IMailTransport>(mailbox)), [.. all]));
    }

    public static Task<BrowserResponse> ForgotAsync(BrowserClient browser, string name) =>
        SubmitAsync(browser, "/forgot-password", ("name", name));

    /// <summary>Loads the page that a form has redirected to.</summary>
    public static Task<BrowserResponse> FollowAsync(BrowserClient browser, BrowserResponse redirect)
    {
        redirect.Status.ShouldBe(303, redirect.Text);
        return browser.GetAsync(redirect.Header("Location")!);
    }

    public static async Task<BrowserResponse> SubmitAsync(BrowserClient browser, string path, params (string Name, string Value)[] fields) =>
        await browser.PostFormAsync(path, [await browser.FormTokenAsync(path.StartsWith("/invite/", StringComparison.Ordinal) || path is "/sign-in" or "/forgot-password" ? "/sign-in" : "/settings"), .. fields], ("Sec-Fetch-Site", "same-origin"));

    public static Task<BrowserResponse> SignInAsync(BrowserClient browser, string name, string password) => SubmitAsync(browser, "/sign-in", ("name", name), ("password", password));

    public async Task<BrowserResponse> CallAsync(string token, HttpMethod method, string path, object? body = null)
    {
        using var client = host.Visitor();
        return await client.SendAsync(method, path, body is null ? null : JsonContent.Create(body), ("Authorization", "Bearer " + token));
    }

    /// <returns>The path of the link.</returns>
    public async Task<string> InviteAsync(string name, string[]? roles = null, string[]? groups = null)
    {
        var answer = await CallAsync(Operator, HttpMethod.Post, "/api/invitations", new { name, roles, groups });
        answer.Status.ShouldBe(201, answer.Text);
        return new Uri(answer.Json.GetProperty("url").GetString()!).AbsolutePath;
    }

    /// <summary>Invites the user and returns the browser that has used the link.</summary>
    public async Task<BrowserClient> JoinAsync(string name, string[]? roles = null, string[]? groups = null, string password = Password)
    {
        var browser = host.Visitor();
        (await SubmitAsync(browser, await InviteAsync(name, roles, groups), ("password", password))).Status.ShouldBe(303);
        return browser;
    }

    /// <summary>Adds a requester and approver who has a full name.</summary>
    public async Task<BrowserClient> JoinWithFullNameAsync(string name, string displayName)
    {
        string[] roles = ["requester", "approver"];
        var invited = await CallAsync(Operator, HttpMethod.Post, "/api/invitations", new { name, displayName, roles });
        invited.Status.ShouldBe(201, invited.Text);
        var browser = host.Visitor();
        var link = new Uri(invited.Json.GetProperty("url").GetString()!).AbsolutePath;
        (await SubmitAsync(browser, link, ("password", Password))).Status.ShouldBe(303);
        return browser;
    }

    /// <returns>The API path of the request.</returns>
    public async Task<string> AskAsync(params string[] approvers) =>
        "/api/approvals/" + (await CallAsync(Operator, HttpMethod.Post, "/api/approvals", new { title = "Deploy", approvers })).Json.GetProperty("id").GetString();

    public async Task<string?> FullNameAsync(string name)
    {
        var user = Principal.User(name);
        var names = await host.Services.GetRequiredService<IDisplayNames>().FindAsync([user], TimeProvider.System.GetUtcNow(), default);
        return names.GetValueOrDefault(user);
    }

    public async Task<object?> SqlAsync(string sql)
    {
        await using System.Data.Common.DbConnection connection = Database.Provider == "sqlite"
            ? new SqliteConnection(Database.ConnectionString + ";Pooling=False")
            : new NpgsqlConnection(Database.ConnectionString + ";Pooling=false");
        await connection.OpenAsync();
        await using var command = connection.CreateCommand();
#pragma warning disable CA2100 // The statements are those of tests.
        command.CommandText = sql;
#pragma warning restore CA2100
        return await command.ExecuteScalarAsync();
    }

    /// <summary>Moves the times in a column into the past, because these limits use the clock of the database.</summary>
    public Task AgeAsync(string table, string column, TimeSpan by) => SqlAsync(FormattableString.Invariant(
        $"UPDATE {table} SET {column} = {column} - {(Database.Provider == "sqlite" ? $"{(long)by.TotalMilliseconds}" : $"interval '{(long)by.TotalSeconds} seconds'")}"));

    public ValueTask DisposeAsync() => host.DisposeAsync();
}
