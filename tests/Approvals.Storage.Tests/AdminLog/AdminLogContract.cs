using System.Text.Json.Nodes;
using Approvals.Application.Accounts;
using Approvals.Application.AdminLog;
using Approvals.Application.Groups;
using Approvals.Application.Keys;
using Approvals.Application.NamedPolicies;
using Approvals.Application.PersonalData;
using Approvals.Application.Scim;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.AdminLog;

/// <summary>Writing the administration log, and using approvals with it.</summary>
public abstract class AdminLogContract : JournalContract
{
    private static readonly AdminCall Call = AdminCall.Of(Some.Operator);
    private static readonly Principal Team = Principal.Group("team");

    private ILocalGroupStore Groups => Services.GetRequiredService<ILocalGroupStore>();

    private IApiKeyStore Keys => Services.GetRequiredService<IApiKeyStore>();

    private ISqlPool Sql => Services.GetRequiredService<SqlDatabase>().Requests;

    [Fact]
    public async Task Concurrent_changes_form_one_chain_and_repeats_add_nothing()
    {
        var log = Services.GetRequiredService<IAdminLog>();
        var keyed = new AdminChange("node.drained", "node:a", null, null) { Key = "once" };
        await Task.WhenAll(Enumerable.Range(0, 12).Select(async number =>
        {
            await Groups.AddAsync(Principal.Group($"team-{number % 6}"), Call, default);
            await log.AppendAsync(Call, [keyed], approvalId: null, default);
        }));

        var rows = await ReadAsync();
        rows.Count.ShouldBe(7);
        AdminChain.Fault(rows).ShouldBeNull();
    }

    [Fact]
    public async Task A_trial_changes_nothing_and_its_approval_applies_only_the_same_change_once()
    {
        var approval = new AdminApproval((await ApprovedAsync()).Id, await DigestAsync(call => Groups.AddAsync(Team, call, default)));
        var approved = Call with { Approval = approval };
        (await ReadAsync()).ShouldBeEmpty();

        await Should.ThrowAsync<AdminApprovalException>(() => Groups.AddAsync(Principal.Group("other"), approved, default));
        (await Groups.AddAsync(Team, approved, default)).ShouldBeTrue();
        (await Groups.AddAsync(Team, approved, default)).ShouldBeFalse("a repeat has no effect, and does not fail");
        await Groups.RemoveAsync(Team, Call, default);
        await Should.ThrowAsync<AdminApprovalException>(() => Groups.AddAsync(Team, approved, default));

        (await ReadAsync()).Select(row => (row.Type, row.ApprovalId)).ShouldBe([("group.created", approval.Id), ("group.deleted", null)]);
        (await Groups.RemoveAsync(Team, Call, default)).ShouldBeFalse();
    }

    [Fact]
    public async Task A_pending_revoked_or_unknown_approval_applies_nothing()
    {
        var digest = await DigestAsync(call => Groups.AddAsync(Team, call, default));
        var revoked = await ApprovedAsync();
        var revocation = CommandSteps.Next(revoked, await NowAsync(), new ApprovalCommand.Revoke(Some.Operator, "A mistake"));
        (await AppendAsync(revocation)).ShouldBeTrue();

        foreach (var id in new[] { (await CreatedAsync()).Id, revoked.Id, Guid.NewGuid() })
        {
            var call = Call with { Approval = new AdminApproval(id, digest) };
            await Should.ThrowAsync<AdminApprovalException>(() => Groups.AddAsync(Team, call, default));
        }

        (await ReadAsync()).ShouldBeEmpty();
    }

