using System.CommandLine;
using Approvals.Actors.Audit;
using Approvals.Application.Maintenance;
using Approvals.Storage;
using Approvals.Storage.Maintenance;

namespace Approvals.Host.Operations.Commands;

/// <summary><c>rebuild</c> computes the read model again from the journal; with <c>--check</c> it only compares.</summary>
internal static class RebuildCommand
{
    public static Command Build(CommandContext context)
    {
        var check = new Option<bool>("--check") { Description = "Report differences without changing anything. The server can keep running." };
        var command = new Command("rebuild", "Rebuild approval state, inboxes, votes, timers, and the search index from the audit log. Stop the server first.") { check };
        command.SetAction((parsed, cancellationToken) => context.RunAsync(async () =>
        {
            var isCheck = parsed.GetValue(check);
            await using var services = new ServiceCollection().AddStorage(context.Settings.Database).AddJournalViewReader().BuildServiceProvider();
            void Report(ReadModelDifference found)
            {
                context.Progress.Clear();
                context.Output.WriteLine($"{found.ApprovalId} {string.Join(", ", found.Tables)}");
            }

            var result = await ReadModel.RunAsync(services, isCheck, Report, context.Progress.Report, cancellationToken);
            context.Progress.Clear();
            foreach (var pending in isCheck ? await services.GetRequiredService<IRebuildStatus>().PendingAsync(cancellationToken) : [])
            {
                await context.Output.WriteLineAsync(
                    $"The {pending.Name} was not checked, because a running server has yet to rebuild it.");
            }

            await context.Output.WriteLineAsync(isCheck ? SummarizeCheck(result) : SummarizeRebuild(result));
            var remaining = isCheck ? result.Different : result.Unverified;
            return remaining > 0 ? ExitCodes.Different : ExitCodes.Ok;
        }));
        return command;
    }

    private static string SummarizeCheck(ReadModelResult result)
    {
        var summary = $"{result.Approvals} approvals, {result.Different} different, {result.Erased} erased and skipped";
        return result.Outdated == 0 ? summary : $"{summary}, {result.Outdated} written by an older version and skipped";
    }

    private static string SummarizeRebuild(ReadModelResult result)
    {
        var summary = $"{result.Approvals} approvals, {result.Different - result.Unverified} rebuilt, {result.Erased} erased and skipped";
        return result.Unverified == 0 ? summary : $"{summary}, {result.Unverified} not rebuilt because their audit log does not verify";
    }
}
