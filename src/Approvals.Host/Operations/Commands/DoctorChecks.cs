using System.Globalization;
using System.Text.Json.Nodes;
using Approvals.Application.Journal;
using Approvals.Channels.Templates;
using Approvals.Host.Configuration;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Workloads;
using Approvals.Storage;
using Approvals.Storage.Migrations;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Host.Operations.Commands;

/// <summary>The checks of the command <c>doctor</c> for what is configured.</summary>
internal static class DoctorChecks
{
    private const long LeastFreeBytes = 1L << 30;

    /// <summary>Slack refuses requests that are 5 minutes off, and tokens are judged by this clock too; synchronised clocks differ by milliseconds.</summary>
    private static readonly TimeSpan MostClockOffset = TimeSpan.FromSeconds(2);

    /// <summary>Long enough to issue a new certificate and to restart the nodes one by one.</summary>
    private static readonly TimeSpan CertificateWarningPeriod = TimeSpan.FromDays(30);

    public static IEnumerable<DoctorCheck> Of(ServiceSettings settings, string? sendTo)
    {
        if (settings.MisspelledVariables.Count > 0)
            yield return NewDatabaseCheck.Of(settings);
        yield return new("templates", "templates", "fix the files in Templates:Directory; the server cannot start until you do", _ => Task.FromResult(Templates(settings.Templates.Directory)));
        yield return new("sign-in", "sign-in", "set Auth:Oidc", _ => Task.FromResult(SignIn(settings.Auth)));
        yield return new("minimum-policy", "policies", "set Approvals:Policies", _ => Task.FromResult(Policies(settings.Approvals)));
        yield return new("allowances", "allowances", "set Approvals:Policies", _ => Task.FromResult(Allowances(settings.Approvals)));
        yield return new("tokens", "tokens", "set PublicUrl", _ => Task.FromResult<IReadOnlyList<Finding>>([Tokens(settings)]));
        yield return new("database", "database", "check Database:Provider and Database:ConnectionString, and make sure that the database is running", token => DatabaseAsync(settings, token));
        foreach (var directory in DirectoriesOf(settings))
            yield return new("disk", "disk", "create the directory and give the server write access to it", token => Task.Run(() => Disk(directory), token));
        if (settings.Cluster.Remoting.ReadCertificateEnd() is { } end)
            yield return new("certificate", "certificate", "check Cluster:Remoting:Certificate", _ => Task.FromResult<IReadOnlyList<Finding>>([NodeCertificate(end)]));
        foreach (var authority in new[] { settings.Auth.Jwt.Authority, settings.Auth.Oidc?.Authority }.OfType<Uri>().Distinct())
            yield return new("identity-provider", "sign-in", "check Auth:Jwt:Authority and Auth:Oidc:Authority, and make sure that this machine can reach the identity provider", token => AuthorityAsync(authority, token));
        foreach (var issuer in WorkloadIssuer.Of(settings.Auth.Workloads))
            yield return WorkloadIssuerCheck.Of(issuer);
        foreach (var check in DoctorChannelChecks.Of(settings.Channels, sendTo))
            yield return check;
    }

    private static IReadOnlyList<Finding> Templates(string? directory)
    {
        if (directory is null)
            return [];
        try
        {
            _ = new TemplateStore(directory, TimeProvider.System, NullLogger<TemplateStore>.Instance);
            return [Finding.Ok("templates", $"the templates in {directory} are valid")];
        }
        catch (TemplateException broken)
        {
            return [.. broken.Faults.Select(fault => Finding.Wrong("templates", fault, "fix the file; the server cannot start until you do"))];
        }
    }

    private static IReadOnlyList<Finding> SignIn(AuthOptions auth)
    {
        const string remedy = "configure your identity provider in Auth:Oidc, or set Auth:Local:Enabled to true";
        if (auth.Oidc is not null || auth.DevSignIn)
            return [];
        if (auth.LocalAccounts)
            return [Finding.Ok("sign-in", $"invited users sign in with a {(auth.RequirePasskey ? "passkey" : "password or a passkey")}")];
        return auth.Jwt.Authority is null && auth.Jwt.SigningKey is null
            ? [Finding.Wrong("sign-in", "no sign-in method is configured, so users cannot approve requests in the web UI", remedy)]
            : [Finding.Warning("sign-in", "users cannot sign in to the web UI; only tokens are accepted", remedy)];
    }

