using Qingjian.Ambient.Appraisal.Audits;
using Qingjian.Ambient.Appraisal.Plans;
using Qingjian.Ambient.Appraisal.Rounds;
using Qingjian.Ambient.Laboratories.Stations;

namespace Qingjian.Ambient.Appraisal.Scores;

/// <summary>Calculates the score sheet of the caller's counties from the current data.</summary>
internal sealed class ScoreCounties(AmbientDb db, AppraisalLaw law, PlanCompletion completion, IDivisions divisions)
{
    private const int FirstYear = 2000;

    private sealed record CountyRow(string County, AppraisalMeasure Measure, CountyScores.Row Row);

    public async Task<Outcome<CountyScores>> CalculateSheet(int year, CancellationToken ct)
    {
        if (year < FirstYear || year > db.Today.Year)
            return Refusal.OfField("appraisal-year", "year", "请选择今年或以前的年度。");
        var version = law.RulesFor(year);
        var rules = version.Body;
        List<CountyRow> countyRows = [.. await LoadPlanRows(year, ct), .. await LoadRoundRows(year, ct), .. await LoadAuditRows(year, rules, ct)];
        var rows = countyRows.ToLookup(each => (each.County, each.Measure), each => each.Row);
        var scored = (await ListCounties(countyRows, ct)).ConvertAll(county => Score(county, rules, measure => [.. rows[(county.Code, measure)]]));
        var ranked = scored.Select(one =>
            one with
            {
                Rank = one.Points is null || scored.Count == 1 ? null : 1 + scored.Count(other => other.Points > one.Points),
            }
        );
        return new CountyScores(
            year,
            db.Now,
            version.Title,
            version.Sha256,
            rules.ExampleOnly,
            "每项指标按达到满分线的比例得分。没有数据的指标不按0分计，也不计权重，其余指标折算为百分制；"
                + $"有数据的权重不足{rules.LeastWeight}的区县不计分、不排名。得分保留一位小数，相同的并列。",
            [.. rules.Indicators.Select(each => new CountyScores.Indicator(each.Measure, each.Weight, each.Full, Definition(each.Measure, rules)))],
            [.. ranked.OrderByDescending(county => county.Points)]
        );
    }

    public static CountyScores.County Score(Division county, AppraisalRules rules, Func<AppraisalMeasure, List<CountyScores.Row>> rowsOf)
    {
        var figures = (
            from indicator in rules.Indicators
            let rows = rowsOf(indicator.Measure)
            let percent = rows.Count == 0 ? (decimal?)null : 100 * rows.Sum(row => row.Part) / rows.Sum(row => row.Whole)
            select (indicator, rows, percent, earned: indicator.Weight * (percent > indicator.Full ? 1 : percent / indicator.Full))
        ).ToList();
        var weight = figures.Where(each => each.percent is not null).Sum(each => each.indicator.Weight);
        var scale = weight > 0 && weight >= rules.LeastWeight ? 100 / weight : (decimal?)null;
        return new(
            county.Code,
            county.Name,
            Rank: null,
            RoundScore(scale * figures.Sum(each => each.earned)),
            weight,
            [.. figures.Select(each => new CountyScores.Figure(each.indicator.Measure, RoundScore(each.percent), RoundScore(scale * each.earned), each.rows))]
        );
    }

    private static decimal? RoundScore(decimal? value) => value is { } known ? Math.Round(known, 1, MidpointRounding.ToEven) : null;

    private static string Definition(AppraisalMeasure measure, AppraisalRules rules) =>
        measure switch
        {
            AppraisalMeasure.Plan => "已批准的方案中，有手工监测值的项次 ÷ 应测项次。一个点位的一个项目在一个周期中计一项次，仅计已经结束的周期。",
            AppraisalMeasure.Capture => "已批准的方案中，自动点位有有效值的项次 ÷ 应有项次。一个项目在一个时段中计一项次，仅计已经结束的时段。",
            AppraisalMeasure.Control => "当年发放并已揭晓的盲样考核中，满意的次数 ÷ 应参加的次数。未报送的不计为满意。",
            _ => "当年已经反馈的质量核查的平均分。每次100分，"
                + $"{string.Join("，", rules.Deductions.Select(each => $"每个{each.Key.InChinese()}问题扣{each.Value}分"))}，扣完为止。",
        };

