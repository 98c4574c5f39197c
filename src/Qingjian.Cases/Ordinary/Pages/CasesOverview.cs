using Qingjian.Platform.Core.Overview;

namespace Qingjian.Cases.Ordinary.Pages;

/// <summary>The overview cards with the number of cases in each waiting state, and of closed cases.</summary>
internal sealed class CasesOverview(MattersDb db) : IOverviewSource
{
    public int Order => 31;

    public async Task<IReadOnlyList<OverviewCard>> Read(string area, CancellationToken ct)
    {
        var cases = db.Set<Case>().AsNoTracking().Where(c => c.Division.StartsWith(area));
        return
        [
            BuildCard(
                    "cases-filing",
                    "立案待审批",
                    "已提请、尚未批准立案的案件",
                    await cases.CountAsync(c => c.State == CaseState.Filing, ct),
                    "/cases?state=filing"
                )
                .NearAboveZero(),
            BuildCard(
                "cases-investigating",
                "调查取证",
                "已立案、正在调查的案件",
                await cases.CountAsync(c => c.State == CaseState.Investigating, ct),
                "/cases?state=investigating"
            ),
            BuildCard(
                "cases-review",
                "案件审查",
                "调查终结、正在审查的案件",
                await cases.CountAsync(c => c.State == CaseState.UnderReview, ct),
                "/cases?state=underReview"
            ),
            BuildCard("cases-closed", "已结案", "历年已结案的案件", await cases.CountAsync(c => c.State == CaseState.Closed, ct), "/cases?state=closed"),
        ];

        static OverviewCard BuildCard(string key, string title, string definition, int value, string path) =>
            new(key, "案件", title, value, "件", definition, path, Permission.ReadCases);
    }
}