    /// <summary>Unless a minimum policy covers every workflow, a requester can name another of their own keys as the approver, or let a timeout approve.</summary>
    private static IReadOnlyList<Finding> Policies(ApprovalsOptions approvals) => approvals.PolicyRequired || approvals.Policies.Rules.Any(rule => rule is { Policy: null, WorkflowId: "*" })
        ? []
        : [Finding.Warning(
            "policies", "requesters that are not bound to a named policy can choose their own approvers and approve on timeout",
            "set Approvals:PolicyRequired, or add a minimum policy with WorkflowId * to Approvals:Policies")];

    /// <summary>An operator who forbids auto-approval probably expects that an approver sees every request.</summary>
    private static IReadOnlyList<Finding> Allowances(ApprovalsOptions approvals) =>
    [
        .. approvals.Policies.Rules.Where(rule => rule is { AllowAutoApprove: false, AllowAllowances: true })
            .Select(rule => Finding.Warning(
                "allowances",
                $"the minimum policy for {(rule.Policy is null ? $"workflow '{rule.WorkflowId}'" : $"policy '{rule.Policy}'")} forbids auto-approval but permits allowances, which approve later requests without review",
                "to have every request reviewed, set AllowAllowances to false in that entry of Approvals:Policies")),
    ];

    private static Finding Tokens(ServiceSettings settings) => settings switch
    {
        { RedeemingObstacle: { } obstacle } => Finding.Warning("tokens", $"approvals cannot be redeemed for tokens because {obstacle}", "fix this if you want approved runs to exchange their approval for a token"),
        { PublicUrl: { Scheme: "http", IsLoopback: false } issuer } => Finding.Warning("tokens", $"the token issuer is {issuer}, but other systems trust only HTTPS issuers", "set PublicUrl to an HTTPS URL"),
        _ => Finding.Ok("tokens", $"approvals can be redeemed for tokens issued by {settings.Tokens.Issuer}"),
    };

    private static async Task<IReadOnlyList<Finding>> DatabaseAsync(ServiceSettings settings, CancellationToken cancellationToken)
    {
        var options = settings.Database;
        await using var services = new ServiceCollection().AddStorage(options).AddPolicyChecks(settings).BuildServiceProvider();
        var schema = await services.GetRequiredService<ISchema>().CompareAsync(cancellationToken);
        if (options.IsFileMissing())
        {
            const string Remedy = "if you expected data, check Database:ConnectionString and the working directory";
            return [Finding.Warning("database", $"there is no database at {options.SqliteFile}; the server would create one", Remedy)];
        }

        if (schema.Retirement is { } retirement)
            return [Finding.Wrong("database", retirement.Problem, $"{retirement.Switch}; to return instead: {Retirement.Remedy}")];
        var outdated = await services.GetRequiredService<ISchema>().OutdatedIndexesAsync(cancellationToken);
        if (outdated.Count > 0)
        {
            return
            [
                Finding.Wrong(
                    "database", $"an operating system update changed the collation order, so these indexes may miss rows or allow duplicates: {string.Join(", ", outdated)}",
                    "run REINDEX DATABASE, then ALTER DATABASE … REFRESH COLLATION VERSION") with { Code = "collation" },
            ];
        }

        var roles = await DatabaseRoleCheck.RunAsync(services, cancellationToken);
        if (schema.Missing.Count > 0)
        {
            var obstacle = await UnsupportedNodes.FindObstacleAsync(services, schema, cancellationToken);
            var upgrade = await PendingUpgradeCheck.RunAsync(settings, schema, cancellationToken);
            return [.. PendingMigrations(schema, obstacle), .. roles, .. upgrade];
        }

        var time = TimeProvider.System;
        var (asked, began) = (time.GetUtcNow(), time.GetTimestamp());
        var databaseTime = (await services.GetRequiredService<IJournal>().LoadAsync([], cancellationToken)).DatabaseTime;
        var took = time.GetElapsedTime(began);
        var offset = databaseTime - (asked + took / 2);
        return
        [
            Finding.Ok("database", $"{options.Provider}, schema {(schema.Newer.Count > 0 ? "newer but compatible" : "up to date")}, responded in {Text(took.TotalMilliseconds)} ms"),
            (offset.Duration() < MostClockOffset + took
                ? Finding.Ok("clock", $"{Text(offset.TotalMilliseconds)} ms offset from the database clock")
                : Finding.Wrong(
                    "clock", $"the database clock differs from this machine's clock by {Text(offset.TotalSeconds)} s",
                    "synchronize both machines with NTP; deadlines use the database clock, and tokens use this machine's clock"))
                with { Code = "clock" },
            .. roles,
            await RollbackCheck.RunAsync(services, cancellationToken),
            .. (await PolicyWarningCheck.RunAsync(services, cancellationToken)).Select(PolicyWarningCheck.FindingOf),
            .. await PasskeyHostCheck.RunAsync(services, settings, cancellationToken),
            .. await DefaultChannelCheck.RunAsync(services, settings.Channels, cancellationToken),
            .. await RequesterCheck.RunAsync(services, settings.Auth, cancellationToken),
        ];
    }

