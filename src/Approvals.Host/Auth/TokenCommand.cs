using Approvals.Host.Configuration;
using Approvals.Http.Authentication.Tokens;

namespace Approvals.Host.Auth;

/// <summary>
/// The command <c>token --name ann@example.com [--roles requester,approver] [--groups security] [--lifetime 8h]</c> prints a JWT signed with
/// <c>Auth:Jwt:SigningKey</c>. It is for operators, who have that key, and for trying out the service.
/// </summary>
public static class TokenCommand
{
    public const string Verb = "token";

    private static readonly TimeSpan DefaultLifetime = TimeSpan.FromHours(8);

    public static bool IsRequested(string[] args) => args is [Verb, ..];

    /// <returns>The exit code.</returns>
    public static int Run(string[] args, JwtOptions jwt, TimeProvider time, TextWriter output, TextWriter errors)
    {
        var arguments = new ConfigurationBuilder().AddCommandLine(args[1..]).Build();
        var lifetime = DefaultLifetime;
        var error = jwt.SigningKey is null ? "Cannot create a token because Auth:Jwt:SigningKey is not set."
            : arguments["name"] is null ? "Usage: token --name NAME [--roles requester,approver] [--groups NAME,NAME] [--lifetime 8h]"
            : arguments["lifetime"] is { } text && !Duration.TryParse(text, out lifetime) ? "--lifetime must be a duration, such as 8h."
            : null;
        if (error is not null)
        {
            errors.WriteLine(error);
            return 1;
        }

        output.WriteLine(TokenIssuer.Make(jwt, arguments["name"]!, ListOf(arguments["roles"]), ListOf(arguments["groups"]), lifetime, time));
        return 0;
    }

    private static string[] ListOf(string? text) =>
        (text ?? "").Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
}
