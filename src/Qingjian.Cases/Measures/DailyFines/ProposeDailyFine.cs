using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.InvestigationStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Measured;
using Qingjian.Cases.Ordinary.Proof;
using Qingjian.Matters.Handbook;

namespace Qingjian.Cases.Measures.DailyFines;

/// <summary>提请按日连续处罚 (按日办法 arts 5, 7, 15): creates a separate case, which follows the whole ordinary procedure with an amount fixed by the rounds.</summary>
internal sealed partial class ProposeDailyFine(CaseServices services, DailyFineCalculator calculator, Statutes statutes, ElementLaw elements, FileStore files)
    : CaseAction<ProposeDailyFine.Request>(services)
{
    internal sealed record Request([FormField("立案理由", MaxLength = 2000)] string Reason, long Version) : IRequest, IHasReason
    {
        /// <summary>Number of the continuing violation; required if several can be fined by the day.</summary>
        [FormField("拒不改正的违法行为", Optional = true)]
        public int? Violation { get; init; }

        /// <summary>Required where a typed violation is no discharge, dumping or disposal.</summary>
        [FormField("地方性法规的条款", Optional = true, MaxLength = 100, Hint = "不属于违法排放、倾倒、处置时填写，例如：某省某条例第58条")]
        public string? LocalArticle { get; init; }

        [FormField("各次复查都由两名以上执法人员以暗查方式进行，没有事先通知当事人", Optional = true)]
        public bool Unannounced { get; init; }

        [FormField("拒不改正的是原来的违法行为（同一排放口、同一污染物），责令改正决定没有给停止排污留出期限", Optional = true)]
        public bool SameAct { get; init; }

        /// <summary>Required where only a measurement proves the violation, and the file has none of the re-inspection.</summary>
        [FormField("复查时的监测报告或自动监测数据", Optional = true, Hint = "超标排放的，须有每次复查仍然超标的监测结果；已登记为复查证据的不必上传")]
        public IReadOnlyList<string>? FileIds { get; init; }
    }

    [GeneratedRegex("排[放污](?!许可|登记|口|单位|台账|记录|信息|数据|报告)|直排|偷排|排入|倾倒|处置(?!设施|台账|记录|情况)")]
    private static partial Regex DischargePattern { get; }

    protected override Task<bool> IsOffered(CaseWork work) =>
        Task.FromResult(work.Case.Orders().Any(order => order.Finding is ReinspectionFinding.Continuing or ReinspectionFinding.Refused));

    protected override Rule<CaseWork>[] Rules =>
        [
            ResultChanges.NotHeld,
            CaseRules.AgainstFirm,
            new(
                "past-daily-fine",
                "原处罚决定是在本系统作出的",
                "",
                it => it.Case.DecidedElsewhere(),
                "原处罚决定书不在本系统，不能在此处据以按日连续处罚。请在原渠道办理，再导入其决定。"
            ),
            .. CaseRules.Officers,
            new("daily-unfounded", "违法排污已经受到罚款处罚，责令改正后按期复查，发现拒不改正", "按日连续处罚办法第五条、第十条", async it =>
                (await calculator.CalculateFine(it.Case, violation: null, daily: null, stoppedOn: null, it.Cancellation)).Fault()
            ),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "no-violation",
                "有多项违法排污行为的，选定拒不改正的一项",
                "",
                it => it.Request.Violation is null && calculator.ListLiableViolations(it.Case).Count() > 1,
                "本案有多项违法排污行为，请选定拒不改正的一项。"
            )
            {
                Field = "violation",
            },
            new(
                "no-daily-fine",
                "自填依据的违法行为属于违法排放、倾倒、处置，或地方性法规规定可以按日连续处罚",
                "按日连续处罚办法第五条、生态环境法典第一千零六十条",
                it => NeedsLocalArticle(it.Case, it.Request) && ReadLocalArticle(it.Request) is null,
                "该行为不属于违法排放、倾倒、处置，不能按日连续处罚。如地方性法规另有规定，请填写条例的名称和条款。"
            )
            {
                Field = "localArticle",
            },
            new("daily-unmeasured", "以仍然超标为由的，有复查时的监测结果", "按日连续处罚办法第八条、第十三条", async it =>
                it.Request.FileIds is null or [] && await FindUnmeasuredRound(it.Work, it.Request) is { } round
                    ? $"案卷中没有{BeijingTime.InChinese(round.FoundOn)}复查时的监测结果，不能认定仍然超标排放。请上传监测报告或自动监测数据。"
                    : null
            )
            {
                Field = "fileIds",
            },
            new(
                "daily-announced",
                "复查以暗查方式进行",
                "按日连续处罚办法第十条",
                it => !it.Request.Unannounced,
                "按日连续处罚的复查须由两名以上执法人员以暗查方式进行。请核实后确认。"
            )
            {
                Field = "unannounced",
            },
            new(
                "daily-other-act",
                "拒不改正的是已被责令立即停止的违法行为",
                "按日连续处罚办法第八条、第十三条",
                it => !it.Request.SameAct,
                "只有已被责令立即停止的违法行为仍在继续，才能按日连续处罚。其他污染物、其他排放口超标的，请另行立案；决定规定的期限未满的，请期满后再复查。"
            )
            {
                Field = "sameAct",
            },
        ];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var original = work.Case;
        if (!(await calculator.CalculateFine(original, request.Violation, daily: null, stoppedOn: null, work.Cancellation)).Try(out var fine, out var why))
            return why;
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var results, out why))
            return why;
        fine = fine.UnderLocalArticle(NeedsLocalArticle(original, request) ? ReadLocalArticle(request) : null);
        var (id, foundOn, violation) = (NewId.Make(), fine.Stretches[^1].FoundOn, original.Violations()[fine.Violation - 1]);
        var dailyCase = new Case
        {
            Id = id,
            OriginalId = original.Id,
            Number = "",
            Title = $"{original.Party.Name}{violation.ShortName()}按日连续处罚案",
            Division = original.Division,
            EnterpriseId = original.EnterpriseId,
            Agency = original.Agency,
            Party = original.Party,
            // A clue has only one case. This case arose from a re-inspection, so it uses its own id as the clue id.
            ClueId = id,
            ClueNumber = original.Number,
            ThreadId = original.ThreadId,
            SourceCode = original.SourceCode,
            FoundOn = foundOn,
            Place = violation.Place,
            Facts = "",
            CauseCode = violation.CauseCode,
            CauseName = violation.CauseName,
            Roles = [.. original.Investigators.Select(officer => officer with { From = work.Today })],
            Filing = new(request.Reason.Trim(), original.Filing.Conditions, work.Caller.PersonId, work.Caller.Name, work.Now),
            CreatedAt = work.Now,
        };
        await calculator.WriteToCase(work, original, dailyCase, fine);
        var ordinal = work.Db.ChangeTracker.Entries<CaseEvidence>().Count(entry => entry.Entity.CaseId == id);
        foreach (var result in results)
            Exhibits.Add(work, dailyCase, ++ordinal, $"复查时的监测结果（{result.Name}）", "复查时仍然超标排放", foundOn, result);
        // The filing clock starts no earlier than the first fine's decision, because the case could not be filed before it.
        await work.Clocks.Start(
            new("case", id, dailyCase.Division),
            "case_filing",
            foundOn > fine.OriginalOn ? foundOn : fine.OriginalOn,
            paperId: null,
            lawOn: null,
            work.Cancellation
        );
        dailyCase.RecordAction(work.Now, await work.Clocks.FindRunning(id, work.Cancellation));
        work.CreateCase(dailyCase, "提请按日连续处罚立案");
        work.AddHistory($"提请按日连续处罚：{fine.Days}日，{fine.Total} 元");
        return null;
    }

    // A party that obstructs the re-inspection leaves nothing to measure.
    private async Task<DailyStretch?> FindUnmeasuredRound(CaseWork work, Request request)
    {
        var original = work.Case;
        var calculated = await calculator.CalculateFine(original, request.Violation, daily: null, stoppedOn: null, work.Cancellation);
        if (!calculated.Try(out var fine, out _) || !elements.NeedsMeasurement(original.Violations()[fine.Violation - 1]))
            return null;
        var results = (await work.LoadEvidence()).Where(piece => piece is { Point: ProofPoint.Correction, Kind: EvidenceKind.Appraisal }).ToList();
        return fine.Stretches.FirstOrDefault(round =>
            original.Orders().Exists(order => order.PaperId == round.PaperId && order.Finding == ReinspectionFinding.Continuing)
            && !results.Exists(piece => piece.TakenOn >= round.From && piece.TakenOn <= round.FoundOn)
        );
    }

    // The catalogue says of its own causes whether they allow a daily fine.
    private bool NeedsLocalArticle(Case original, Request request) =>
        calculator.ListLiableViolations(original).FirstOrDefault(one => one.Number == (request.Violation ?? one.Number)) is { } violation
        && violation.IsTyped()
        && !DischargePattern.IsMatch(violation.CauseName);

    private string? ReadLocalArticle(Request request) =>
        TypedBasis.ParseCitations(request.LocalArticle ?? "", statutes) is [_, ..] places
        && places.TrueForAll(place => place.Law.EndsWith("条例", StringComparison.Ordinal))
            ? TypedBasis.FormatCitations(places)
            : null;
}
