using Qingjian.Judgement.Deadlines;

namespace Qingjian.Judgement.Proofreading.Checks;

/// <summary>Checks the order of a paper's days, and counts the party's window, the time for the decision and the limitation by the deadline table.</summary>
internal static class DayCheck
{
    private const string WindowCheckName = "申辩期满后才作出决定";
    private const string DurationCheckName = "立案到决定的期限";
    private const string LimitationCheckName = "追责期限";

    public static void Run(Proof proof)
    {
        foreach (var day in proof.Scan.Days.Impossible.Take(5))
            proof.Add(new("day-impossible", FindingGrade.Defect, "日期不存在", $"日期“{day.Value}”不存在。") { Marks = [proof.Mark(day)] });
        if (!CheckOrder(proof))
            return;
        if (proof.IsDecision)
        {
            CheckPartyWindow(proof);
            CheckTimeToDecide(proof);
        }
        foreach (var charge in proof.Reading.Charges)
            CheckLimitation(proof, charge);
        CheckFinishedBuilding(proof);
    }

    // Building without approval ends when the building is finished, even if the plant runs on.
    private static void CheckFinishedBuilding(Proof proof)
    {
        var isUnapprovedBuilding = proof.Text.Whole.Contains("擅自开工建设", StringComparison.Ordinal) || proof.Text.Has("未批先建");
        if (!isUnapprovedBuilding || proof.Scan.Days.FindBuildingEnd() is not { } finished || proof.Reading.FoundOn is not { } found)
            return;
        var (rule, end) = LastDay(proof, Limitation.KeyFor(proof.Catalogue, finished.Value, harmsLifeOrHealth: false, pollutes: false), finished.Value);
        if (found > end)
            proof.Add(
                new(
                    "building-finished",
                    FindingGrade.Doubt,
                    "未批先建可能超过追责期限",
                    $"项目建成到{BeijingTime.InChinese(found)}检查时已经超过{rule.LimitInChinese}。请查阅案卷：处罚的是否为建设行为，此后是否仍在建设，是否更早已被发现。"
                )
                {
                    Marks = [proof.Mark(finished), .. proof.Marks(found)],
                    Quotes = [proof.Quote(rule)],
                }
            );
    }

    private static bool CheckOrder(Proof proof)
    {
        var reading = proof.Reading;
        (string Name, DateOnly? Day) act = ("行为终了", reading.Charges.Max(charge => charge.ActOn)),
            found = ("检查", reading.FoundOn),
            filed = ("立案", reading.FiledOn),
            notified = ("告知", reading.ToldOn),
            signed = ("落款", reading.SignedOn);
        // An act may go on after the inspection and the filing, and an inspection may follow the filing.
        var pairs = new[] { (notified, signed), (filed, signed), (found, signed), (act, signed), (filed, notified), (found, notified), (act, notified) }
            .Where(pair => pair.Item1.Day is not null && pair.Item2.Day is not null)
            .ToList();
        var wrong = pairs.FindAll(pair => pair.Item1.Day > pair.Item2.Day);
        foreach (var (first, then) in wrong.Take(1))
            proof.Add(
                new(
                    "days-out-of-order",
                    (first, then) == (notified, signed) ? FindingGrade.Grave : FindingGrade.Defect,
                    "日期先后颠倒",
                    $"{first.Name}的日期（{BeijingTime.InChinese(first.Day!.Value)}）晚于{then.Name}的日期（{BeijingTime.InChinese(then.Day!.Value)}）。"
                        + "如系笔误，应当补正；否则属于程序违法。"
                )
                {
                    Marks = [.. proof.Marks(first.Day), .. proof.Marks(then.Day)],
                    Quotes = (first, then) == (notified, signed) ? [proof.Quote($"{Proof.PenaltyLaw}第44条")] : [],
                }
            );
        if (wrong.Count > 0)
            proof.AddUnchecked("各项期限", "日期先后颠倒，未计算；请先在“读出的内容”中改正日期");
        else if (pairs.Count > 0)
            proof.AddCompared("日期的先后");
        return wrong.Count == 0;
    }

    private static void CheckPartyWindow(Proof proof)
    {
        var reading = proof.Reading;
        if (reading is not { ToldOn: { } notified, SignedOn: { } signed })
        {
            proof.AddUnchecked(WindowCheckName, $"未识别到告知书送达或作出决定的日期，请查送达回证，并{Proof.FillInHint[1..]}");
            return;
        }
        // Before the present 处罚办法 only the time to ask for a hearing was set by national law.
        var key =
            proof.Limits.Rule.HoldsOn(notified) ? "statement"
            : reading.HearingTold && proof.UnderPresentProcedure ? "hearing_request"
            : null;
        if (key is null || proof.Book.Deadlines.Compute(new(key, notified)) is not DeadlineAnswer.Known(var deadline))
            proof.AddUnchecked(
                WindowCheckName,
                key is null ? "未载入告知时的申辩期限，请对照告知书所写的期限" : $"未载入{notified.Year}年前后的工作日历，请管理员载入后重新核查"
            );
        else if (signed > deadline.End || reading.Answer == AnswerToNotice.Waived)
            proof.AddCompared(signed > deadline.End ? WindowCheckName : "期满前作出决定，文中写有当事人放弃");
        else
        {
            var silent = reading.Answer == AnswerToNotice.Silent;
            var deadlineText =
                $"期限到{BeijingTime.InChinese(deadline.End)}才届满{(deadline.Provisional ? "（按暂定日历）" : "")}，决定作于{BeijingTime.InChinese(signed)}";
            proof.Add(
                new(
                    "window-open",
                    silent && !deadline.Provisional ? FindingGrade.Grave : FindingGrade.Doubt,
                    "申辩期未满即作出决定",
                    silent ? $"{deadlineText}，文中未写当事人明确放弃。" : $"{deadlineText}。当事人已经申辩，请查阅案卷中是否放弃了其余的期限和听证。"
                )
                {
                    Marks = proof.Marks(nameof(PaperReading.ToldOn), nameof(PaperReading.SignedOn)),
                    Quotes = [proof.Quote(deadline.Rule, "日内")],
                    Days = ListCountedDays(proof.Book.Calendar, notified, signed, deadline.End),
                }
            );
        }
    }