    private static IEnumerable<Finding> PendingMigrations(SchemaDifference schema, string? obstacle)
    {
        const string Remedy = "start the server to apply them, or run 'db migrate'; then run doctor again";
        var text = $"connected; pending migrations: {string.Join(", ", schema.Missing)}";
        var pending = obstacle is null
            ? Finding.Warning("database", text, Remedy)
            : Finding.Wrong("database", $"{text}; they cannot be applied, because {obstacle}", UnsupportedNodes.Remedy);
        yield return pending with { Code = "pending-migrations" };
        foreach (var code in new[] { "clock", "rollback", "default-channels", "unbound-requesters" })
            yield return Finding.Skipped(code.Replace('-', ' '), "migrations are pending") with { Code = code };
    }

    private static IEnumerable<string> DirectoriesOf(ServiceSettings settings)
    {
        if (settings.Database.SqliteFile is { } file)
            yield return Path.GetDirectoryName(file)!;
        if (settings.Audit.RootsDirectory is { } roots)
            yield return Path.GetFullPath(roots);
    }

    private static IReadOnlyList<Finding> Disk(string directory)
    {
        // The service creates the directory, so its nearest parent that exists counts.
        var existing = directory;
        while (!Directory.Exists(existing))
            existing = Path.GetDirectoryName(existing)!;
        var probe = Path.Combine(existing, Path.GetRandomFileName());
        File.Create(probe, 1, FileOptions.DeleteOnClose).Dispose();
        var free = new DriveInfo(existing).AvailableFreeSpace;
        var text = $"{directory} has {Text(free / (double)LeastFreeBytes)} GiB free";
        return [free < LeastFreeBytes ? Finding.Wrong("disk", text, "free up disk space; decisions cannot be recorded when the disk is full") : Finding.Ok("disk", text)];
    }

    private static Finding NodeCertificate(DateTimeOffset end)
    {
        var text = string.Create(CultureInfo.InvariantCulture, $"the cluster certificate expires on {end.UtcDateTime:yyyy-MM-dd}");
        return end - TimeProvider.System.GetUtcNow() > CertificateWarningPeriod
            ? Finding.Ok("certificate", text)
            : Finding.Warning("certificate", text, "issue a new certificate from the same CA, then restart the nodes one at a time");
    }

    private static async Task<IReadOnlyList<Finding>> AuthorityAsync(Uri authority, CancellationToken cancellationToken)
    {
        using var client = new HttpClient();
        var answer = await client.GetStringAsync(new Uri(authority.AbsoluteUri.TrimEnd('/') + "/.well-known/openid-configuration"), cancellationToken);
        return JsonNode.Parse(answer)?["jwks_uri"] is null
            ? throw new InvalidOperationException($"{authority} is not an OpenID Connect provider")
            : [Finding.Ok("sign-in", $"{authority} is reachable")];
    }

    private static string Text(double number) => number.ToString("0.#", CultureInfo.InvariantCulture);
}
