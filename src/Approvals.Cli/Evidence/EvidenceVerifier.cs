using System.IO.Compression;
using System.Security.Cryptography;
using System.Text.Json;
using Approvals.Client;

namespace Approvals.Cli.Evidence;

/// <summary>Verifies an evidence archive offline, one record at a time.</summary>
/// <param name="keySet">The server's public keys, from outside the archive.</param>
/// <param name="progress">Receives the number of verified requests and the total, after each file of requests.</param>
internal sealed class EvidenceVerifier(ZipArchive archive, string keySet, Action<long, long> progress)
{
    private const string ManifestName = "manifest.jws";
    private const string ManifestType = "approvals-evidence+json";
    private const int MaxManifestBytes = 64 << 20;

    private readonly AdminLogChain adminLog = new();
    private readonly List<AdminLogHead> signedEntries = [];

    private long requests;
    private long erased;

    /// <exception cref="InvalidDataException">The archive is damaged, or a file or record does not match its signature or hash.</exception>
    /// <exception cref="ReceiptException">A signature is invalid.</exception>
    public async Task<EvidenceSummary> VerifyAsync(CancellationToken cancellationToken)
    {
        var manifest = await ReadManifestAsync(cancellationToken);
        CheckNames(manifest);
        foreach (var file in manifest.Files)
        {
            // The hash comes first, so that only content that the server signed is parsed.
            var entry = archive.GetEntry(file.Name)!;
            await using (var content = await entry.OpenAsync(cancellationToken))
                Require(Convert.ToHexStringLower(await SHA256.HashDataAsync(content, cancellationToken)) == file.Sha256, $"{file.Name} was modified: its hash differs from the manifest.");
            if (file.Name.StartsWith("requests/", StringComparison.Ordinal))
            {
                await ForEachLineAsync(entry, CheckRequest, cancellationToken);
                progress(requests, manifest.Requests);
            }
            else if (file.Name.StartsWith("administration/", StringComparison.Ordinal))
            {
                await ForEachLineAsync(entry, adminLog.Add, cancellationToken);
            }
            else if (file.Name == "roots.jws")
            {
                await ForEachLineAsync(entry, CheckRoot, cancellationToken);
            }
        }

        Require(requests == manifest.Requests, $"The manifest lists {manifest.Requests} requests, but the archive has {requests}.");
        CheckAdminLog(manifest);
        return new(
            manifest.From, manifest.To, manifest.CreatedAt, manifest.CreatedBy, requests, erased,
            RecordsIn("policies/"), RecordsIn("roots."))
        {
            AdministrationEntries = adminLog.Head?.Position ?? 0,
            Exceptions = manifest.Files.FirstOrDefault(file => file.Name == "exceptions.csv")?.Records,
        };

        long RecordsIn(string prefix) => manifest.Files.Where(file => file.Name.StartsWith(prefix, StringComparison.Ordinal)).Sum(file => file.Records);
    }

    private async Task<EvidenceManifest> ReadManifestAsync(CancellationToken cancellationToken)
    {
        if (archive.GetEntry(ManifestName) is not { Length: <= MaxManifestBytes } entry)
            throw new InvalidDataException($"The archive has no valid {ManifestName}, so it is not a complete evidence export.");
        using var reader = new StreamReader(await entry.OpenAsync(cancellationToken));
        return JsonSerializer.Deserialize(Receipt.VerifySignature(await reader.ReadToEndAsync(cancellationToken), keySet, ManifestType), EvidenceJson.Default.EvidenceManifest)!;
    }

    /// <summary>An extra or duplicate file is refused, because someone who extracts the archive would take it for evidence.</summary>
    private void CheckNames(EvidenceManifest manifest)
    {
        var expected = manifest.Files.Select(file => file.Name).Append(ManifestName).ToHashSet(StringComparer.Ordinal);
        // Archive tools add entries for folders when they repack files.
        foreach (var entry in archive.Entries.Where(entry => entry.Length > 0 || !entry.FullName.EndsWith('/')))
            Require(expected.Remove(entry.FullName), $"{entry.FullName} is not in the manifest, or appears twice.");
        Require(expected.Count == 0, $"{expected.FirstOrDefault()} is missing from the archive.");
    }

    private void CheckRoot(string root)
    {
        if (JsonElement.Parse(Receipt.VerifySignature(root, keySet)).TryGetProperty("admin", out var signed))
            signedEntries.Add(signed.Deserialize(EvidenceJson.Default.AdminLogHead)!);
    }

    private void CheckAdminLog(EvidenceManifest manifest)
    {
        adminLog.Complete();
        Require(adminLog.Head == manifest.Admin, "The administration log does not end at the entry that the manifest names.");
        // A server of 0.2.0 exports no log, but after a rollback it has roots that cover one.
        if (manifest.Files.All(file => file.Name != "exceptions.csv"))
            return;
        foreach (var signed in signedEntries)
            Require(adminLog.Contains(signed), $"The administration log up to entry {signed.Position} does not match a signed root.");
    }

    private void CheckRequest(string line)
    {
        var record = JsonSerializer.Deserialize(line, EvidenceJson.Default.EvidenceRecord)!;
        requests++;
        if (AuditChain.FaultOf(record.Id, record.Audit) is { } fault)
            throw new InvalidDataException($"The audit chain of request {record.Id} is broken: {fault}");
        if (record.Problem == "erased")
        {
            erased++;
            return;
        }

        Require(record.Receipt is not null, $"The server could not sign a receipt for request {record.Id} ({record.Problem}). Run approvals-server audit verify.");
        var receipt = Receipt.Verify(record.Receipt!, keySet);
        Require(
            receipt.ApprovalId == record.Id && record.Audit.ElementAtOrDefault(receipt.Audit.Version - 1)?.Hash == receipt.Audit.Hash,
            $"The receipt of request {record.Id} does not match its audit chain.");
    }

    private static async Task ForEachLineAsync(ZipArchiveEntry entry, Action<string> check, CancellationToken cancellationToken)
    {
        using var reader = new StreamReader(await entry.OpenAsync(cancellationToken));
        while (await reader.ReadLineAsync(cancellationToken) is { } line)
            check(line);
    }

    private static void Require(bool isTrue, string message)
    {
        if (!isTrue)
            throw new InvalidDataException(message);
    }
}