    private static List<DayInCount> ListCountedDays(WorkCalendar calendar, DateOnly notified, DateOnly signed, DateOnly end)
    {
        var (days, count) = (new List<DayInCount>(), 0);
        for (var day = notified; day <= end; day = day.AddDays(1))
        {
            var kind = calendar.FindDay(day);
            var counts = day > notified && kind?.IsWorkday == true;
            string?[] notes =
            [
                day == notified ? "送达"
                : counts ? null
                : kind?.Name,
                day == signed ? "决定" : null,
                day == end ? "期满" : null,
            ];
            days.Add(new(day, counts ? ++count : null, string.Join('、', notes.OfType<string>()), day == signed));
        }
        return days;
    }

    private static void CheckTimeToDecide(Proof proof)
    {
        if (proof.Reading is not { FiledOn: { } filed, SignedOn: { } signed })
            proof.AddUnchecked(DurationCheckName, $"未识别到立案或作出决定的日期，请查立案审批表，并{Proof.FillInHint[1..]}");
        else if (!proof.UnderPresentProcedure)
            proof.AddUnchecked(DurationCheckName, "未载入当时的办案期限，请对照当时的规定");
        else if (LastDay(proof, "decision", filed) is var (rule, end) && signed > end)
            proof.Add(
                new(
                    "decided-late",
                    FindingGrade.Doubt,
                    $"立案到决定{signed.DayNumber - filed.DayNumber}天",
                    $"法定期限是{rule.LimitInChinese}，经批准最长{rule.LongestInChinese}。有延期审批或不计入期限的时间，才不算超期。"
                )
                {
                    Marks = proof.Marks(nameof(PaperReading.FiledOn)),
                    Quotes = [proof.Quote(rule, "日内"), proof.Quote($"{Proof.PenaltyRules}第57条第2款")],
                }
            );
        else
            proof.AddCompared(DurationCheckName);
    }

    private static void CheckLimitation(Proof proof, ReadCharge charge)
    {
        var reading = proof.Reading;
        if ((charge.ActOn ?? reading.FoundOn) is not { } act)
        {
            proof.AddUnchecked(LimitationCheckName, $"未识别到行为终了的日期，{Proof.FillInHint}");
            return;
        }
        var found = reading.FoundOn ?? reading.FiledOn ?? reading.ToldOn ?? proof.Day;
        var (rule, end) = LastDay(proof, Limitation.KeyFor(proof.Catalogue, act, harmsLifeOrHealth: false, pollutes: false), act);
        if (found <= end)
        {
            if (charge.ActOn is not null)
                proof.AddCompared(LimitationCheckName);
            else
                proof.AddUnchecked(LimitationCheckName, "文中只有检查的日期，按检查时行为仍在继续处理；如行为早已终了，请补上终了的日期");
            return;
        }
        var (longer, latest) = LastDay(proof, Limitation.KeyFor(proof.Catalogue, act, harmsLifeOrHealth: true, pollutes: true), act);
        var certain = reading.FoundOn is not null && !charge.ActInferred && found > latest;
        var caveat = certain
            ? ""
            : $"请查阅案卷：行为是否持续到更晚，是否更早已被发现{(found > latest ? "" : $"，是否因危害后果适用{longer.LimitInChinese}的期限")}。";
        proof.Add(
            new(
                "time-barred",
                certain ? FindingGrade.Grave : FindingGrade.Doubt,
                certain ? "超过追责期限" : "可能超过追责期限",
                $"行为终了于{BeijingTime.InChinese(act)}，到{BeijingTime.InChinese(found)}已经超过{(found > latest ? longer : rule).LimitInChinese}。{caveat}"
            )
            {
                Marks = [.. proof.Marks(act), .. proof.Marks(found)],
                Quotes = [proof.Quote(rule)],
            }
        );
    }

    // Without the calendar of its year, the last day is known except for a possible move to a working day.
    private static (DeadlineRule Rule, DateOnly End) LastDay(Proof proof, string key, DateOnly start) =>
        proof.Book.Deadlines.Compute(new(key, start)) switch
        {
            DeadlineAnswer.Known(var deadline) => (deadline.Rule, deadline.End),
            DeadlineAnswer.Open { NotBefore: { } earliest } open => (open.Rule, earliest),
            _ => throw new InvalidOperationException($"The deadline table cannot count “{key}”."),
        };
}
