namespace Approvals.Cli.Pins;

/// <summary>Git cannot say what is in a checkout, so nothing may run in it.</summary>
internal sealed class CheckoutException(string directory, string reason) : IOException(
    $"The checkout of {directory} cannot be read, because {reason}. Use '--no-pin .' to pin only the files that the command names.")
{
    public string Reason { get; } = reason;
}
