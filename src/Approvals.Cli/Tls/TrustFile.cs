using System.Buffers.Text;
using System.Text;
using System.Text.RegularExpressions;
using Approvals.Client.Pins;

namespace Approvals.Cli.Tls;

/// <summary>A PEM file of trusted certificates.</summary>
/// <param name="Certificates">The Base64 text of each certificate, in the file's order.</param>
internal sealed partial record TrustFile(IReadOnlyList<string> Certificates)
{
    private const int MaxLength = 16 * 1024 * 1024;

    /// <summary>Like .NET, finds no certificates in a pipe or in a file that is missing or unreadable.</summary>
    /// <exception cref="InvalidDataException">OpenSSL might read the file differently.</exception>
    public static TrustFile Read(string path)
    {
        var bytes = RegularFile.ReadStart(path, MaxLength) ?? [];
        if (bytes.Length == MaxLength)
            throw new InvalidDataException("The file is too large.");
        return Parse(Encoding.Latin1.GetString(bytes));
    }

    /// <summary>Accepts only the usual layout, because OpenSSL ignores the rest of a file after anything that it cannot read.</summary>
    /// <exception cref="InvalidDataException">OpenSSL might read the text differently.</exception>
    public static TrustFile Parse(string text)
    {
        var blocks = Block().Matches(text).ToList();
        if (blocks.Count != text.AsSpan().Count("-----BEGIN".AsSpan()))
            throw new InvalidDataException("A PEM block has an unusual layout.");
        if (blocks.Count > 0 && text.Contains('\0', StringComparison.Ordinal))
            throw new InvalidDataException("The file contains binary data.");

        List<string> certificates = [];
        foreach (var block in blocks)
        {
            var label = block.Groups["label"].Value;
            var body = block.Groups["body"];
            if (label == "CERTIFICATE")
                certificates.Add(body.Value);
            else if (label == "X509 CERTIFICATE" || !Base64.IsValid(body.ValueSpan))
                throw new InvalidDataException($"The {label} block is unusual.");
        }

        return new TrustFile(certificates);
    }

    [GeneratedRegex(
        @"^-----BEGIN (?<label>[A-Z0-9 ]{1,40})-----\r?\n(?<body>([A-Za-z0-9+/=]{1,76}\r?\n)+)-----END \k<label>-----\r?$",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex Block();
}
