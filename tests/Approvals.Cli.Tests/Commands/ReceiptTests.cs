using System.Net;
using Approvals.Cli.Tests.Support;
using Approvals.Client.Tests.Support;

namespace Approvals.Cli.Tests.Commands;

public sealed class ReceiptTests : IDisposable
{
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("approvals-cli-");

    public void Dispose() => folder.Delete(recursive: true);

    [Fact]
    public async Task Receipt_is_verified_with_a_key_file_and_without_the_network()
    {
        var signed = SignedReceipt.Make();
        var service = new FakeService();
        var run = await Run.Async(service, "receipt", "verify", FileOf(signed.Text), "--jwks", FileOf(signed.KeySet));
        run.Exit.ShouldBe(0, run.Error);
        run.Output.ShouldContain("approve by user:ann");
        run = await Run.Async(service, signed.Text, CancellationToken.None, "receipt", "verify", "-", "--jwks", FileOf(signed.KeySet), "-o", "json");
        run.Output.ShouldStartWith($$"""{"approvalId":"{{FakeService.Id}}","outcome":"approved",""");
        service.Calls.ShouldBeEmpty();
    }

    [Fact]
    public async Task Refused_receipt_says_why()
    {
        var signed = SignedReceipt.Make();
        var keys = FileOf(signed.KeySet);
        (await VerifyAsync(signed.Text[..^4] + "AAAA", keys)).ShouldBe(new Run(1, "", "Receipt verification failed: The signature does not match the content of the receipt.\n"));
        (await VerifyAsync("nonsense", keys)).Error.ShouldContain("expected a compact JWS with three parts");
        (await VerifyAsync(signed.Text, FileOf(SignedReceipt.Make().KeySet))).Error.ShouldContain("The key set does not contain the key");
        (await VerifyAsync(signed.Text, keys + ".absent")).Error.ShouldContain("Could not find file");
    }

    [Theory]
    [InlineData("GET /.well-known/jwks.json", "Bearer secret")]
    [InlineData("GET /keys", null, "--jwks", "https://elsewhere/keys")]
    public async Task Keys_come_from_the_service_or_from_an_address_that_receives_no_token(string call, string? authorization, params string[] options)
    {
        var signed = SignedReceipt.Make();
        var service = new FakeService().On(call, signed.KeySet);
        (await Run.Async(service, ["receipt", "verify", FileOf(signed.Text), .. options])).Exit.ShouldBe(0);
        var asked = service.Calls.ShouldHaveSingleItem();
        (asked.Line, asked.Authorization).ShouldBe((call, authorization));
    }

    [Fact]
    public async Task Keys_are_not_taken_from_an_address_that_nobody_named()
    {
        var service = new FakeService().On("GET /keys", "https://elsewhere/keys", HttpStatusCode.PermanentRedirect);
        (await Run.Async(service, "receipt", "verify", FileOf(SignedReceipt.Make().Text), "--jwks", "http://elsewhere/keys"))
            .ShouldBe(new Run(1, "", "http://elsewhere/keys redirects to https://elsewhere/keys. If you trust that URL, use it instead.\n"));
    }

    [Fact]
    public async Task Receipt_is_printed_as_it_is()
    {
        var service = new FakeService().On($"GET /api/approvals/{FakeService.Id}/receipt", "a.b.c", type: "application/jose");
        (await Run.Async(service, "receipt", "get", FakeService.Id)).ShouldBe(new Run(0, "a.b.c\n", ""));
    }

    private Task<Run> VerifyAsync(string receipt, string keys) => Run.Async(new FakeService(), "receipt", "verify", FileOf(receipt), "--jwks", keys);

    private string FileOf(string text)
    {
        var path = Path.Combine(folder.FullName, Guid.NewGuid().ToString("N"));
        File.WriteAllText(path, text);
        return path;
    }
}
