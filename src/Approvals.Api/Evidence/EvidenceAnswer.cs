using System.Globalization;
using System.Text;
using System.Text.Json;
using Approvals.Api.Reading;
using Approvals.Application.Audit;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Reading;
using Approvals.Application.Signing;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Principals;
using Approvals.Domain.Receipts;
using Microsoft.AspNetCore.WebUtilities;

namespace Approvals.Api.Evidence;

/// <summary>Streams the evidence archive for the requests decided in a period. It holds one page of requests in memory at a time.</summary>
/// <param name="caller">An auditor or operator.</param>
/// <param name="from">Inclusive; null for no limit.</param>
/// <param name="to">Exclusive; null for no limit.</param>
public sealed class EvidenceAnswer(Caller caller, DateTimeOffset? from, DateTimeOffset? to) : IResult
{
    public const string ContentType = "application/zip";

    private const int ProgressEvery = 10_000;

    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var (services, aborted) = (httpContext.RequestServices, httpContext.RequestAborted);
        var now = services.GetRequiredService<TimeProvider>().GetUtcNow();
        // These reads come before the headers, so that an unavailable database returns a problem document.
        var roots = await services.GetRequiredService<IAuditRootStore>().AllAsync(aborted);
        var keys = services.GetRequiredService<ReceiptKeys>();
        await keys.SignerAsync(aborted);
        httpContext.Response.ContentType = ContentType;
        httpContext.Response.Headers.ContentDisposition = string.Create(
            CultureInfo.InvariantCulture, $"attachment; filename=\"approvals-evidence-{from:yyyy-MM-dd-}to-{(to > DateTimeOffset.MinValue ? to.Value.AddTicks(-1) : now):yyyy-MM-dd}.zip\"");

        // After a failure the archive is left unfinished, so that it cannot pass for a complete one.
        var archive = new EvidenceArchive(httpContext.Response.Body);
        var requests = await AddRequestsAsync(archive, services, aborted);
        await AddPoliciesAsync(archive, services.GetRequiredService<INamedPolicyStore>(), aborted);
        await archive.AddLinesAsync("roots.jws", [.. roots.Select(root => root.Text)], aborted);
        var manifest = JsonSerializer.SerializeToUtf8Bytes(new EvidenceManifest(from, to, now, caller.Name.Text, requests, archive.Files), EvidenceJson.Default.EvidenceManifest);
        await archive.FinishAsync("manifest.jws", (await keys.SignerAsync(aborted)).Sign(manifest, EvidenceManifest.Type), aborted);
    }

    /// <returns>The number of requests.</returns>
    private async Task<long> AddRequestsAsync(EvidenceArchive archive, IServiceProvider services, CancellationToken cancellationToken)
    {
        var (reader, keys, log) = (services.GetRequiredService<IApprovalReader>(), services.GetRequiredService<ReceiptKeys>(), services.GetRequiredService<ILogger<EvidenceAnswer>>());
        // A ZIP writer has one open entry at a time, so the CSV rows wait in a temporary file.
        await using var csv = new FileBufferingWriteStream(memoryThreshold: 4 << 20);
        await csv.WriteAsync(Encoding.UTF8.GetBytes(Csv.ByteOrderMark + Csv.Header), cancellationToken);
        var (count, filter) = (0L, new HistoryFilter { From = from, To = to, Sort = HistorySort.Oldest, Limit = Lists.MaxLimit });
        for (var part = 1; ; part++)
        {
            var page = await reader.HistoryAsync(caller, filter, cancellationToken);
            var (signer, records) = (await keys.SignerAsync(cancellationToken), new List<EvidenceRecord>());
            foreach (var approval in page.Items)
                records.Add(await RecordAsync(approval, reader, signer, cancellationToken));
            foreach (var unreadable in page.Unreadable)
                records.Add(new(unreadable.Id, null, "unreadable", await reader.AuditAsync(unreadable.Id, 0, cancellationToken)));
            var rows = Csv.Rows(page, services.GetRequiredService<DatabaseClock>());
            await csv.WriteAsync(Encoding.UTF8.GetBytes(rows), cancellationToken);
            if (records.Count > 0)
                await archive.AddLinesAsync(string.Create(CultureInfo.InvariantCulture, $"requests/{part:D6}.jsonl"), [.. records.Select(TextOf)], cancellationToken);
            if ((count + records.Count) / ProgressEvery > count / ProgressEvery)
                log.LogInformation("The evidence export for {Person} has written {Count} requests", caller.Name.Text, count + records.Count);
            count += records.Count;
            if (page.Next is null)
                break;
            filter = filter with { After = page.Next };
        }

        await archive.AddAsync("history.csv", count, entry => csv.DrainBufferAsync(entry, cancellationToken), cancellationToken);
        log.LogInformation("{Person} exported the evidence for {Count} requests", caller.Name.Text, count);
        return count;
    }

    private static async Task<EvidenceRecord> RecordAsync(Approval listed, IApprovalReader reader, SigningKey signer, CancellationToken cancellationToken)
    {
        var approval = (Approval.Decided)(listed.AreRemarksLeftOut ? await reader.FindAsync(listed.Id, cancellationToken) ?? listed : listed);
        var journal = await CheckedJournal.ReadAsync(reader, approval, cancellationToken);
        return journal.Fault is not null || approval.Erased
            ? new(approval.Id, null, journal.Fault is null ? "erased" : "not-verified", journal.Rows)
            : new(approval.Id, signer.Sign(JsonSerializer.SerializeToUtf8Bytes(ReceiptView.Of(approval), DomainJson.Compact.ReceiptView)), null, journal.Rows);
    }

    private static async Task AddPoliciesAsync(EvidenceArchive archive, INamedPolicyStore policies, CancellationToken cancellationToken)
    {
        foreach (var name in (await policies.NewestAsync(cancellationToken)).Select(change => change.Name).Order(StringComparer.Ordinal))
        {
            var changes = await policies.HistoryAsync(name, cancellationToken);
            await archive.AddLinesAsync($"policies/{name}.jsonl", [.. changes.Select(change => JsonSerializer.Serialize(change.Row, EvidenceJson.Default.JournalRow))], cancellationToken);
        }
    }

    private static string TextOf(EvidenceRecord record) => JsonSerializer.Serialize(record, EvidenceJson.Default.EvidenceRecord);
}
