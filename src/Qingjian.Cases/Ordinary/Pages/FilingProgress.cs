using Qingjian.Platform.Core.Overview;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>The last step on the way from an order to a case: the filing.</summary>
internal sealed class FilingProgress(MattersDb db) : IStageSource
{
    public async Task<IReadOnlyList<Stage>> Read(string? division, StageSpan span, CancellationToken ct)
    {
        var cases = await db.Set<Case>()
            .AsNoTracking()
            .InDivision(division)
            .Where(c => c.FoundOn >= span.Before)
            .Select(c => new { c.FoundOn, c.FiledOn })
            .ToListAsync(ct);
        var investigatingCount = await db.Set<Case>().AsNoTracking().InDivision(division).CountAsync(c => c.State == CaseState.Investigating, ct);
        return
        [
            new(
                50,
                new Figure(
                    "提请立案",
                    cases.Count(c => c.FoundOn >= span.From),
                    "件",
                    $"违法行为在近{span.Length}天发现、已提请立案的案件",
                    $"/cases?{span.ToQueryString(division)}"
                ),
                [
                    new Figure(
                        "调查中",
                        investigatingCount,
                        "件",
                        "已立案、正在调查的案件",
                        "/cases?state=investigating" + StageSpan.FormatDivisionQuery('&', division)
                    ),
                ],
                StageSpan.Median(cases.Where(c => c.FoundOn >= span.From).Select(c => TimeToFiling(c.FoundOn, c.FiledOn)).OfType<TimeSpan>()),
                StageSpan.Median(cases.Where(c => c.FoundOn < span.From).Select(c => TimeToFiling(c.FoundOn, c.FiledOn)).OfType<TimeSpan>()),
                Permission.ReadCases
            ),
        ];
    }

    private static TimeSpan? TimeToFiling(DateOnly found, DateOnly? filed) => filed is { } on ? TimeSpan.FromDays(on.DayNumber - found.DayNumber) : null;
}
