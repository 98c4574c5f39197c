namespace Qingjian.Simulator.Past;

/// <summary>The cases that are under way on the first day. None is late, and none is at legal review, since they have no evidence.</summary>
internal static class OpenCases
{
    public const string Contested = "山阳松涧钢铁",
        Digger = "郑某",
        Garage = "商州顺达汽车修理部";

    private const string Headings =
        "立案文号,当事人,区县,立案日期,当前环节,承办人,案由,违法事实,案件来源,发现日期,当事人类别,当事人地址,违法地点,罚款金额（元）,调查终结日期,"
        + "告知书文号,告知书送达日期,是否告知听证权,陈述申辩,决定书文号,决定日期,决定书送达日期";

    /// <param name="Age">Working days since the filing.</param>
    private sealed record Open(string Party, string Step, int Age, string Cause, int? Fine = null);

    // Each county has one notice and one decision at most, which take its next numbers.
    private static readonly Open[] All =
    [
        new(Digger, "调查取证", 6, "V215"),
        new("镇安云台纸业", "案件审查", 16, "V044", 60_000),
        new(Garage, "案件审查", 17, "V056", 4_000),
        new("洛南嘉禾热电", "事先告知", 19, "V031", 28_000),
        new("丹凤朝阳纸业", "事先告知", 20, "V003", 240_000),
        new("商州凌云水泥", "已作决定", 29, "V030", 38_000),
        new(Contested, "已送达", 32, "V045", 52_000),
    ];

    /// <summary>Makes the table, and adds the visit that began each case to the year.</summary>
    public static PastTable Continue(PastYear year, IReadOnlyList<Party> parties, Workdays workdays, DateOnly today)
    {
        var table = new PastTable("open-cases", "openCase", "在办案件", "立", Headings);
        foreach (var open in All)
        {
            var party = parties.First(each => each.Name.Contains(open.Party, StringComparison.Ordinal));
            var usual = Violation.All.First(each => each.Cause == open.Cause);
            var (facts, filed) = (usual.Facts, workdays.After(today, -open.Age));
            var (found, crew) = (workdays.After(filed, -2), "秦雪峰、陶雨桐");
            var (told, decided) = (Reached(18), Reached(28));
            object?[] notice = told is { } on
                ? [year.Decisions.NextNumber(party, on).Replace("罚", "罚告", StringComparison.Ordinal), on, open.Fine >= 200_000 ? "是" : "否", "无"]
                : new object?[4];
            object?[] decision = [decided is { } day ? year.Decisions.NextNumber(party, day) : null, decided, Reached(30)];
            object?[] filing = [open.Step, crew, open.Cause, facts, "上级转办", found, party.Kind, party.Place, party.Place];
            table.Add(party, filed, [.. filing, open.Fine, Reached(15), .. notice, .. decision]);
            year.Visits.Add(party, found, "线索核查", usual.Element, crew, "是", facts, "立案调查");

            DateOnly? Reached(int days) => days < open.Age ? workdays.After(filed, days) : null;
        }
        return table;
    }
}
