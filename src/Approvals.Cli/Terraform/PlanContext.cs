using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;
using Approvals.Client.Contracts;

namespace Approvals.Cli.Terraform;

/// <summary>The option <c>--terraform-plan</c>: adds a reduced plan and the SHA-256 of the original file to the context of a request.</summary>
internal static class PlanContext
{
    private const string PlanKey = "plan";
    private const string HashKey = "planSha256";

    /// <exception cref="UsageException">The file is not a JSON plan, the plan does not fit, or the context already has one of the two keys.</exception>
    public static async Task<CreateApproval> AddAsync(
        CreateApproval request, string path, Terminal terminal, PinnedFiles? pins, CancellationToken cancellationToken)
    {
        var context = request.Context is { ValueKind: not JsonValueKind.Null } existing
            ? JsonNode.Parse(existing.GetRawText()) as JsonObject ?? throw new UsageException("The context in --file must be a JSON object.")
            : [];
        if (Array.Find([PlanKey, HashKey], context.ContainsKey) is { } taken)
            throw new UsageException($"The context key '{taken}' is already set by --terraform-plan. Use a different key for the other value.");

        var bytes = await terminal.ReadBytesAsync(path, PlanFile.MaxBytes, pins, cancellationToken);
        var name = TextInput.NameOf(path);
        context[HashKey] = Convert.ToHexStringLower(SHA256.HashData(bytes));
        context[PlanKey] = new JsonObject();
        RequestSize.Check(WithContext());
        var space = RequestSize.MaxBytes - RequestSize.Of(WithContext()) + "{}".Length;

        var plan = await Task.Run(() => Reduce(bytes, name, space), cancellationToken).WaitAsync(cancellationToken);
        if (plan.OmittedAttributes > 0)
        {
            var count = plan.OmittedAttributes.ToString("N0", CultureInfo.InvariantCulture);
            terminal.Note(
                $"Omitted {count} attributes from the plan to fit the 256 KiB request limit. Every changed resource is included.");
        }

        context[PlanKey] = plan.Json;
        return WithContext();

        CreateApproval WithContext() => request with { Context = JsonElement.Parse(JsonText.Of(context)) };
    }

    private static ReducedPlan Reduce(byte[] bytes, string name, int space)
    {
        var plan = new ReducedPlan(PlanFile.Parse(bytes, name));
        foreach (var step in Enum.GetValues<Omission>())
        {
            if (SizeOf(plan.Json) <= space)
                return plan;
            plan.Omit(step);
        }

        var size = SizeOf(plan.Json);
        if (size <= space)
            return plan;
        var largest = plan.Resources.MaxBy(resource => SizeOf(resource.Json)) is { } found
            ? string.Create(CultureInfo.InvariantCulture, $" The largest resource is {found.Json["address"]}, with {SizeOf(found.Json):N0} bytes.")
            : "";
        throw new UsageException(string.Create(
            CultureInfo.InvariantCulture,
            $"{name} is too large: its changes need {size:N0} bytes, and {space:N0} bytes of the 256 KiB request limit are available.{largest} Split the change into smaller plans, for example with 'terraform plan -target'."));
    }

    private static int SizeOf(JsonNode json) => Encoding.UTF8.GetByteCount(JsonText.Of(json));
}
