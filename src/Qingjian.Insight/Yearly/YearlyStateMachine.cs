using Qingjian.Insight.Counting;
using static Qingjian.Insight.Yearly.YearlyState;
using static Qingjian.Platform.Core.Workflows.Transition;

namespace Qingjian.Insight.Yearly;

internal static class YearlyStateMachine
{
    private const string NoBatchReason = "各份年报的内容不同，请逐份办理。";

    public static readonly StateMachine<YearlyReport, YearlyState> Table = new StateMachine<YearlyReport, YearlyState>(YearlyReport.Type, YearlyReport.KindName)
        .UserAction<FillYearly, FillYearly.Request>("fill", "填写数字", Permission.Publish, From(Draft))
        .OneAtATime(NoBatchReason)
        .UserAction<EditYearly, EditYearly.Request>("edit", "补充文字", Permission.Publish, From(Draft))
        .OneAtATime(NoBatchReason)
        .UserAction<RecountYearly, RecountYearly.Request>("recount", "重新统计", Permission.Publish, From(Draft))
        .UserAction<SubmitYearly, EmptyRequest>("submit", "提交批准", Permission.Publish, From(Draft).To(Submitted))
        .UserAction<PublishYearly, EmptyRequest>("publish", "批准并公开", Permission.ApproveReports, From(Submitted).To(Published))
        .UserAction<ReasonRequest>("send-back", "退回修改", Permission.ApproveReports, From(Submitted).To(Draft))
        .UserAction<SendYearly, SendYearly.Request>("send", "登记报送", Permission.Publish, From(Published))
        .UserAction<WithdrawYearly, ReasonRequest>("withdraw", "撤下更正", Permission.ApproveReports, From(Published).To(Draft))
        .SystemAction<RenameYearly, string>("rename", "更正编制机关", From(Draft, Submitted, Published).To(Draft));
}

/// <summary>编制年报 of the caller's own area.</summary>
internal static class MakeYearly
{
    internal sealed record Request([FormField("年度", Min = 2000, Max = 2999)] int Year);

    internal sealed record Made(string Id);

    public static async Task<Outcome<Made>> Handle(
        [Validated] Request request,
        InsightDb db,
        IAgencies agencies,
        AreaOffices offices,
        YearlyLaw law,
        CountYear count,
        Workflow<YearlyReport> workflow,
        CancellationToken ct
    )
    {
        var division = db.Caller.DivisionCode;
        if (request.Year > db.Today.Year)
            return Refusal.OfField("yearly-early", "year", "该年度尚未开始，请核对年度。");
        if (await db.Set<YearlyReport>().AnyAsync(one => one.Division == division && one.Year == request.Year, ct))
            return Refusal.OfField("yearly-twice", "year", "该年度的年报已经编制，请在列表中打开。");
        if (await agencies.FindForDivision(division, ct) is null)
            return Refusal.Of("yearly-no-agency", "尚未登记本机关，请管理员先在开通向导中登记。");
        var report = new YearlyReport
        {
            Id = NewId.Make(),
            Division = division,
            Year = request.Year,
            Agency = await offices.FindOfficeName(division, ct),
            DueOn = law.DueOn(request.Year),
        };
        if (await count.Recount(report, ct) is { } why)
            return why;
        await workflow.Commit(report, workflow.BeginCreate(report, "make", "编制草稿", ct));
        return new Made(report.Id);
    }
}

/// <summary>填写数字: enters the figures that the program cannot count, and adjustments to counted figures. Replaces all earlier entries.</summary>
internal sealed class FillYearly(CountYear count) : EntityAction<YearlyReport, FillYearly.Request>
{
    private const decimal MaxValue = 100_000_000_000;

    /// <param name="Figures">By key; amounts in yuan.</param>
    internal sealed record Request(
        long Version,
        IReadOnlyDictionary<string, decimal> Figures,
        [FormField<YearlyReport>(Optional = true)] string? TypedNote = null
    ) : IRequest;

