using System.CommandLine;
using Approvals.Cli.Login;
using Approvals.Cli.Output;
using Approvals.Cli.Service;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals login</c>, <c>logout</c> and <c>whoami</c>.</summary>
internal static class LoginCommands
{
    private const string CallerPath = "api/me";

    public static Command Login(Session session)
    {
        var fromInput = new Option<bool>("--with-token") { Description = "Read the API key or JWT from standard input." };
        var command = new Command("login", "Check an API key and save it with the server URL, so that other commands need neither.") { fromInput };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var path = session.LoginPath ?? throw new UsageException("There is no directory for the login. Set HOME or XDG_CONFIG_HOME.");
            var address = session.AddressOf(parsed);
            var token = (parsed.GetValue(fromInput) ? null : session.GivenToken(parsed))
                ?? await session.Terminal.AskSecretAsync($"Paste an API key for {address}:", cancellationToken)
                ?? await session.Terminal.ReadAsync("-", cancellationToken);
            if (string.IsNullOrWhiteSpace(token))
                throw new UsageException($"No API key was given. An operator can create one at {new Uri(address, "keys")}.");
            var caller = await session.Api(parsed, token).GetAsync(CallerPath, AnswerJson.Default.CallerIdentity, cancellationToken);
            new SavedLogin(address.AbsoluteUri, token.Trim()).Write(path);
            session.Print(parsed, Format.Cell($"Logged in to {address} as {caller.Principal}."));
            session.Terminal.Tell($"The key is saved in {path}.");
            if (address is { Scheme: "http", IsLoopback: false })
                session.Terminal.Tell("Warning: this URL does not use HTTPS, so others on the network can read the key.");
            return ExitCodes.Ok;
        });
        return command;
    }

    public static Command Logout(Session session)
    {
        var command = new Command("logout", "Delete the saved login. The API key stays valid until it is revoked.");
        command.SetAction(_ =>
        {
            var exists = File.Exists(session.LoginPath);
            if (exists)
                File.Delete(session.LoginPath!);
            session.Terminal.Tell(exists ? "Logged out." : "There is no saved login.");
            return ExitCodes.Ok;
        });
        return command;
    }

    public static Command WhoAmI(Session session)
    {
        var command = new Command("whoami", "Show the server, and the principal, roles and groups of the token.");
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var caller = await session.Api(parsed).GetAsync(CallerPath, AnswerJson.Default.CallerIdentity, cancellationToken);
            session.Print(parsed, Format.Facts(
                ("Server", Format.Text(session.Address!.AbsoluteUri)), ("Principal", Format.Text(caller.Principal)),
                ("Roles", Format.Text(string.Join(", ", caller.Roles))), ("Groups", Format.Text(string.Join(", ", caller.Groups)))));
            return ExitCodes.Ok;
        });
        return command;
    }
}
