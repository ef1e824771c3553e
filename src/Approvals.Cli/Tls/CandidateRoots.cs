using System.Formats.Asn1;
using System.Security.Cryptography.X509Certificates;

namespace Approvals.Cli.Tls;

/// <summary>Selects by name the system certificates that a chain can use, so that OpenSSL does not have to parse the others.</summary>
internal static class CandidateRoots
{
    private static readonly Asn1Tag VersionTag = new(TagClass.ContextSpecific, 0, isConstructed: true);

    /// <summary>Returns the issuers that are in the files, and their own issuers. Throws if a file has a malformed certificate.</summary>
    /// <exception cref="InvalidDataException">Several certificates have an issuer's name, so the order of loading matters.</exception>
    public static X509Certificate2Collection Select(IEnumerable<TrustFile> files, IEnumerable<X500DistinguishedName> issuers)
    {
        // Distributions list each root several times. The copy with the fewest predecessors is the cheapest to load.
        var bySubject = files
            .SelectMany(file => file.Certificates.Select((text, position) => new Entry(file, position, text)))
            .OrderBy(entry => entry.Position)
            .DistinctBy(entry => entry.Text)
            .ToLookup(entry => KeyOf(SubjectOf(entry.Text)));

        var candidates = new X509Certificate2Collection();
        var pending = new Queue<string>(issuers.Select(KeyOf));
        var visited = new HashSet<string>();
        while (pending.TryDequeue(out var name))
        {
            if (!visited.Add(name) || !bySubject.Contains(name))
                continue;
            if (bySubject[name].ToList() is not [var only])
                throw new InvalidDataException("Several system certificates have the name of an issuer.");

            var candidate = Load(only);
            candidates.Add(candidate);
            pending.Enqueue(KeyOf(candidate.IssuerName));
        }

        return candidates;
    }

    /// <summary>.NET trusts a certificate only if OpenSSL can also parse all earlier certificates in its file.</summary>
    private static X509Certificate2 Load(Entry entry)
    {
        foreach (var earlier in entry.File.Certificates.Take(entry.Position))
            X509CertificateLoader.LoadCertificate(Convert.FromBase64String(earlier)).Dispose();
        return X509CertificateLoader.LoadCertificate(Convert.FromBase64String(entry.Text));
    }

    /// <summary>OpenSSL ignores case, spacing and string types in names. A looser match is safe, because it only adds candidates.</summary>
    private static string KeyOf(X500DistinguishedName name) =>
        new(name.Name.Where(char.IsAsciiLetterOrDigit).Select(char.ToUpperInvariant).ToArray());

    /// <summary>See RFC 5280, section 4.1.</summary>
    private static X500DistinguishedName SubjectOf(string certificate)
    {
        var fields = new AsnReader(Convert.FromBase64String(certificate), AsnEncodingRules.DER).ReadSequence().ReadSequence();
        if (fields.PeekTag() == VersionTag)
            _ = fields.ReadEncodedValue();

        // The serial number, signature algorithm, issuer and validity precede the subject.
        for (var skipped = 0; skipped < 4; skipped++)
            _ = fields.ReadEncodedValue();
        return new X500DistinguishedName(fields.ReadEncodedValue().Span);
    }

    private sealed record Entry(TrustFile File, int Position, string Text);
}
