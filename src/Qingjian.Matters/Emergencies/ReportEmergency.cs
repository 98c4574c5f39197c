namespace Qingjian.Matters.Emergencies;

internal enum ReportKind
{
    [Label("初报")]
    First,

    [Label("续报")]
    Further,

    [Label("处理结果报告")]
    Final,
}

/// <summary>编发快报 (突发环境事件信息报告办法): the program fills in what it knows, and the user writes the rest.</summary>
[Issues("EMERGENCY")]
internal sealed class ReportEmergency(MattersDb db) : EntityAction<Emergency, ReportEmergency.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("种类")] ReportKind Kind,
        [FormField("报送单位", Picker = Picker.Units, MaxLength = 100, Example = "例如：市政府、省生态环境厅")] string To,
        [FormField("处置情况和下一步", MaxLength = 3000)] string Text
    ) : IRequest;

    public override async Task<Refusal?> Execute(Emergency entity, Request request, UnitOfWork work)
    {
        entity.Reports++;
        var rounds = entity.Values.GroupBy(each => each.Round).OrderByDescending(of => of.Key).Take(2).ToList();
        entity.CompleteStep(request.Kind.InChinese(), work, $"第{entity.Reports}期快报");
        work.AddHistory($"第{entity.Reports}期快报（{request.Kind.InChinese()}），报{request.To.Trim()}");
        return await work.Issue(
            "EMERGENCY",
            [
                new("报送单位", request.To.Trim()),
                new("期次", $"第{entity.Reports}期，{request.Kind.InChinese()}{(entity.Drill ? "（演练）" : "")}"),
                new("事件", entity.Named),
                new("级别", entity.Level.InChinese()),
                new("时间和地点", $"{PaperWords.Of(entity.HappenedAt)}，{entity.Place}"),
                new("基本情况", entity.Matter),
                new(
                    "应急监测",
                    rounds.Count == 0
                        ? "尚无监测结果。"
                        : string.Join(
                            "\n",
                            rounds.Select(round =>
                                $"第{round.Key}轮（{PaperWords.Of(round.First().At)}）\n"
                                + string.Join(
                                    "\n",
                                    round.Select(each => $"{each.Point}：{each.Factor} {each.Value} {each.Unit}，{EmergencyLimits.DescribeVerdict(each)}")
                                )
                            )
                        )
                ),
                new("处置情况和下一步", request.Text.Trim()),
            ],
            // Drills are numbered separately, so that they leave no gap in the numbers of real reports.
            entity.Drill
                ? $"演练快报〔{work.Today.Year}〕{await db.NextNumber("drill-report", entity.Division, work.Today.Year, work.Cancellation)}号"
                : null
        );
    }
}