    [Fact]
    public async Task A_key_and_its_binding_commit_together_and_only_the_lifetime_is_approved()
    {
        var policies = Services.GetRequiredService<INamedPolicyStore>();
        var now = await NowAsync();
        var first = PolicyChange.After(null, "deploy", new PolicyDocument(), Some.Operator, now, "salt");
        await policies.AppendAsync([first], Call, default);
        NewApiKey NewKey(int seconds) => new()
        {
            Id = Guid.CreateVersion7(),
            Digest = $"secret-{seconds}",
            Name = "ci",
            Prefix = $"ak_{seconds}",
            Roles = ["requester"],
            Groups = [],
            ExpiresAt = now.AddDays(30).AddSeconds(seconds),
            LifetimeDays = 30,
            CreatedBy = Call.Actor,
            Guard = null,
            Binding = PolicyChange.After(first, "deploy", new() { Requesters = ["service:ci"] }, Some.Operator, now, $"salt-{seconds}"),
        };

        var digest = await DigestAsync(call => Keys.AddAsync(NewKey(1), call, default));
        (await Keys.AllAsync(default)).ShouldBeEmpty();
        (await policies.HistoryAsync("deploy", default)).Count.ShouldBe(1);
        await Keys.AddAsync(NewKey(2), Call with { Approval = new AdminApproval((await ApprovedAsync()).Id, digest) }, default);
        await Should.ThrowAsync<BindingConflictException>(() => Keys.AddAsync(NewKey(3), Call, default));

        (await Keys.AllAsync(default)).ShouldHaveSingleItem().Prefix.ShouldBe("ak_2");
        var rows = await ReadAsync();
        rows.Select(row => row.Type).ShouldBe(["policy.created", "key.created", "policy.updated"]);
        rows[1].Payload.ShouldContain("ak_2");
        rows[1].Payload.ShouldNotContain("secret");
    }

    [Fact]
    public async Task Scim_changes_log_the_memberships_that_really_changed()
    {
        var writes = new MemberWrites(Services);
        var groups = Services.GetRequiredService<IDirectoryGroupStore>();
        var users = Services.GetRequiredService<IDirectoryUserStore>();
        var ann = await writes.ProvisionAsync("ann");
        var bob = await writes.ProvisionAsync("bob");
        var cleo = await writes.ProvisionAsync("cleo");
        var group = await writes.AddDirectoryGroupAsync(Team, [ann, bob]);
        group = (await groups.PutAsync(group, MemberChange.ReplaceBy([bob.Id, cleo.Id]), default)).Saved!;
        ann = (await users.PutAsync(ann with { Attributes = """{"title":"Engineer"}""" }, default)).Saved!;
        await users.PutAsync(ann with { IsActive = false }, default);
        await users.DeprovisionAsync(bob, default);
        await groups.DeleteAsync(group, default);

        (await ReadAsync()).Skip(3).Select(Describe).ShouldBe(
        [
            "group.created group:team", "group.member-added user:ann", "group.member-added user:bob",
            "group.member-removed user:ann", "group.member-added user:cleo",
            "user.deactivated user:ann",
            "group.member-removed user:bob", "user.deleted user:bob",
            "group.member-removed user:cleo", "group.deleted group:team",
        ]);

        static string Describe(AdminRow row)
        {
            var payload = AdminPayload.Parse(row.Payload);
            return $"{row.Type} {(payload.After ?? payload.Before)!["member"]?.ToString() ?? row.Subject}";
        }
    }

    [Fact]
    public async Task Erasing_people_removes_their_data_and_keeps_the_changes_and_the_chain()
    {
        var pat = Principal.User("pat@example.com");
        var link = new NewLink("digest", Call.Actor, TimeSpan.FromHours(1), IsEmailed: false);
        var spec = new InvitationSpec(pat, Roles.Operator, [Team]) { DisplayName = "Patricia Doe" };
        await Services.GetRequiredService<IInvitationStore>().AddAsync(link, spec, Call, default);
        await Groups.AddAsync(Team, new AdminCall(pat), default);
        var original = await ReadAsync();

        foreach (var person in new[] { pat, Call.Actor })
        {
            var erasure = new AdminChange(AdminChain.ErasureType, person.Text, null, null);
            var eraser = new AdminPayloadEraser([person], Pseudonyms.For(Guid.NewGuid()));
            await Services.GetRequiredService<IPersonalDataStore>()
                .RemoveFromAdminLogAsync(eraser, AdminCall.Of(Some.Ann), erasure, approvalId: null, default);
        }

        var rows = await ReadAsync();
        AdminChain.Fault(rows).ShouldBeNull();
        rows.Take(3).Select(row => row.Hash).ShouldBe(original.Select(row => row.Hash));
        foreach (var text in new[] { "pat@example.com", "Patricia", "user:op", AdminPayload.Parse(original[0].Payload).Salt })
            string.Concat(rows).ShouldNotContain(text);
        AdminPayload.Parse(rows[0].Payload).After!["roles"]!.ToJsonString().ShouldBe("""["operator"]""");
        rows[2].Subject.ShouldBe(Team.Text);
        rows[2].Actor.ShouldBe(rows[0].Subject.ShouldNotBeNull(), "a person has the same pseudonym in every entry");
        rows[0].Actor.ShouldNotBe(rows[0].Subject);
        AdminChain.Fault(rows.Take(4)).ShouldNotBeNull("only the second erasure accounts for the current payloads");
        var forged = rows[0] with { Payload = rows[0].Payload.Replace("operator", "auditor", StringComparison.Ordinal) };
        AdminChain.Fault(rows.Skip(1).Prepend(forged)).ShouldNotBeNull();
    }

