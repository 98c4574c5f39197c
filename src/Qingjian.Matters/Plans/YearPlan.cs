using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Plans;

internal enum PlanState
{
    [Label("编制中", Tone.Near)]
    Drafted,

    [Label("已批准", Tone.Good)]
    Approved,

    [Label("已废止", Tone.Paused)]
    Dropped,
}

/// <summary>How many enterprises of a county are to be visited in each quarter.</summary>
/// <param name="Division">County.</param>
/// <param name="Name">Its name.</param>
/// <param name="Enterprises">Working enterprises there.</param>
/// <param name="Quarters">Visits of the four quarters.</param>
internal sealed record PlanLine(string Division, string Name, int Enterprises, IReadOnlyList<int> Quarters);

/// <summary>年度现场检查计划: calculated from the registry and the ratios of the draws, approved by another person, and compared with the visits that are
/// made.</summary>
internal sealed class YearPlan : IStateful<PlanState>
{
    public required string Id { get; init; }
    public required string Division { get; init; }
    public int Year { get; init; }
    public IReadOnlyList<PlanLine> Lines { get; set; } = [];
    public IReadOnlyList<PlannedMatter> Matters { get; init; } = [];

    /// <summary>The same visits by industry division (two digits). Each industry gets the share of the matter with the highest percentage for it.</summary>
    public IReadOnlyList<PlannedMatter> Industries { get; init; } = [];
    public required string MadeBy { get; init; }
    public required string MadeByName { get; init; }
    public DateTimeOffset MadeAt { get; init; }
    public PlanState State { get; set; }
    public long Version { get; set; }

    public InboxSummary DescribeForInbox() =>
        new(
            "year-plan",
            "检查计划",
            $"{Year}年现场检查计划",
            MadeByName,
            State.InChinese(),
            $"/year-plans/{Id}",
            State == PlanState.Drafted ? [new InboxEntry("批准", MadeAt) { Permission = Permission.ApproveFiling, Except = [MadeBy] }] : []
        );
}

/// <summary>The visits planned for one matter of the catalogue.</summary>
/// <param name="Body">Who is responsible.</param>
/// <param name="Sources">Operating sources that it concerns.</param>
/// <param name="Quarters">Visits of each quarter.</param>
internal sealed record PlannedMatter(string Code, string Name, string Body, int Sources, IReadOnlyList<int> Quarters)
{
    /// <summary>Pure: takes the matter's share of the sources, rounded up, and splits it by the ratios of the quarters so that no visit is lost.</summary>
    public static PlannedMatter Of(EnforcementMatter matter, int sources, IReadOnlyList<int> percents)
    {
        var yearlyVisits = (sources * matter.Percent + 99) / 100;
        int VisitsUpTo(int quarter) => (yearlyVisits * percents.Take(quarter).Sum() + percents.Sum() - 1) / percents.Sum();
        return new(
            matter.Code,
            matter.Name,
            matter.Body,
            sources,
            [.. Enumerable.Range(1, 4).Select(quarter => VisitsUpTo(quarter) - VisitsUpTo(quarter - 1))]
        );
    }
}
