using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Secrets;
using Approvals.Common.Text;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Secrets;

/// <summary>A variable's secret is absent from what is sent, or nothing is sent.</summary>
public sealed class WholeSecretTests
{
    private const int LongestLeak = 5;
    private const string Letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";

    private static readonly string[] Names = ["DB_PASSWORD", "DB_PASSWORD_PROD", "CREDS_PSW", "DB_PW", "REDIS_AUTH", "DEPLOY_HOOK_URL"];
    private static readonly string[] Symbols = ["", "-_.+/=", "$!*?#@%,:", " ", " \t\n'\"`\\$;&|<>(){}[]*?!#~=,:@é"];

    /// <summary>A secret replaces each <c>§</c>.</summary>
    private static readonly string[][] Commands =
    [
        ["deploy", "§"], ["deploy", "--password", "§"], ["deploy", "--password=§", "now"], ["deploy", "--value", "x§y"],
        ["helm", "--set", "db.password=§,replicas=2"], ["helm", "--set", "db.url=§"], ["env", "TOKEN=§", "deploy"], ["mysql", "-p§"],
        ["curl", "-u", "ann:§"], ["curl", "-H", "Authorization: Bearer §"], ["curl", "https://x.example/?key=§&a=1"],
        ["curl", "-d", "{\"password\": \"§\"}"], ["psql", "postgres://app:§@db/shop"], ["psql", "-c", "ALTER USER a PASSWORD '§'"],
        ["sh", "-c", "mysql -p§ shop"], ["sh", "-c", "login --password '§' && deploy"], ["bash", "-ec", "export TOKEN=\"§\"\ndeploy §"],
        ["sh", "-c", "echo § | login"], ["ssh", "host", "deploy", "--token", "§"], ["ssh", "host", "TOKEN=§ deploy"], ["§"],
    ];

    [Fact]
    public void No_part_of_a_secret_is_sent() => Rounds.Each(Rounds.Of(200), seed =>
    {
        var random = new Random(seed);
        var secret = SecretOf(random);
        var secrets = new CapturedSecrets("ak_test", [(Names[random.Next(Names.Length)], secret)]);
        foreach (var template in Commands)
        {
            string[] words = [.. template.Select(word => word.Replace("§", secret, StringComparison.Ordinal))];
            var script = string.Join(' ', words);
            var command = new CommandSecrets(secrets, words);
            ShouldBeAbsent(secret, () => string.Join(' ', command.MaskWords()));
            ShouldBeAbsent(secret, () => string.Join(' ', new CommandSecrets(secrets, SplitAsByShell(script)).MaskWords()));
            ShouldBeAbsent(secret, () => command.MaskScript("#!/bin/sh\n" + script));
            ShouldBeAbsent(secret, () => command.MaskAttached("notes.txt", script, isCode: false));
            ShouldBeAbsent(secret, () => MaskArgument(secrets, "command", script));
            ShouldBeAbsent(secret, () => MaskArgument(secrets, "content", script));
            ShouldBeAbsent(secret, () => secrets.MaskProse(script));
        }

        new CommandSecrets(secrets, ["deploy", "--password", secret]).MaskWords()[2].ShouldMatch($"^{CapturedSecrets.MarkerPattern}$");
    });

    /// <summary>The first and last characters keep it from being a path, an option or a plain word, which are never secrets.</summary>
    private static string SecretOf(Random random)
    {
        var symbols = Symbols[random.Next(Symbols.Length)];
        var alphabet = Letters + string.Concat(Enumerable.Repeat(symbols, symbols.Length == 0 ? 0 : 1 + (20 / symbols.Length)));
        return $"Q{random.GetString(alphabet, random.Next(6, 40))}7";
    }

    private static string[] SplitAsByShell(string line) => line.Split([' ', '\t', '\n'], StringSplitOptions.RemoveEmptyEntries);

    private static string MaskArgument(CapturedSecrets secrets, string name, string value) => KubernetesSecrets.AddTo(secrets)
        .Mask(JsonElement.Parse(new JsonObject { [name] = value }.ToJsonString())).GetProperty(name).GetString()!;

    private static void ShouldBeAbsent(string secret, Func<string> mask)
    {
        string sent;
        try
        {
            sent = mask();
        }
        catch (UnmaskableSecretException refusal)
        {
            sent = refusal.Message;
        }

        for (var start = 0; start + LongestLeak < secret.Length; start++)
            sent.ShouldNotContain(secret.Substring(start, LongestLeak + 1), Case.Sensitive, secret);
    }
}