    // Lists the counties to score. For a caller above city level, these are the counties of the cities that have a station or a counted record.
    private async Task<List<Division>> ListCounties(List<CountyRow> countyRows, CancellationToken ct)
    {
        var divisionCodes = (await db.Set<Laboratory>().Select(each => each.Division).ToListAsync(ct)).Concat(countyRows.Select(each => each.County));
        return
        [
            .. divisionCodes
                .Append(db.Caller.DivisionCode)
                .Select(code => code[..4] + "00")
                .Distinct()
                .Order(StringComparer.Ordinal)
                .SelectMany(divisions.ListChildren)
                .Where(each => each.Level == "county" && each.Code.StartsWith(db.Caller.Division, StringComparison.Ordinal)),
        ];
    }

    private async Task<List<CountyRow>> LoadPlanRows(int year, CancellationToken ct)
    {
        var countyRows = new List<CountyRow>();
        foreach (
            var plan in await db.Set<MonitoringPlan>().AsNoTracking().Where(p => p.Year == year && p.State == MonitoringPlanState.Approved).ToListAsync(ct)
        )
            countyRows.AddRange(
                from tally in await completion.TallyPlan(plan, ct)
                where tally.Due > 0
                let line = tally.Line
                let note = $"{line.Pace.InChinese()}：{string.Join("、", line.Factors.Select(factor => factor.Name))}"
                let row = new CountyScores.Row(line.Site, plan.DescribeForInbox().Path, tally.Done, tally.Due, note)
                select new CountyRow(plan.Division, tally.Automatic ? AppraisalMeasure.Capture : AppraisalMeasure.Plan, row)
            );
        return countyRows;
    }

    private async Task<IEnumerable<CountyRow>> LoadRoundRows(int year, CancellationToken ct)
    {
        var (since, until) = (BeijingTime.StartOf(new(year, 1, 1)), BeijingTime.EndOf(new(year, 12, 31)));
        var closed = db.Set<BlindRound>().AsNoTracking().Where(each => each.State == BlindRoundState.Closed && each.SentAt >= since && each.SentAt <= until);
        return from round in await closed.OrderBy(each => each.SentAt).ToListAsync(ct)
            from answer in round.Answers
            let note = $"{answer.Laboratory}：{answer.Verdict?.InChinese()}"
            let row = new CountyScores.Row(round.Title, round.DescribeForInbox().Path, answer.Verdict is BlindVerdict.Satisfactory ? 1 : 0, 1, note)
            select new CountyRow(answer.Division, AppraisalMeasure.Control, row);
    }

    private async Task<IEnumerable<CountyRow>> LoadAuditRows(int year, AppraisalRules rules, CancellationToken ct)
    {
        var (first, last) = (new DateOnly(year, 1, 1), new DateOnly(year, 12, 31));
        var reportedAudits = db.Set<StationAudit>()
            .AsNoTracking()
            .Where(each => each.Day >= first && each.Day <= last && each.State != StationAuditState.Auditing && each.State != StationAuditState.Cancelled);
        return from audit in await reportedAudits.OrderBy(each => each.Day).ToListAsync(ct)
            let pointsLeft = Math.Max(0, 100 - audit.Findings.Sum(each => rules.Deductions.GetValueOrDefault(each.Severity)))
            let note = $"{BeijingTime.InChinese(audit.Day)}，{audit.Findings.Count}个问题"
            select new CountyRow(audit.Division, AppraisalMeasure.Audit, new(audit.LaboratoryName, audit.DescribeForInbox().Path, pointsLeft, 100, note));
    }
}
