using System.Reflection;
using Qingjian.Platform.Core.Storage;

namespace Qingjian.Platform.Documents.Papers.Issuing;

/// <summary>A paper that a module declares it issues.</summary>
/// <param name="Code">Code in <c>law/documents</c>.</param>
/// <param name="Issuer">Class that issues it.</param>
public sealed record DeclaredPaper(string Code, string Issuer);

/// <summary>Checks the papers that the modules issue against the law.</summary>
public static class DeclaredPapers
{
    /// <summary>The papers that the modules issue and for which <c>law/documents</c> has no row today.</summary>
    public static IReadOnlyList<DeclaredPaper> FindUnknownPapers(this IServiceProvider services)
    {
        var today = BeijingTime.DayOf(services.GetRequiredService<TimeProvider>().GetUtcNow());
        var knownCodes = services.GetRequiredService<IPaperCatalogue>().PapersOn(today).Select(paper => paper.Code).ToHashSet();
        return
        [
            .. from type in services.GetServices<MigrationSource>().FindTypesWith<IssuesAttribute>()
            from code in type.GetCustomAttribute<IssuesAttribute>()!.Codes
            where !knownCodes.Contains(code)
            select new DeclaredPaper(code, type.Name),
        ];
    }
}
