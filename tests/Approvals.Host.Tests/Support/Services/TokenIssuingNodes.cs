namespace Approvals.Host.Tests.Support.Services;

/// <summary>Two nodes on PostgreSQL that exchange approvals for tokens, at a URL with a path.</summary>
public sealed class TokenIssuingNodes : SharedServices, IDisposable
{
    public const string Issuer = "https://approvals.company.com/gate";

    public static readonly User Ci = new("ci", "ak_of_the_program_that_asks_in_these_tests");
    public static readonly User Other = new("other", "ak_of_another_program_in_these_tests_____");

    private readonly string keyFile = Path.GetTempFileName();

    public (string Key, string Value)[] Settings =>
    [
        ("PublicUrl", Issuer + "/"), ("DataProtection:KeyFile", keyFile),
        ("Auth:ApiKeys:0:Key", Ci.Token), ("Auth:ApiKeys:0:Name", Ci.Name), ("Auth:ApiKeys:0:Roles:0", "requester"),
        ("Auth:ApiKeys:1:Key", Other.Token), ("Auth:ApiKeys:1:Name", Other.Name), ("Auth:ApiKeys:1:Roles:0", "requester"),
    ];

    public override async Task InitializeAsync()
    {
        await File.WriteAllTextAsync(keyFile, "a key file of the tests with more than 32 bytes");
        var database = await PreparedDatabase.OnPostgresAsync();
        (One, Two) = (new Service("postgres", database, Settings), new Service("postgres", database, Settings));
        _ = One.Client;
        _ = Two.Client;
    }

    public void Dispose() => File.Delete(keyFile);
}