    public override async Task<Refusal?> Execute(YearlyReport entity, Request request, UnitOfWork work)
    {
        var editable = entity.AllFigures().Where(figure => figure.Parts.Count == 0).ToDictionary(figure => figure.Key);
        foreach (var (key, value) in request.Figures)
            if (!editable.TryGetValue(key, out var figure))
                return Refusal.Of("yearly-figure", "年报中没有该填写项，请刷新后重新填写。");
            else if (value > MaxValue || value + (figure.Counted ?? 0) < 0 || value != Math.Round(value, figure.Money ? 2 : 0))
                return Refusal.Of("yearly-figure", $"“{figure.Title}”应当是{(figure.Money ? "精确到分的金额" : "整数")}，增减以后不小于0，请改正。");
        var isAdjusted = request.Figures.Any(each => each.Value != 0 && editable[each.Key].Counted is not null);
        if (isAdjusted && UserInput.Optional(request.TypedNote) is null)
            return Refusal.OfField("yearly-note", "typedNote", "增减了系统统计的数字，请填写理由；该理由将载入年报。");
        entity.TypedNote = isAdjusted ? UserInput.Line(request.TypedNote) : null;
        entity.Tables = [.. entity.Tables.Select(table => table with { Figures = [.. table.Figures.Select(WithEnteredValue)] })];
        var enteredTexts = request.Figures.Where(each => each.Value != 0).Select(each => $"{editable[each.Key].Title}{UserInput.TrimZeros(each.Value)}");
        work.WithReason(string.Join('、', enteredTexts));
        return await count.Recount(entity, work.Cancellation);

        YearFigure WithEnteredValue(YearFigure figure) =>
            figure with
            {
                Typed =
                    request.Figures.TryGetValue(figure.Key, out var value) && (value != 0 || figure is { Counted: null } or { Partial: true }) ? value : null,
            };
    }
}

/// <summary>补充文字: the bureau's own text, which follows the sentences generated from the figures.</summary>
internal sealed class EditYearly : EntityAction<YearlyReport, EditYearly.Request>
{
    internal sealed record Request(
        long Version,
        [FormField<YearlyReport>(Optional = true, Hint = "接在系统起草的文字后面，例如主要做法、问题和下一步的打算")] string? Words = null
    ) : IRequest;

