using Approvals.Application.PersonalData;
using Approvals.Application.Reading;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Errors;
using Approvals.Http.Queries;

namespace Approvals.Api.PersonalData;

/// <param name="After">The last approval of the portion before; null for the first portion.</param>
public sealed record PersonRequest(Principal Person, Guid? After)
{
    /// <exception cref="ProblemException">The name or the cursor is invalid (400).</exception>
    public static PersonRequest Read(string name, HttpRequest request)
    {
        var query = new QueryReader(request);
        var cursor = query.Text("cursor");
        query.ThrowIfInvalid();
        return Read(name, cursor);
    }

    /// <exception cref="ProblemException">The name or the cursor is invalid (400).</exception>
    public static PersonRequest Read(string name, string? cursor)
    {
        // A slash is the only character that stays escaped in a path.
        var text = name.Replace("%2F", "/", StringComparison.OrdinalIgnoreCase);
        if (!Principal.TryParse(text.StartsWith("user:", StringComparison.OrdinalIgnoreCase) ? text : "user:" + text, out var person))
            throw ProblemException.Invalid("name", Principal.DescribeError("user:" + text, "Must be a user name, with or without the user: prefix."));
        return new PersonRequest(person, Cursor.Read(cursor, DigestOf(person), timeless: true)?.Id);
    }

    /// <exception cref="ProblemException">The person is the caller, or the reason is missing or names the person (400).</exception>
    public void CheckErasure(Caller caller, ErasePersonBody body)
    {
        var errors = new ValidationErrors();
        body.Check(errors);
        errors.Add("name", "You cannot erase yourself because the audit log records who performed the erasure. Ask another operator.", when: caller.Is(Person));
        errors.Add("reason", "Must not mention the person because the reason is kept in the audit log.", when: body.Names(Person));
        ProblemException.ThrowIfAny(errors);
    }

    /// <inheritdoc cref="CheckErasure"/>
    public async Task<PersonErasureView> EraseAsync(
        PersonErasureService erasure, Caller caller, ErasePersonBody body, CancellationToken cancellationToken)
    {
        CheckErasure(caller, body);
        return ViewOf(await erasure.EraseAsync(Person, caller, body.Reason!, After, cancellationToken));
    }

    public PersonErasureView ViewOf(PersonErasure erasure) =>
        new(erasure.Erased, erasure.Pending, CursorAfter(erasure.Next), erasure.Remaining, erasure.Pseudonymized, erasure.Held);

    public string? CursorAfter(Guid? last) => last is { } id ? Cursor.Write(DigestOf(Person), new PageKey(null, null, id)) : null;

    private static byte[] DigestOf(Principal person) => Cursor.DigestOf("person", person);
}
