using System.Xml.Linq;
using Approvals.Application.Signing;
using Approvals.Host.Auth.Sessions;
using Approvals.Storage;
using Approvals.Storage.Keys;

namespace Approvals.Host.Operations.Commands;

/// <summary>The setting for a PostgreSQL node, which does not look for the generated key file.</summary>
internal static class GeneratedKeySetting
{
    /// <returns>Null if the generated key file encrypts none of the database's keys.</returns>
    public static async Task<string?> FindAsync(IServiceProvider storage, CancellationToken cancellationToken)
    {
        if (GeneratedKeyFile.Of(storage.GetRequiredService<DatabaseOptions>()) is not { } file)
            return null;
        var encryption = new KeyFileEncryption(file);
        var keys = await storage.GetRequiredService<IProtectionKeys>().AllAsync(cancellationToken);
        var secrets = keys.SelectMany(key => StoredKeyXml.EncryptedSecretsOf(XElement.Parse(key)));
        return secrets.Any(secret => encryption.TryDecrypt(secret) is not null) ? $"DataProtection__KeyFile={file.FilePath}" : null;
    }
}
