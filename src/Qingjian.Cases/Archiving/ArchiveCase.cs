using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Accounts;
using Qingjian.Cases.Ordinary.ClosingStage;
using Qingjian.Cases.Ordinary.Papers;
using Qingjian.Cases.Ordinary.Serving;
using Qingjian.Cases.Ordinary.SubProcedures;
using Qingjian.Platform.Documents.OfficialSeals.Seals;

namespace Qingjian.Cases.Archiving;

/// <summary>归档 (办法30 arts 78, 80). Nothing can be added afterwards, so archiving waits for everything still pending: payments, a lawsuit or a
/// sub-procedure.</summary>
internal sealed class ArchiveCase(CaseServices services, MattersDb db, SubProcedureStore procedures, Debts debts, Volumes volumes)
    : CaseAction<ArchiveCase.Request>(services)
{
    public const string SuitOpen = "suit-open";

    private const string Article = "生态环境行政处罚办法第八十条";

    internal sealed record Request(
        long Version,
        [FormField<CaseVolume>(Optional = true, Hint = "不填则按全宗号自动编号，自编的不宜超过 36 个字符。归档以后不能再增加、修改案卷材料")]
            string? Number = null,
        [FormField<CaseVolume>(Optional = true, Hint = "按本单位的档案保管期限表；不选则取建议的期限")] ArchiveTerm? Term = null,
        [FormField("缺件说明", Optional = true, MaxLength = 500, Hint = "仅在文书或送达凭证无法补齐时填写，记入办理记录")] string? WhyIncomplete = null
    ) : IRequest;

    /// <summary>Checks whether the case is still waiting for something; null if it is not.</summary>
    public Task<Refusal?> CheckPending(Case caseFile, CancellationToken ct) => PendingRules.Check((caseFile, ct));

    private Rule<(Case Case, CancellationToken Stop)>[] PendingRules =>
        [
            new("track-open", "查封扣押、移送、复议等事项均已办结", Article, async it =>
                (await procedures.ListForCase(it.Case, it.Stop)).Select(TrackLine.Of).FirstOrDefault(track => track.Step is not null) is { } open
                    ? $"{open.Kind}尚未办结，案卷归档后不得增加材料。请办结后归档。"
                    : null
            ),
            new("paper-waiting", "没有等待盖章、签名的文书", "", it => db.CheckNonePending(it.Case.ListOwnerIds(), it.Stop)),
            new(
                "unpaid",
                "款项已经缴清、核销或退还",
                Article,
                async it => (await debts.LoadBook(it.Case, it.Stop)).BalanceOn(db.Today) is { Outstanding.Yuan: > 0 } or { ToRefund.Yuan: > 0 },
                "尚有款项未缴清、核销或退还，案卷归档后不得增加材料。请了结后归档。"
            ),
            new(SuitOpen, "起诉期限已经届满", Article, async it =>
                it.Case.Decision is { NoPenalty: false }
                && CourtWindow.ContestedUntil(it.Case, await debts.LoadClocks(it.Case, it.Stop)) is { } last
                && db.Today <= last
                    ? $"当事人到{BeijingTime.InChinese(last)}仍可以起诉，案卷归档后不得增加材料。请在期满后归档。"
                    : null
            ),
        ];

    protected override Rule<CaseWork>[] Rules => [.. PendingRules.Select(rule => rule.For<CaseWork>(it => (it.Case, it.Cancellation)))];

    /// <summary>The rule that every paper was served with a proof, unless the request explains the gap.</summary>
    public Rule<(Case Case, Request Request, CancellationToken Stop)> PapersComplete =>
        new("papers-incomplete", "文书都已送达并有送达凭证，或写明缺件的原因", "生态环境行政处罚办法第七十八条第二项", async it =>
            UserInput.Optional(it.Request.WhyIncomplete) is null && await ListGaps(it.Case, it.Stop) is [_, ..] gaps
                ? $"案卷不齐全：{string.Join("；", gaps)}。请上传送达凭证；如确实无法补齐，请填写“缺件说明”。"
                : null
        )
        {
            Field = "whyIncomplete",
        };

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [PapersComplete.For<CaseRequest<Request>>(it => (it.Case, it.Request, it.Work.Cancellation))];

    private async Task<List<string>> ListGaps(Case caseFile, CancellationToken ct)
    {
        var owners = caseFile.ListOwnerIds();
        var papers = await db.Set<Paper>().Where(paper => owners.Contains(paper.OwnerId) && paper.CancelledReason == null).OldestFirst().ToListAsync(ct);
        return
        [
            .. from paper in papers
            where paper.LacksProof() || (paper.GoesToParty() && paper.Service is null)
            select $"《{paper.Title}》{(paper.Service is null ? "未登记送达" : "缺送达凭证")}",
        ];
    }

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        // An action on the volume passes the volume in as Part, already filled in.
        if (work.Part is not CaseVolume volume)
        {
            var existing = await volumes.Find(work.Case.Id, work.Cancellation);
            volume = existing ?? await volumes.CreateVolume(work.Case, work.Cancellation);
            if (await volumes.AssignNumberAndTerm(volume, work.Case, request, work.UnitOfWork) is { } why)
                return why;
            // A bureau without a fonds number may keep its archive on paper, so its packages are made only on request.
            var nextState = await volumes.FindFonds(volume.Division, work.Cancellation) is null ? VolumeState.Archived : volume.Queue(work.UnitOfWork);
            if (existing is null)
            {
                volume.State = nextState;
                work.UnitOfWork.Create(volume, "archive", volume.Line());
            }
            else if (await work.UnitOfWork.RunAction<CaseVolume, MoveVolume, MoveVolume.To>(volume, new(nextState, volume.Line())) is { } refusal)
                return refusal;
        }
        await work.Clocks.Close(work.Case.Id, work.Today, "已届满", work.Cancellation);
        work.Case.Closing = work.Case.Closing! with { Archived = new(work.Today, volume.Number, volume.Term, work.Caller.Name) };
        work.AddHistory(volume.Line(), UserInput.Optional(request.WhyIncomplete));
        return null;
    }
}
