using Approvals.Domain.Principals;
using Approvals.Host.Auth;
using Approvals.Host.Tests.Support;
using Approvals.Http.Authentication.Tokens;

namespace Approvals.Host.Tests.Auth;

public sealed class TokenCommandTests : IDisposable
{
    private readonly ManualTime time = new();
    private readonly StringWriter output = new();
    private readonly StringWriter errors = new();

    public void Dispose()
    {
        output.Dispose();
        errors.Dispose();
    }

    [Fact]
    public async Task Token_command_prints_a_token_that_the_service_accepts()
    {
        var jwt = new JwtOptions { SigningKey = Tokens.SecretBytes, Issuer = "us", Audience = "approvals", NameClaim = "email" };
        Run(jwt, "--name", "ann@example.com", "--roles", "requester,approver", "--groups", "security").ShouldBe(0);
        await using var pipeline = new AuthenticationPipeline(time, new() { Jwt = jwt });
        var identity = await pipeline.IdentifyAsync(output.ToString().Trim());
        identity!.Self.ShouldBe(Principal.User("ann@example.com"));
        identity.Roles.ShouldBe(Roles.Requester | Roles.Approver);
        identity.Groups.ShouldBe([Principal.Group("security")]);
        identity.Expires.ShouldBe(time.GetUtcNow() + TimeSpan.FromHours(8));
    }

    [Fact]
    public void Token_command_without_a_signing_key_prints_an_error()
    {
        Run(new(), "--name", "ann").ShouldBe(1);
        errors.ToString().ShouldContain("Auth:Jwt:SigningKey");
        output.ToString().ShouldBeEmpty();
    }

    [Theory]
    [InlineData("--roles", "approver")]
    [InlineData("--name", "ann", "--lifetime", "soon")]
    public void Token_command_with_wrong_arguments_prints_an_error(params string[] args)
    {
        Run(new() { SigningKey = Tokens.SecretBytes }, args).ShouldBe(1);
        errors.ToString().ShouldContain("--");
    }

    private int Run(JwtOptions jwt, params string[] args) => TokenCommand.Run([TokenCommand.Verb, .. args], jwt, time, output, errors);
}