    public override Task<Refusal?> Execute(YearlyReport entity, Request request, UnitOfWork work)
    {
        entity.Words = UserInput.Text(request.Words);
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>重新统计, by the rules of the form that the bureau's government has sent.</summary>
internal sealed class RecountYearly(CountYear count) : EntityAction<YearlyReport, RecountYearly.Request>
{
    internal sealed record Request(
        long Version,
        [FormField<YearlyReport>(Optional = true)] bool WithRevoked = false,
        [FormField<YearlyReport>(Optional = true)] bool InYuan = false
    ) : IRequest;

    public override Task<Refusal?> Execute(YearlyReport entity, Request request, UnitOfWork work)
    {
        (entity.WithRevoked, entity.InYuan) = (request.WithRevoked, request.InYuan);
        return count.Recount(entity, work.Cancellation);
    }
}

/// <summary>提交批准: requires that the year is over, every figure is known and up to date, and the two procedures add up to the total.</summary>
internal sealed class SubmitYearly(CountYear count) : EntityAction<YearlyReport, EmptyRequest>
{
    private static readonly Rule<(YearlyReport Report, DateOnly Today)>[] Rules =
    [
        new("yearly-early", "年度已经结束", "", it => it.Today.Year <= it.Report.Year, "该年度尚未结束。可先查看草稿，1月1日以后重新统计再提交。"),
        new("yearly-blank", "数字都已填写", "", it =>
            it.Report.AllFigures().Count(figure => figure.IsBlank()) is > 0 and var blank
                ? $"还有{blank}个数字本系统没有记录。请点击“填写数字”，未发生的填0。"
                : null
        ),
        new("yearly-sum", "两种程序之和等于合计", "", it =>
            (it.Report.ValueOf("summary") + it.Report.ValueOf("ordinary"), it.Report.ValueOf("penalties")) is var (both, all) && both != all
                ? $"简易程序和普通程序共{both:0}宗，但各种处罚的合计为{all:0}宗。请点击“填写数字”，同时调整两处数字。"
                : null
        ),
    ];

    public override Task<Refusal?> Guard(YearlyReport entity, UnitOfWork work) => Rules.Check((entity, work.Today));

    public override async Task<Refusal?> Execute(YearlyReport entity, EmptyRequest request, UnitOfWork work)
    {
        if (!(await count.CountTables(entity, work.Cancellation)).Try(out var currentTables, out var why))
            return why;
        if (
            !currentTables
                .SelectMany(table => table.Figures)
                .Select(figure => figure.Counted)
                .SequenceEqual(entity.AllFigures().Select(figure => figure.Counted))
        )
            return Refusal.Of("yearly-stale", "统计以后，该年度的记录发生变动。请点击“重新统计”，核对后再提交。");
        entity.SubmittedBy = work.Caller.PersonId;
        return null;
    }
}

/// <summary>批准并公开. The report's Word file is archived, and its digest enters the evidence log.</summary>
internal sealed class PublishYearly(InsightDb db) : EntityAction<YearlyReport, EmptyRequest>
{
    private static readonly Rule<(YearlyReport Report, Caller Caller)>[] Rules =
    [
        new("yearly-own", "批准的不是提交的人", "", it => it.Caller.Is(it.Report.SubmittedBy), "该年报是您提交的，请由局领导或另一位负责人批准。")
        {
            OfCaller = true,
        },
    ];

    public override Task<Refusal?> Guard(YearlyReport entity, UnitOfWork work) => Rules.Check((entity, work.Caller));

    public override Task<Refusal?> Execute(YearlyReport entity, EmptyRequest request, UnitOfWork work)
    {
        entity.PublishedOn = work.Today;
        var docx = YearlyPaper.Write(entity);
        db.ReportFiles.Add(new() { ReportId = entity.Id, Docx = docx });
        work.AttachDigest(Convert.ToHexStringLower(SHA256.HashData(docx)));
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>登记报送. Entering it again corrects the earlier entry.</summary>
internal sealed class SendYearly : EntityAction<YearlyReport, SendYearly.Request>
{
    internal sealed record Request(
        long Version,
        [FormField<YearlyReport>(Hint = "本级政府（司法局）和上一级生态环境部门")] string SentTo,
        [FormField("报送日期", NotFuture = true)] DateOnly SentOn
    ) : IRequest;

    public override Task<Refusal?> Execute(YearlyReport entity, Request request, UnitOfWork work)
    {
        (entity.SentTo, entity.SentOn) = (UserInput.Line(request.SentTo), request.SentOn);
        work.AddHistory($"{BeijingTime.InChinese(request.SentOn)}报送{entity.SentTo}");
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>撤下更正: the report leaves the public site, and has to be reported again once corrected.</summary>
internal sealed class WithdrawYearly(InsightDb db) : EntityAction<YearlyReport, ReasonRequest>
{
    public override async Task<Refusal?> Execute(YearlyReport entity, ReasonRequest request, UnitOfWork work)
    {
        await TakeDown(entity, db, work.Cancellation);
        return null;
    }

    public static async Task TakeDown(YearlyReport report, InsightDb db, CancellationToken ct)
    {
        db.Remove(await db.ReportFiles.SingleAsync(file => file.ReportId == report.Id, ct));
        (report.FirstPublishedOn, report.PublishedOn, report.SentOn) = (report.FirstPublishedOn ?? report.PublishedOn, null, null);
    }
}
