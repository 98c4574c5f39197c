namespace Qingjian.Simulator.Past;

/// <summary>The article that punishes an act, and its range of fines in yuan.</summary>
internal sealed record Sanction(string Article, int Least, int Most);

/// <summary>Invents the finished work of the thirteen months before today. The registers agree: a complaint or a plan leads to a visit, and what the
/// visit finds to a problem, a recheck and perhaps a decision. The same day gives the same tables.</summary>
/// <param name="law">The sanction of a cause on the day of the act.</param>
internal sealed class PastYear(DateOnly today, IReadOnlyList<Party> parties, Workdays workdays, Func<string, DateOnly, Sanction> law)
{
    /// <summary>Nothing is found at these firms, which stand on the positive list.</summary>
    public static readonly string[] Blameless = ["柞水苍溪食品", "镇安西岭药业", "商南金溪矿业", "丹凤晨曦药业"];

    private const int Days = 400;

    private readonly Random chance = new(212);
    private readonly Dictionary<(Party, int), int> planned = [];

    public PastTable Complaints { get; } =
        new(
            "past-complaints",
            "complaint",
            "信访台账",
            "访",
            "举报编号,被反映的企业,区县,收到日期,渠道,类型,地点,反映内容,是否属实,处理结果,办结日期,办理期限,满意度"
        );

    public PastTable Visits { get; } =
        new("past-inspections", "inspection", "检查台账", "检", "检查编号,检查对象,区县,检查日期,检查类型,要素,检查人员,是否发现问题,检查情况,处理措施");

    public PastTable Problems { get; } =
        new("past-problems", "problem", "整改台账", "整", "问题编号,对象,区县,发现日期,问题,来源,地点,状态,责任单位,整改要求,整改期限,整改情况,销号日期");

    public PastTable Decisions { get; } =
        new(
            "old-decisions",
            "decision",
            "处罚台账",
            "罚",
            "决定书文号,当事人,区县,决定日期,当事人类别,案由,违法事实,发现日期,立案日期,结案日期,罚款金额（元）,处罚依据,案件来源,承办人"
        );

    public PastYear Play()
    {
        for (var day = today.AddDays(-Days); day < today; day = day.AddDays(1))
        {
            if (Draw(day, _ => true) is ({ } party, { Nuisance: not "" } noticed) && chance.NextDouble() < noticed.Season(day))
                Complain(party, noticed, day);
            if (workdays.Has(day) && chance.Next(100) < 48)
                Plan(day);
        }
        return this;
    }

    private (Party, Violation)? Draw(DateOnly day, Func<Party, bool> may) =>
        parties.Where(party => may(party) && Violation.All.Any(each => each.Fits(party, day))).ToArray() is [_, ..] some && OneOf(some) is var drawn
            ? (drawn, OneOf(Array.FindAll(Violation.All, each => each.Fits(drawn, day))))
            : null;

    // Half of the yearly cap is left for the visits that the demo makes itself.
    private void Plan(DateOnly day)
    {
        if (Draw(day, each => each.Kind != "自然人" && planned.GetValueOrDefault((each, day.Year)) < (each.IsKey ? 2 : 1)) is not var (party, violation))
            return;
        planned[(party, day.Year)] = planned.GetValueOrDefault((party, day.Year)) + 1;
        var reason = violation.Season(day) > 0.9 ? "专项行动" : OneOf("双随机抽查", "双随机抽查", "日常检查");
        Visit(party, violation, day, reason, percentFound: 28);
    }

    private void Complain(Party party, Violation violation, DateOnly day)
    {
        var visited = workdays.After(day, chance.Next(1, 3));
        var answered = workdays.After(visited, chance.Next(1, 6));
        if (answered >= today)
            return;
        var found = Visit(party, violation, visited, "线索核查", percentFound: 35);
        var (proved, reply) = found ? ("属实", $"经查，{violation.Facts}，已责令改正。") : ("不属实", "已到现场检查，没有发现所反映的情况。");
        var channel = OneOf("12345热线", "12345热线", "12345热线", "12345热线", "12369热线", "12369热线", "网上", "网上", "来信", "来访", "上级交办");
        var text = $"{violation.Noticed}，{OneOf("请查处", "已经有半个月了", "希望派人来看看", "找过他们也没有改")}。";
        var rating = !found && chance.Next(12) == 0 ? "不满意" : OneOf("满意", "满意", "满意", "基本满意", "");
        Complaints.Add(party, day, channel, violation.Nuisance, party.Place, text, proved, reply, answered, workdays.After(day, 15), rating);
    }

    private bool Visit(Party party, Violation violation, DateOnly day, string reason, int percentFound)
    {
        var found =
            chance.Next(100) < percentFound
            && !Blameless.Any(name => party.Name.Contains(name, StringComparison.Ordinal))
            && !Problems.Rows.Exists(row => row.Party == party && row.Day > day.AddDays(-120));
        if (!found)
        {
            Visits.Add(party, day, reason, violation.Element, party.Crew, "否", "未发现违法行为", "");
            return false;
        }
        Visits.Add(party, day, reason, violation.Element, party.Crew, "是", violation.Facts, $"责令{violation.Remedy}");
        var (listed, origin) = reason == "线索核查" ? ("公众举报", "群众举报") : (reason == "专项行动" ? reason : "执法检查", "日常检查");
        Mend(party, violation, day, listed);
        // An exceedance is always punished; of the rest, some are slight and put right at once.
        if (violation.Cause is "V003" or "V004" || chance.Next(100) < 65)
            Punish(party, violation, day, origin);
        return true;
    }

    private void Mend(Party party, Violation violation, DateOnly found, string source)
    {
        var (rechecked, due) = (workdays.After(found, chance.Next(10, 21)), workdays.After(found, 30));
        var (state, done, closed) = rechecked < today ? ("已销号", $"已{violation.Remedy}", rechecked) : ("整改中", "", (DateOnly?)null);
        Problems.Add(party, found, violation.Facts, source, party.Place, state, party.Name, violation.Remedy, due, done, closed);
        if (closed is not null)
            Visits.Add(party, rechecked, "整改复查", violation.Element, party.Crew, "否", done, "");
    }

    private void Punish(Party party, Violation violation, DateOnly found, string origin)
    {
        var filed = workdays.After(found, chance.Next(1, 5));
        var decided = workdays.After(filed, chance.Next(18, 40));
        var closed = workdays.After(decided, chance.Next(5, 11));
        var (article, min, max) = law(violation.Cause, found);
        // Most fines lie near the bottom of their range.
        var fine = Math.Max(min, max / 10) + (int)((max - min) * 0.3 * Math.Pow(chance.NextDouble(), 2) / 1000) * 1000;
        if (closed < today)
            Decisions.Add(party, decided, party.Kind, violation.Cause, violation.Facts, found, filed, closed, fine, article, origin, party.Crew);
    }

    private T OneOf<T>(params T[] some) => some[chance.Next(some.Length)];
}
