namespace Qingjian.Matters.Permits;

/// <summary>One obligation under a permit, with the days on which it is due. A continuing obligation has none.</summary>
/// <param name="Key">Distinguishes this obligation from the source's others.</param>
/// <param name="Kind">As <c>law/permit-duties</c> names it.</param>
/// <param name="Origin">Where its days come from, in Chinese.</param>
internal sealed record PermitDuty(string Key, string Name, string Kind, string Origin, IReadOnlyList<(PermitPeriod? Period, DateOnly Due)> Days)
{
    public const string Report = "执行报告",
        Renewal = "延续",
        Permit = "许可证规定";
    private const string UsualOrigin = "通常期限，以许可证为准";

    /// <summary>The lines of the self-monitoring plan whose results fulfil it.</summary>
    public IReadOnlyList<HeldEntry> Plan { get; init; } = [];

    /// <summary>The obligations under a permit, for the periods up to next year.</summary>
    /// <param name="file">The permit.</param>
    /// <param name="dutyEntries">Its entries of the kind <c>permit-duty</c>.</param>
    /// <param name="plan">Its entries of the kind <c>self-monitoring</c>.</param>
    /// <param name="rules">The rules in force on a day.</param>
    /// <param name="today">Beijing day.</param>
    /// <param name="firstYear">The year of the first periods.</param>
    public static List<PermitDuty> ListForPermit(
        PermitFile file,
        IEnumerable<HeldEntry> dutyEntries,
        IEnumerable<HeldEntry> plan,
        Func<DateOnly, PermitDutyRules> rules,
        DateOnly today,
        int firstYear
    )
    {
        var entriesByIsReport = dutyEntries.Where(entry => !entry.SelfReported).ToLookup(entry => entry.Answers["kind"] == Report && MonthsOf(entry) > 0);
        List<PermitDuty> duties = [];
        // The longest period comes first, and takes the place of shorter ones that end on the same day.
        HashSet<DateOnly> coveredEndDays = [];
        foreach (var report in rules(today).Reports.OrderByDescending(each => each.Months))
        {
            var entry = entriesByIsReport[true].LastOrDefault(each => MonthsOf(each) == report.Months);
            var usual = report.UsualFor.Contains(file.Level);
            if (entry is null ? !usual : !IsNeeded(entry))
                continue;
            List<(PermitPeriod?, DateOnly)> days = [];
            foreach (var period in ListPeriods(report.Months, usual ? null : entry?.From))
            {
                var rule = rules(period.Last).Reports.FirstOrDefault(each => each.Months == report.Months) ?? report;
                var heldBriefly = file.HeldSince > period.Last.AddDays(1).AddMonths(-rule.LeastHeldMonths).AddDays(-rule.LeastHeldDays);
                if (!heldBriefly && coveredEndDays.Add(period.Last))
                    days.Add((period, period.Last.AddDays(ReadDaysAfter(entry) ?? rule.DueAfterDays)));
            }
            duties.Add(new($"report{report.Months}", report.Name, Report, ReadDaysAfter(entry) is null ? UsualOrigin : Permit, days));
        }
        foreach (var entry in entriesByIsReport[false].Where(IsNeeded))
            duties.Add(
                new(
                    entry.Id,
                    entry.Answers["name"],
                    entry.Answers["kind"],
                    Permit,
                    MonthsOf(entry) > 0 ? BuildRecurringDays(MonthsOf(entry), entry.From, ReadDaysAfter(entry) ?? 0)
                        : PermitFile.ReadDay(entry, "due") is { } due ? [(null, due)]
                        : []
                )
            );
        foreach (var same in plan.Where(IsManual).GroupBy(MonthsOf).Where(same => same.Key > 0))
        {
            var days = BuildRecurringDays(same.Key, same.Min(entry => entry.From ?? DateOnly.MinValue), 0);
            duties.Add(new($"samples{same.Key}", $"手工监测（{same.First().Answers["frequency"]}）", "自行监测", "自行监测方案", days) { Plan = [.. same] });
        }
        if (file.Entry?.RenewBy is { } renewBy)
            duties.Add(new($"{PermitRenewals.KeyPrefix}{renewBy.Year}", "申请延续许可证", Renewal, "法定期限", [(null, renewBy)]));
        foreach (var kind in rules(today).Kinds)
            if (kind.StandingDuty is { } name && !duties.Exists(duty => duty.Kind == kind.Name))
                duties.Add(new(kind.Name, name, kind.Name, "法定义务", []));
        return duties;

        IEnumerable<PermitPeriod> ListPeriods(int months, DateOnly? from) =>
            Enumerable
                .Range(firstYear, today.Year + 2 - firstYear)
                .SelectMany(year => PermitPeriod.OfYear(year, months))
                .Where(period => !(period.Last < from || period.Last < file.HeldSince || period.First > file.ValidTo));

        List<(PermitPeriod?, DateOnly)> BuildRecurringDays(int months, DateOnly? from, int daysAfter) =>
            [.. ListPeriods(months, from).Select(period => ((PermitPeriod?)period, period.Last.AddDays(daysAfter)))];
    }

    public static bool IsNeeded(HeldEntry entry) => entry.Answers.GetValueOrDefault("needed") != "不要求";

    public static bool IsManual(HeldEntry entry) => entry.Answers.GetValueOrDefault("way") == "手工监测";

    private static int MonthsOf(HeldEntry entry) => PermitPeriod.MonthsOf(entry.Answers.GetValueOrDefault("frequency"));

    private static int? ReadDaysAfter(HeldEntry? entry) =>
        int.TryParse(entry?.Answers.GetValueOrDefault("days"), CultureInfo.InvariantCulture, out var days) ? days : null;
}
