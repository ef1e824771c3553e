using Approvals.Application.Audit;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Actors.Audit;

public static class AuditServiceCollectionExtensions
{
    /// <summary>Registers the reader of the <c>akka_journal</c> view, for maintenance commands. <c>AddStorage</c> registers the database.</summary>
    public static IServiceCollection AddJournalViewReader(this IServiceCollection services) => services.AddSingleton<IJournalRowReader, JournalViewReader>();
}
