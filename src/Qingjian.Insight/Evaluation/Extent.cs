using Qingjian.Insight.Analysis;
using Qingjian.Insight.Counting;

namespace Qingjian.Insight.Evaluation;

/// <summary>An area and some Beijing days, both ends included.</summary>
/// <param name="Segment">Label of sources that the request is narrowed to.</param>
/// <param name="End">The last day of the period, of which these days are what has run; null where the caller named no period.</param>
internal sealed record Extent(string Division, DateOnly From, DateOnly To, string? Segment = null, DateOnly? End = null)
{
    /// <summary>上期, as the analysis has it. Where no period is named, days from New Year that are no whole months are taken for a year so far.</summary>
    public Extent Before()
    {
        var end = End ?? (From == new DateOnly(To.Year, 1, 1) && To.AddDays(1).Day != 1 ? new(To.Year, 12, 31) : To);
        var before = new AnalysisDays(From, To, end).Against(AnalysisCompare.Before)!;
        return this with { From = before.From, To = before.To, End = null };
    }

    public CountQuestion Question(string measures, string? by = null, string? where = null) => new(measures, by, where, Division, From, To, Segment);

    public string AreaName(IDivisions divisions) => DivisionScope.Prefix(Division).Length == 0 ? "全部地区" : divisions.NameOf(Division);
}

/// <summary>What an address says of an <see cref="Extent"/>: the caller's area and this year where it says nothing.</summary>
/// <param name="Period">What was chosen to get these days. It decides only what they are compared with.</param>
internal sealed record AskedExtent(
    string? Division = null,
    DateOnly? From = null,
    DateOnly? To = null,
    string? Segment = null,
    Word<AnalysisPeriod>? Period = null
)
{
    /// <summary>Never more than the caller's area, nor days that have not come.</summary>
    public Outcome<Extent> Settle(ModuleDb db, IDivisions divisions)
    {
        var (today, own) = (db.Today, db.Caller.Division);
        var to = To < today ? To.Value : today;
        var from = From ?? new(to.Year, 1, 1);
        if (from > to || from.Year < 2000)
            return Refusal.OfField("evaluation-days", "from", "开始日期应在2000年以后，且不晚于结束日期和今天，请改正。");
        var end =
            Period is not { } period ? (DateOnly?)null
            : AnalysisDays.Of(period, from, To ?? to, to, to).Try(out var days, out _) && (days.From, days.To) == (from, to) ? days.End
            : to;
        if (string.IsNullOrEmpty(Division) || own.StartsWith(DivisionScope.Prefix(Division), StringComparison.Ordinal))
            return new Extent(db.Caller.DivisionCode, from, to, Segment, end);
        if (!Division.StartsWith(own, StringComparison.Ordinal) || divisions.Find(Division) is null)
            return Refusal.OfField("evaluation-area", "division", "请选择本岗位管辖范围内的地区。");
        return new Extent(Division, from, to, Segment, end);
    }
}
