using Approvals.Actors;
using Approvals.Actors.Cluster;
using Approvals.Host.Addresses;
using Approvals.Host.Agents;
using Approvals.Host.Api;
using Approvals.Host.Audit;
using Approvals.Host.Auth;
using Approvals.Host.Auth.Sessions;
using Approvals.Host.Auth.SignIn;
using Approvals.Host.Auth.Tokens;
using Approvals.Host.Configuration;
using Approvals.Host.Demo;
using Approvals.Host.Embed;
using Approvals.Host.Hooks;
using Approvals.Host.Logging;
using Approvals.Host.Mcp;
using Approvals.Host.Operations;
using Approvals.Host.Operations.Commands;
using Approvals.Host.PersonalData;
using Approvals.Host.Receipts;
using Approvals.Host.Redeeming;
using Approvals.Host.Scim;
using Approvals.Host.Ui;
using Approvals.Host.Ui.Embedding;
using Approvals.Storage;

try
{
    // Settings and assets are beside the assembly, and data is in the working directory.
    var builder = WebApplication.CreateBuilder(new WebApplicationOptions { Args = args, ContentRootPath = AppContext.BaseDirectory });
    builder.Configuration.AddSources(AppContext.BaseDirectory);
    if (OperatorCommands.IsRequested(args))
    {
        return await OperatorCommands.RunAsync(
            args, () => ServiceSettings.Read(builder.Configuration, builder.Environment.IsDevelopment()), Console.Out, Console.Error,
            terminal: Console.IsErrorRedirected ? null : Console.Error);
    }

    var settings = ServiceSettings.Read(builder.Configuration, builder.Environment.IsDevelopment());
    if (TokenCommand.IsRequested(args))
        return TokenCommand.Run(args, settings.Auth.Jwt, TimeProvider.System, Console.Out, Console.Error);

    if (DemoCommand.IsRequested(args))
        return await DemoCommand.RunAsync(args, settings.Auth.Jwt, TimeProvider.System, Console.Out, Console.Error);

    builder.AddStructuredLogging(settings.Logging);
    builder.AddOperations(settings);
    builder.Services.AddLinks(settings);
    builder.Services.AddAuth(settings.Auth, settings.RateLimits);
    builder.Services.AddSessions(settings);
    builder.Services.AddStorage(settings.Database);
    builder.Services.AddApprovals(
        new ActorOptions(settings.TimeLimits) { ScanInterval = settings.Approvals.TimeoutCheckInterval }, ClusterLifecycle.NodeOf(settings.Cluster, settings.TimeLimits), settings.Nodes);
    builder.Services.AddChannels(settings);
    builder.Services.AddApi(settings);
    builder.Services.AddScim(settings.Auth.Scim);
    builder.Services.AddMcp();
    builder.Services.AddAgents();
    builder.Services.AddReceipts();
    builder.Services.AddRedeeming(settings);
    builder.Services.AddAuditRoots(settings.Audit);
    builder.Services.AddPersonalData(settings.Retention);
    builder.Services.AddUi();

    var app = builder.Build();
    app.UseProxies(settings);
    app.UsePathBase();
    app.UseSecurityHeaders();
    app.UseConnectionDraining();
    app.UseRequestLog();
    app.UseMetricsPort(settings.MetricsPort);
    app.UseRequestBodies();
    app.UseHeadRequests();
    app.UseCrossOrigin();
    app.UseSignInLimit(settings.RateLimits);
    app.UseCallers();
    app.UseRateLimits(settings.RateLimits);
    app.MapHealth();
    app.MapMetrics();
    app.MapSignIn();
    app.MapApi();
    app.MapOperatorApi();
    app.MapScim(settings.Auth.Scim);
    app.MapMcpEndpoint();
    app.MapHooks();
    app.MapAgents();
    app.MapInbound();
    app.MapReceipts();
    app.MapRedeeming();
    app.MapUi();
    app.MapEmbedTokens();
    app.MapEmbedded();

    var node = app.Services.GetRequiredService<Node>();
    app.Logger.LogInformation("Starting version {Version} as node {Node}", node.Version, node.Id);
    foreach (var notice in settings.Notices)
        app.Logger.LogWarning("{Notice}", notice);
    var schema = app.Services.GetRequiredService<SchemaPreparation>();
    var exit = app.Services.GetService<INodeExit>();
    await app.RunToEndAsync();
    if (schema.Refusal is { } refusal)
        throw refusal;
    return exit is ProcessExit { IsEnding: true } ? ProcessExit.ExitCode : Environment.ExitCode;
}
catch (Exception fault) when (StartupErrors.LinesOf(fault) is { } lines)
{
    foreach (var line in lines)
        await Console.Error.WriteLineAsync(line);
    return 1;
}
