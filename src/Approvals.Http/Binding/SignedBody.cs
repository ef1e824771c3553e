namespace Approvals.Http.Binding;

/// <summary>Reads the body of a call whose signature covers the whole body, so before the sender is known.</summary>
public static class SignedBody
{
    /// <returns>The exact bytes; null when there are more than are allowed for a body.</returns>
    public static async Task<byte[]?> ReadAsync(HttpRequest request)
    {
        var room = new byte[(int)Math.Min(request.ContentLength ?? BodyReader.MaxBytes, BodyReader.MaxBytes) + 1];
        var length = await request.Body.ReadAtLeastAsync(room, room.Length, throwOnEndOfStream: false, CancellationToken.None);
        return length == room.Length ? null : room[..length];
    }
}
