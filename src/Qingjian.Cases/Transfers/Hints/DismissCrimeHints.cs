using Qingjian.Cases.Measures;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Measured;

namespace Qingjian.Cases.Transfers.Hints;

/// <summary>The reasons for which a threshold that the file reaches is no crime all the same. This project chose them.</summary>
internal enum NoCrimeGround
{
    [Label("监测或称量有误，复核后未达到入罪标准")]
    WrongFigure,

    [Label("物质或者行为不属于该项规定的情形")]
    OtherMatter,

    [Label("不是当事人实施的，或者当事人没有故意、过失")]
    NotCulpable,

    [Label("公安机关或者人民检察院已书面认为不构成犯罪")]
    JudicialOpinion,
}

/// <summary>认定不涉嫌犯罪: an officer says why the hints that show point to no crime. They stay open until a head approves.</summary>
internal sealed class DismissCrimeHints(CaseServices services, HintsOfCase hints, FileStore files) : CaseAction<DismissCrimeHints.Request>(services)
{
    internal sealed record Request(long Version, [FormField("理由", MaxLength = 2000)] string Reason) : IRequest, IHasReason
    {
        [FormField("已达到入罪标准而不涉嫌犯罪的原因", Optional = true, Hint = "提示为“达到”时必选；如均不属于，应当移送")]
        public NoCrimeGround? Ground { get; init; }

        [FormField("证明该原因的材料", Optional = true)]
        public IReadOnlyList<string>? FileIds { get; init; }
    }

    protected override bool AfterArchive => true;

    protected override Rule<CaseWork>[] Rules =>
        [
            CaseRules.Handler with
            {
                OfCaller = true,
            },
            new(
                "no-crime-hint",
                "有待认定的涉嫌犯罪提示",
                "",
                async it =>
                    (it.Case.State == CaseState.Closed && !await hints.IsReachedAfterClosing(it.Case, it.Cancellation))
                    || await hints.LoadHints(it.Case, it.Cancellation) is { Open.Count: 0 } or { AwaitsApproval: true },
                "没有待认定的涉嫌犯罪提示。"
            )
            {
                Hides = true,
            },
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new("crime-reached", "已达到入罪标准的，有法定原因和证明材料", "行政处罚法第二十七条", async it =>
                it.Request is not { Ground: not null, FileIds: [_, ..] } && await hints.DescribeReachedHints(it.Case, it.Work.Cancellation) is { } reached
                    ? Refusal.OfField(
                        "crime-reached",
                        it.Request.Ground is null ? "ground" : "fileIds",
                        $"案卷记载已达到入罪标准：{reached}。如不移送，须选择原因并上传证明材料；如没有这些原因，请“提请移送涉嫌犯罪”（行政处罚法第二十七条）。"
                    )
                    : null
            ),
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out _, out var why))
            return why;
        var found = await hints.LoadHints(work.Case, work.Cancellation);
        var reason = request.Ground is { } ground ? $"{ground.InChinese()}。{request.Reason.Trim()}" : request.Reason;
        (await hints.FindOrAddCheck(work.Case, work.Cancellation)).Dismissal = HintDismissal.Of(found.Hints, reason, work.Caller.Name, work.Today) with
        {
            ResultChanges = work.Case.ListResultChanges().Count,
        };
        work.Case.SetCrimeHint(null);
        work.AddHistory($"认定不涉嫌犯罪，报负责人批准（提示：{string.Join("；", found.OpenHints().Select(hint => hint.Working))}）");
        return null;
    }
}
