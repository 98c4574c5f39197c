using Qingjian.Insight.Counting;

namespace Qingjian.Insight.Evaluation;

/// <summary>An area and some Beijing days, both ends included.</summary>
/// <param name="Segment">Label of sources that the request is narrowed to.</param>
internal sealed record Extent(string Division, DateOnly From, DateOnly To, string? Segment = null)
{
    /// <summary>As many months before it where it is whole months; of a year so far, as much of the year before; else as many days.</summary>
    public Extent Before() =>
        From.Day == 1 && To.AddDays(1).Day == 1 ? Since(From.AddMonths(((From.Year - To.Year) * 12) + From.Month - To.Month - 1))
        : From == new DateOnly(To.Year, 1, 1) ? this with { From = From.AddYears(-1), To = To.AddYears(-1) }
        : Since(From.AddDays(From.DayNumber - To.DayNumber - 1));

    public CountQuestion Question(string measures, string? by = null, string? where = null) => new(measures, by, where, Division, From, To, Segment);

    public string AreaName(IDivisions divisions) => DivisionScope.Prefix(Division).Length == 0 ? "全部地区" : divisions.NameOf(Division);

    private Extent Since(DateOnly first) => this with { From = first, To = From.AddDays(-1) };
}

/// <summary>What an address says of an <see cref="Extent"/>: the caller's area and this year where it says nothing.</summary>
internal sealed record AskedExtent(string? Division = null, DateOnly? From = null, DateOnly? To = null, string? Segment = null)
{
    /// <summary>Never more than the caller's area, nor days that have not come.</summary>
    public Outcome<Extent> Settle(ModuleDb db, IDivisions divisions)
    {
        var (today, own) = (db.Today, db.Caller.Division);
        var to = To < today ? To.Value : today;
        var from = From ?? new(to.Year, 1, 1);
        if (from > to || from.Year < 2000)
            return Refusal.OfField("evaluation-days", "from", "开始日期应在2000年以后，且不晚于结束日期和今天，请改正。");
        if (string.IsNullOrEmpty(Division) || own.StartsWith(DivisionScope.Prefix(Division), StringComparison.Ordinal))
            return new Extent(db.Caller.DivisionCode, from, to, Segment);
        if (!Division.StartsWith(own, StringComparison.Ordinal) || divisions.Find(Division) is null)
            return Refusal.OfField("evaluation-area", "division", "请选择本岗位管辖范围内的地区。");
        return new Extent(Division, from, to, Segment);
    }
}
