namespace Approvals.Cli.Login;

/// <summary>Gets the token that <c>approvals login</c> saves, from a personal sign-in, a prompt or standard input.</summary>
internal sealed class LoginPrompt(Session session, Uri address)
{
    /// <summary>A key that arrives later is still used. The delay only avoids starting a sign-in that nobody needs.</summary>
    private static readonly TimeSpan PipeDelay = TimeSpan.FromSeconds(1);

    public async Task<string> AskForKeyAsync(CancellationToken cancellationToken) =>
        await session.Terminal.AskSecretAsync($"Paste an API key for {address}:", cancellationToken)
            ?? await session.Terminal.ReadAsync("-", cancellationToken);

    public async Task<string> SignInAsync(string[] permissions, CancellationToken cancellationToken)
    {
        using var http = new HttpClient(session.NewHandler()) { BaseAddress = address };
        return await new DeviceSignIn(http, session.Terminal, session.Time).RunAsync(permissions, cancellationToken);
    }

    /// <summary>A pipe that stays silent cannot be distinguished from a slow password manager, so the first token to arrive wins.</summary>
    public async Task<string> ReadKeyOrSignInAsync(CancellationToken cancellationToken)
    {
        if (session.Terminal.IsInputTerminal)
            return await SignInAsync([], cancellationToken);
        var key = session.Terminal.ReadAsync("-", cancellationToken);
        if (await ArrivesBeforeAsync(key, Task.Delay(PipeDelay, session.Time, cancellationToken)))
            return await key;

        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var signIn = SignInWhileReadingAsync(key, stop.Token);
        try
        {
            return await (await ArrivesBeforeAsync(key, signIn) ? key : signIn);
        }
        finally
        {
            await stop.CancelAsync();
            await ((Task)signIn).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static async Task<bool> ArrivesBeforeAsync(Task<string> key, Task other) =>
        await Task.WhenAny(key, other) == key && (await key).Length > 0;

    /// <summary>Falls back to the key if the server cannot start a sign-in.</summary>
    private async Task<string> SignInWhileReadingAsync(Task<string> key, CancellationToken cancellationToken)
    {
        using var http = new HttpClient(session.NewHandler()) { BaseAddress = address };
        var device = new DeviceSignIn(http, session.Terminal, session.Time);
        try
        {
            return await device.RunAsync([], cancellationToken);
        }
        catch (InvalidOperationException failure) when (!device.HasStarted)
        {
            if (key.IsCompletedSuccessfully && (await key).Length == 0)
                throw;
            session.Terminal.Tell(failure.Message);
        }

        if (!key.IsCompleted)
            session.Terminal.Tell("Waiting for an API key on standard input.");
        return await key;
    }
}
