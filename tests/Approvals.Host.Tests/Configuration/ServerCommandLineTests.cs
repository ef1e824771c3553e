using System.Text;
using Approvals.Host.CommandLine;
using Approvals.Host.Configuration;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Support;
using Microsoft.Extensions.Configuration;
using Microsoft.IdentityModel.JsonWebTokens;

namespace Approvals.Host.Tests.Configuration;

public sealed class ServerCommandLineTests : IDisposable
{
    private readonly string file = Path.GetTempFileName();

    public void Dispose() => File.Delete(file);

    [Theory]
    [InlineData("--urls http://+:80 --PublicUrl=https://a --Database:Provider sqlite", "--urls=http://+:80 --PublicUrl=https://a --Database:Provider=sqlite")]
    [InlineData("/Environment Staging publicurl=https://a?b=c /Cors:Origins=x", "--Environment=Staging --publicurl=https://a?b=c --Cors:Origins=x")]
    [InlineData("--demo --config a.json --env-file=b.env urls=http://a", "--urls=http://a")]
    public void Settings_in_every_form_start_the_server(string line, string settings)
    {
        var arguments = ServerArguments.Of(line.Split(' '));
        arguments.StartsServer.ShouldBeTrue();
        arguments.Settings.ShouldBe(settings.Split(' '));
    }

    [Theory]
    [InlineData("db copy --to postgres:Host=db")]
    [InlineData("db backup /backups/12:00.db")]
    public void Argument_of_a_command_is_not_a_setting(string line) => ServerArguments.Of(line.Split(' ')).Command.ShouldBe(line.Split(' '));

    [Theory]
    [InlineData("doctr", "Did you mean 'doctor'?")]
    [InlineData("db migrat", "Did you mean 'migrate'?")]
    [InlineData("--confg a.json", "Did you mean '--config'?")]
    [InlineData("--url http://a", "Did you mean '--urls'?")]
    [InlineData("token --name ann --rol approver", "Did you mean '--role'?")]
    [InlineData("--urls", "needs a value")]
    [InlineData("--demo doctor", "cannot be combined")]
    [InlineData("invite ann --role boss", "requester, approver")]
    public async Task Mistake_exits_2_with_a_suggestion(string line, string message)
    {
        var (code, output, errors) = await RunAsync(line, () => throw new InvalidOperationException("The settings must not be read."));
        (code, output).ShouldBe((2, ""));
        errors.ShouldContain(message);
    }

    [Theory]
    [InlineData("--help", "approvals-server [command]")]
    [InlineData("help invite", "--role")]
    [InlineData("--urls http://a --version", ".")]
    public async Task Help_and_version_read_no_settings(string line, string text)
    {
        var (code, output, _) = await RunAsync(line, () => throw new InvalidOperationException("The settings must not be read."));
        code.ShouldBe(0);
        output.ShouldContain(text);
    }

    [Theory]
    [InlineData("token --name ann --role approver --role auditor --group ops --lifetime 1h30m")]
    [InlineData("token --Name=ann roles=approver,auditor /groups ops --lifetime 90m --Auth:Jwt:NameClaim sub")]
    public async Task Token_has_the_roles_and_groups_in_every_spelling(string line)
    {
        var token = new JsonWebToken((await RunAsync(line, () => Settings.Read(("Auth:Jwt:SigningKey", Testing.Tokens.SigningKey)))).Output.Trim());
        (token.Subject, token.ValidTo - token.IssuedAt).ShouldBe(("ann", TimeSpan.FromMinutes(90)));
        token.GetPayloadValue<string[]>("roles").ShouldBe(["approver", "auditor"]);
        token.GetPayloadValue<string[]>("groups").ShouldBe(["ops"]);
    }

    [Theory]
    [InlineData("A=Release Team # who sends", "Release Team")]
    [InlineData("export A = 'it # stays'", "it # stays")]
    [InlineData("\r\n# comment\r\n\r\nA=\"two\r\nlines\"\r\n", "two\nlines")]
    [InlineData("A=Host=db;Password=pa$$word#1${HOME}", "Host=db;Password=pa$$word#1${HOME}")]
    [InlineData("A=\"Müller's $5\"", "Müller's $5")]
    [InlineData("A=", "")]
    public void Environment_file_keeps_the_value_in_every_encoding(string text, string value)
    {
        foreach (var encoding in (Encoding[])[new UTF8Encoding(false), Encoding.UTF8, Encoding.Unicode])
        {
            File.WriteAllText(file, text, encoding);
            EnvironmentFile.Read(file).ShouldBe([KeyValuePair.Create("A", value)]);
        }
    }

    [Theory]
    [InlineData("A=1\nhunter2\n")]
    [InlineData("A=1\nAuth:Key=hunter2\nC=3\n")]
    [InlineData("A=1\nB=\"hunter2\n")]
    public void Invalid_environment_file_names_the_line_but_not_the_value(string text)
    {
        File.WriteAllText(file, text);
        var message = Should.Throw<ConfigurationException>(() => EnvironmentFile.Read(file)).Message;
        message.ShouldStartWith($"{file}, line 2:");
        message.ShouldNotContain("hunter2");
    }

    [Fact]
    public void Config_file_can_have_comments_and_trailing_commas_and_an_error_names_the_line()
    {
        File.WriteAllText(file, "{ // ours\n \"approvals\": { \"defaultTimeout\": \"1h30m\", }, }", Encoding.Unicode);
        ServiceSettings.Read(Read(), development: false).Approvals.DefaultTimeout.ShouldBe(TimeSpan.FromMinutes(90));
        File.WriteAllText(file, "{\n \"PublicUrl\" \"https://a\" }");
        Should.Throw<ConfigurationException>(Read).Message.ShouldStartWith($"{file}, line 2:");
        File.WriteAllText(file, "{\"PublicUrl\": \"Müller\"}", Encoding.Latin1);
        Should.Throw<ConfigurationException>(Read).Message.ShouldContain("UTF-8");
        File.WriteAllBytes(file, new byte[2_000_000]);
        Should.Throw<ConfigurationException>(Read).Message.ShouldContain("1 MiB");

        ConfigurationManager Read()
        {
            var configuration = new ConfigurationManager();
            configuration.AddSources(AppContext.BaseDirectory, [file]);
            return configuration;
        }
    }

    [Theory]
    [InlineData("xoxb-1", "xoxb-1", "starts with xapp-")]
    [InlineData("xapp-1", "", "Channels:Slack:BotToken is missing")]
    public void Socket_Mode_needs_both_Slack_tokens(string appToken, string botToken, string message) =>
        Should.Throw<ConfigurationException>(() => Settings.Read(("Channels:Slack:AppToken", appToken), ("Channels:Slack:BotToken", botToken))).Message.ShouldContain(message);

    private static async Task<(int Code, string Output, string Errors)> RunAsync(string line, Func<ServiceSettings> settings)
    {
        var (output, errors) = (new StringWriter(), new StringWriter());
        return (await OperatorCommands.RunAsync(line.Split(' '), settings, output, errors), output.ToString(), errors.ToString());
    }
}
