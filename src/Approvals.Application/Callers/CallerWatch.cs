using Approvals.Application.Journal;

namespace Approvals.Application.Callers;

/// <summary>Follows the credential of one open stream or long poll until it is disposed. <see cref="CallerWatcher"/> creates it.</summary>
public sealed class CallerWatch(CallerWatcher watcher, CallerResolver resolver, Credential credential, Action<Resolution> resolved) : IDisposable
{
    private long checkedVersion = -1;

    /// <summary>Resolves the credential again if permissions may have changed since the last check, and reports the result.</summary>
    /// <returns>False if the database is unavailable. The stream then continues, and the watcher retries.</returns>
    public async ValueTask<bool> CheckAsync()
    {
        var version = watcher.Version;
        if (Volatile.Read(ref checkedVersion) == version)
            return true;
        try
        {
            resolved(await resolver.ResolveAgainAsync(credential));
            Volatile.Write(ref checkedVersion, version);
            return true;
        }
        catch (JournalException)
        {
            return false;
        }
    }

    public void Dispose() => watcher.Remove(this);
}