    [Fact]
    public async Task An_erasure_rewrites_many_entries_in_batches_that_each_leave_the_chain_intact()
    {
        var changes = Enumerable.Range(0, 1_100).Select(number => new AdminChange("group.created", $"group:g{number}", null, null));
        await Services.GetRequiredService<IAdminLog>().AppendAsync(Call, [.. changes], null, default);
        var erasure = new AdminChange(AdminChain.ErasureType, Call.Actor.Text, null, null);
        var eraser = new AdminPayloadEraser([Call.Actor], Pseudonyms.For(Guid.NewGuid()));

        await Services.GetRequiredService<IPersonalDataStore>()
            .RemoveFromAdminLogAsync(eraser, AdminCall.Of(Some.Ann), erasure, approvalId: null, default);

        var rows = await ReadAsync();
        AdminChain.Fault(rows).ShouldBeNull();
        rows.Count(row => row.Type == AdminChain.ErasureType).ShouldBe(3);
        rows.ShouldAllBe(row => !row.Payload.Contains(Call.Actor.Text));
    }

    [Fact]
    public async Task The_database_refuses_to_change_or_delete_an_entry()
    {
        await Groups.AddAsync(Team, Call, default);
        var original = await ReadAsync();

        foreach (var sql in new[] { "DELETE FROM admin_log", "UPDATE admin_log SET payload = '{}'", "UPDATE admin_log SET actor = NULL" })
            (await Should.ThrowAsync<Exception>(() => Sql.ExecuteAsync(sql, null, default))).Message.ShouldContain("append-only");

        (await ReadAsync()).ShouldBe(original);
    }

    [Fact]
    public async Task Settings_are_logged_once_when_they_differ_from_their_last_entry()
    {
        foreach (var approver in new[] { null, "user:ann", "user:ann", "user:bob", null })
            await Task.WhenAll(RecordAsync(approver), RecordAsync(approver));

        var payloads = (await ReadAsync()).Select(row => AdminPayload.Parse(row.Payload));
        payloads.Select(payload => $"{payload.Before?["approver"]} to {payload.After?["approver"]}")
            .ShouldBe([" to user:ann", "user:ann to user:bob", "user:bob to "]);

        Task RecordAsync(string? approver)
        {
            var values = approver is null ? null : new JsonObject { ["approver"] = approver };
            var sections = new Dictionary<string, JsonObject?>(StringComparer.Ordinal) { ["Approvals:Admin"] = values };
            return Services.GetRequiredService<ISettingsLog>().RecordAsync(sections, Call, default);
        }
    }

    private static async Task<string> DigestAsync(Func<AdminCall, Task> write) =>
        AdminChange.DigestOf((await Should.ThrowAsync<AdminTrialException>(() => write(Call with { IsTrial = true }))).Changes);

    private async Task<Approval> ApprovedAsync()
    {
        var entry = CommandSteps.Next(await CreatedAsync(), await NowAsync(), Some.Approve(Some.Ann), Some.Approve(Some.Bob));
        (await AppendAsync(entry)).ShouldBeTrue();
        return entry.After;
    }

    private Task<IReadOnlyList<AdminRow>> ReadAsync() => Sql.QueryAsync(
        "SELECT position, at, type, actor, subject, approval_id, payload, record, prev_hash, hash FROM admin_log ORDER BY position",
        null,
        row => new AdminRow
        {
            Position = row.GetInt64(0),
            At = row.Time(1),
            Type = row.GetString(2),
            Actor = row.TextOrNull(3),
            Subject = row.TextOrNull(4),
            ApprovalId = row.IsDBNull(5) ? null : row.GetGuid(5),
            Payload = row.GetString(6),
            Record = row.GetString(7),
            PrevHash = row.GetString(8),
            Hash = row.GetString(9),
        },
        default);
}
