using System.Security.Cryptography;
using System.Text;
using System.Xml.Linq;
using Approvals.Application.Journal;
using Approvals.Application.Signing;
using Approvals.Host.Auth.Sessions;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Migrations;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Storage;
using Approvals.Testing;
using Dapper;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Auth;

/// <summary>A SQLite server with neither a key file nor a certificate in its settings.</summary>
[Trait("Tier", "CI")]
public sealed class GeneratedKeyFileTests : IDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-generated-key-").FullName;

    private string Database => Path.Combine(directory, "approvals.db");

    private string KeyFile => Database + ".key";

    private string Backup => Path.Combine(directory, "backup.db");

    private (string, string) Connection => ("Database:ConnectionString", $"Data Source={Database}");

    public void Dispose() => Directory.Delete(directory, recursive: true);

    [Fact]
    public async Task Upgrade_leaves_no_plaintext_key_in_any_file_and_keeps_the_keys_usable()
    {
        File.Copy(StoredFormatTests.PathOf(9, "sqlite.db"), Database);
        var secret = await LeaveCopiesOfTheKeyInFreePagesAsync();
        FilesWith(secret).ShouldBe([Database]);

        await using var site = Start();
        await RunAsync("db", "backup", Backup);

        FilesWith(secret).ShouldBeEmpty();
        (await site.Host.Services.GetRequiredService<ReceiptKeys>().KnownAsync(default))[0].CanSign.ShouldBeTrue();
        if (!OperatingSystem.IsWindows())
            File.GetUnixFileMode(KeyFile).ShouldBe(UnixFileMode.UserRead | UnixFileMode.UserWrite);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Losing_the_file_ends_sessions_and_keeps_requests_and_receipts(bool isRestored)
    {
        CreateDatabase();
        string request, receipt, history, session;
        await using (var site = Start())
        {
            (await site.JoinAsync("ann@example.com", ["approver"])).Dispose();
            request = await site.AskAsync("user:bob");
            var bob = Testing.Tokens.Create("bob", ["approver"], []);
            (await site.CallAsync(bob, HttpMethod.Post, request + "/approve")).Status.ShouldBe(200);
            (receipt, history) = (await ReadAsync(site, request + "/receipt"), await ReadAsync(site, request + "/audit"));
            session = site.Host.Services.GetDataProtector("test").Protect("session");
            (await site.SqlAsync("SELECT count(*) FROM token_keys")).ShouldBe(0L, "a start generates no RSA key");
            await RunAsync("db", "backup", Backup);
        }

        FilesWith("<masterKey").ShouldBeEmpty();
        if (isRestored)
        {
            File.Delete(KeyFile);
            (await RunAsync("db", "restore", Backup)).ShouldContain("Discarded session key");
        }
        else
        {
            await File.WriteAllBytesAsync(KeyFile, []);
        }

        await using var restarted = Start();
        var services = restarted.Host.Services;
        Should.Throw<CryptographicException>(() => services.GetDataProtector("test").Unprotect(session));
        (await ReadAsync(restarted, request + "/audit")).ShouldBe(history);
        var published = await services.GetRequiredService<ReceiptKeys>().PublicAsync(default);
        published.PayloadOf(receipt).ShouldNotBeNull();
        published.PayloadOf(await ReadAsync(restarted, request + "/receipt")).ShouldNotBeNull();
        using var ann = restarted.Host.Visitor();
        (await LocalSite.SignInAsync(ann, "ann@example.com", LocalSite.Password)).Status.ShouldBe(303);
        (await ann.GetAsync("/settings")).Status.ShouldBe(200);
        (await RunAsync("doctor")).Contains("cannot be decrypted", StringComparison.Ordinal).ShouldBe(!isRestored);
    }

    [Fact]
    public async Task Configured_key_file_takes_over_the_keys()
    {
        CreateDatabase();
        var session = await ProtectAsync();
        var configured = Path.Combine(directory, "configured");
        await File.WriteAllTextAsync(configured, new string('k', 48));
        await using (var takeover = KeysWith(("DataProtection:KeyFile", configured)))
            await takeover.GetRequiredService<StoredKeyEncryption>().RunAsync(default);
        File.Delete(KeyFile);

        await using var later = KeysWith(("DataProtection:KeyFile", configured));

        later.GetDataProtector("test").Unprotect(session).ShouldBe("session");
    }

    [Fact]
    public async Task Copy_prints_the_setting_with_which_PostgreSQL_reads_the_keys()
    {
        CreateDatabase();
        var session = await ProtectAsync();
        var target = await SharedPostgres.CreateDatabaseAsync();

        (await RunAsync("db", "copy", "--to", "postgres:" + target)).ShouldContain($"DataProtection__KeyFile={KeyFile}");

        await using var node = ServicesOf([.. Postgres(target), ("DataProtection:KeyFile", KeyFile)]);
        node.GetDataProtector("test").Unprotect(session).ShouldBe("session");
    }

    [Fact]
    public async Task PostgreSQL_node_encrypts_the_existing_keys_when_it_is_given_a_key_file()
    {
        var database = Postgres(await PreparedDatabase.OnPostgresAsync());
        await using var plain = ServicesOf(database);
        var session = plain.GetDataProtector("test").Protect("session");
        await File.WriteAllTextAsync(KeyFile, new string('k', 48));
        await using var node = ServicesOf([.. database, ("DataProtection:KeyFile", KeyFile)]);

        await node.GetRequiredService<StoredKeyEncryption>().RunAsync(default);

        (await node.GetRequiredService<IProtectionKeys>().AllAsync(default)).ShouldHaveSingleItem().ShouldNotContain("<masterKey");
        node.GetDataProtector("test").Unprotect(session).ShouldBe("session");
    }

    [Fact]
    public async Task Stored_key_names_no_version_that_an_older_server_would_refuse()
    {
        CreateDatabase();
        await ProtectAsync();
        await using var services = KeysWith();

        var key = XElement.Parse((await services.GetRequiredService<IProtectionKeys>().AllAsync(default)).ShouldHaveSingleItem());

        key.Descendants().Attributes("decryptorType").ShouldHaveSingleItem().Value
            .ShouldBe("Approvals.Host.Auth.Sessions.KeyFileEncryption+Decryptor, Approvals.Host");
    }

    [Fact]
    public async Task Doctor_generates_no_key_file()
    {
        CreateDatabase();
        await ProtectAsync();
        File.Delete(KeyFile);

        (await RunAsync("doctor")).ShouldContain("cannot be decrypted");

        File.Exists(KeyFile).ShouldBeFalse();
    }

    private static (string, string)[] Postgres(string connectionString) =>
        [("Database:Provider", "postgres"), ("Database:ConnectionString", connectionString), ("Cluster:Remoting:Host", "127.0.0.1")];

    private static ServiceProvider ServicesOf((string, string)[] settings)
    {
        var read = Settings.Read([TestLimits.Setting, .. settings]);
        return new ServiceCollection().AddLogging().AddStorage(read.Database).AddKeyProtection(read).BuildServiceProvider();
    }

    private static async Task<string> ReadAsync(LocalSite site, string path)
    {
        var response = await site.CallAsync(LocalSite.Operator, HttpMethod.Get, path);
        response.Status.ShouldBe(200, response.Text);
        return response.Text;
    }

    private ServiceProvider KeysWith(params (string, string)[] settings) => ServicesOf([Connection, .. settings]);

    private void CreateDatabase() => PreparedDatabase.OnSqlite(directory).ShouldEndWith(Database);

    private async Task<string> ProtectAsync()
    {
        await using var services = KeysWith();
        await services.GetRequiredService<ISchema>().PrepareAsync(default);
        return services.GetDataProtector("test").Protect("session");
    }

    private LocalSite Start() => new(BrowserTestHost.StartIn("Production", Connection, ("PublicUrl", LocalSite.PublicUrl)));

    private async Task<string> RunAsync(params string[] command)
    {
        using var output = new StringWriter();
        var code = await OperatorCommands.RunAsync(command, () => Settings.Read(TestLimits.Setting, Connection), output, output);
        if (command is not ["doctor"])
            code.ShouldBe(ExitCodes.Ok, output.ToString());
        return output.ToString();
    }

    /// <returns>The secret of the key.</returns>
    private async Task<string> LeaveCopiesOfTheKeyInFreePagesAsync()
    {
        await using var connection = new SqliteConnection($"Data Source={Database};Pooling=false");
        await connection.OpenAsync();
        await connection.ExecuteAsync("""
            PRAGMA secure_delete=OFF;
            CREATE TABLE dropped AS
              WITH RECURSIVE copies (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM copies WHERE n < 2000)
              SELECT xml FROM data_protection_keys, copies;
            DROP TABLE dropped;
            """);
        var key = XElement.Parse(await connection.QuerySingleAsync<string>("SELECT xml FROM data_protection_keys"));
        return key.Descendants("value").Single().Value;
    }

    /// <summary>Skips the empty lock file, which a running server does not share.</summary>
    private List<string> FilesWith(string text) =>
    [
        .. Directory.GetFiles(directory).Where(file => new FileInfo(file).Length > 0)
            .Where(file => File.ReadAllBytes(file).AsSpan().IndexOf(Encoding.ASCII.GetBytes(text)) >= 0),
    ];
}
