using System.Runtime.CompilerServices;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Approvals.Domain.Audit;
using Approvals.Domain.Json;

namespace Approvals.Application.Audit;

/// <summary>
/// The format in which the journal and its signed roots are kept outside the database: one JSON object per line, either a row of the journal, of which
/// at least <c>approvalId</c>, <c>version</c> and <c>hash</c> are there, or a signed root as <c>root</c>.
/// </summary>
public static class AuditFile
{
    private static readonly JsonWriterOptions Compact = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>The <c>approvalId</c> of the administration log's lines. No request has this ID.</summary>
    public static Guid AdminLogId => Guid.Empty;

    /// <summary>Presents the administration log as the chain of one more request, so that every reader of events can read it.</summary>
    /// <param name="position">The position of the event before it in the export.</param>
    public static ExportedRow AsEvent(AdminRow row, long position) => new(AdminLogId, position, new JournalRow
    {
        Version = checked((int)row.Position),
        Type = row.Type,
        At = row.At,
        Payload = row.Payload,
        Record = row.Record,
        PrevHash = row.PrevHash,
        Hash = row.Hash,
        IdempotencyKey = null,
    });

    public static string LineOf(KnownRow row) => JsonSerializer.Serialize(row, AuditJson.Default.KnownRow);

    public static string LineOf(SignedRoot root) => JsonSerializer.Serialize(new RootLine(root.Text), AuditJson.Default.RootLine);

    /// <summary>Uses the field names of <c>GET /api/approvals/{id}/audit</c>, and adds the id of the approval and the position.</summary>
    public static string LineOf(ExportedRow exported, FeedCursor? cursor = null)
    {
        using var buffer = new MemoryStream();
        using (var json = new Utf8JsonWriter(buffer, Compact))
        {
            json.WriteStartObject();
            json.WriteString("approvalId", exported.ApprovalId);
            json.WriteNumber("position", exported.Position);
            json.WriteNumber("version", exported.Row.Version);
            json.WriteString("type", exported.Row.Type);
            json.WriteString("at", UtcJsonConverter.Text(exported.Row.At));
            json.WriteString("payload", exported.Row.Payload);
            json.WriteString("record", exported.Row.Record);
            json.WriteString("prevHash", exported.Row.PrevHash);
            json.WriteString("hash", exported.Row.Hash);
            if (exported.ApprovalId == AdminLogId)
                json.WriteString("log", "admin");
            if (cursor is not null)
                json.WriteString("cursor", cursor.ToString());
            json.WriteEndObject();
        }

        return System.Text.Encoding.UTF8.GetString(buffer.ToArray());
    }

    /// <summary>The signed roots in one file, or in every file of a directory whose name ends with <c>.jsonl</c>.</summary>
    /// <exception cref="InvalidDataException">A line begins like a root, and is none.</exception>
    public static async Task<IReadOnlyList<string>> ReadRootsAsync(string path, CancellationToken cancellationToken)
    {
        var roots = new List<string>();
        await foreach (var line in LinesAsync(path, cancellationToken))
        {
            if (line.IsRoot)
                roots.Add(line.Read(AuditJson.Default.RootLine).Root);
        }

        return roots;
    }

    /// <summary>The rows in the same files, one by one, because there may be more of them than fit into memory.</summary>
    /// <exception cref="InvalidDataException">A line is neither a row nor a root.</exception>
    public static async IAsyncEnumerable<KnownRow> ReadRowsAsync(string path, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await foreach (var line in LinesAsync(path, cancellationToken))
        {
            if (!line.IsRoot)
                yield return line.Read(AuditJson.Default.KnownRow);
        }
    }

    private static async IAsyncEnumerable<Line> LinesAsync(string path, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        string[] files = Directory.Exists(path) ? Directory.GetFiles(path, "*.jsonl") : [path];
        foreach (var file in files.Order(StringComparer.Ordinal))
        {
            var number = 0;
            await foreach (var text in File.ReadLinesAsync(file, cancellationToken))
                yield return new Line(file, ++number, text);
        }
    }

    private readonly record struct Line(string FileName, int Number, string Text)
    {
        public bool IsRoot => Text.StartsWith("""{"root":""", StringComparison.Ordinal);

        public T Read<T>(JsonTypeInfo<T> type)
        {
            try
            {
                return JsonSerializer.Deserialize(Text, type)!;
            }
            catch (JsonException fault)
            {
                throw new InvalidDataException($"{FileName}, line {Number}: not a valid audit log entry or signed root: {fault.Message}", fault);
            }
        }
    }
}
