using System.Text;
using Approvals.Application.ConfirmLinks;
using Approvals.Channels.Email;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support.Services;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Scim;

internal static class EmailLink
{
    /// <summary>Creates the token of the link that an email to this user would contain.</summary>
    public static async Task<string> CreateAsync(Approval approval, string user)
    {
        var token = Convert.ToHexString(Guid.NewGuid().ToByteArray());
        await approval.Service.Services.GetRequiredService<IConfirmTokens>().AddAsync(
            ConfirmLinkIssuer.DigestOf(token), new ConfirmToken(Guid.Parse(approval.Id), Principal.User(user), 1), TimeSpan.FromDays(1), default);
        return token;
    }

    /// <returns>The status code of the response.</returns>
    public static async Task<int> ApproveAsync(Service node, string token)
    {
        using var content = new StringContent("verdict=approve", Encoding.UTF8, "application/x-www-form-urlencoded");
        using var response = await node.Client.PostAsync("/r/" + token, content);
        return (int)response.StatusCode;
    }
}
