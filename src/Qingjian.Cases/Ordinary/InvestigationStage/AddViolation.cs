using Qingjian.Cases.Ordinary.CauseSelection;
using Qingjian.Cases.Ordinary.FilingStage;
using Qingjian.Cases.Ordinary.Law;
using Qingjian.Cases.Ordinary.Prefill;

namespace Qingjian.Cases.Ordinary.InvestigationStage;

/// <summary>增列违法行为 (办法30 art 55): adds a further violation of the same party, to be notified and decided together with the others.</summary>
internal sealed class AddViolation(CaseServices services, CaseLaw law, CausePicks picks) : CaseAction<AddViolation.Request>(services)
{
    private const int MaxViolations = 10;

    /// <param name="CauseCode">V-code of the catalogue.</param>
    /// <param name="ActFrom">First Beijing day of the act.</param>
    /// <param name="ActTo">Last Beijing day of the act, which determines the applicable law.</param>
    /// <param name="FoundOn">Beijing day on which it was discovered.</param>
    internal sealed record Request(
        [FormField("案由（违法行为）")] string CauseCode,
        [FormField("违法事实", MaxLength = FormFieldAttribute.Paragraphs, Hint = "时间、地点、行为、情节、后果。")] string Facts,
        [FormField("违法地点", From = CaseFact.Violation)] string Place,
        [FormField("违法行为起始日")] DateOnly ActFrom,
        [FormField("违法行为终了日", Hint = "法律依据按终了日选取。")] DateOnly ActTo,
        [FormField("发现日期", Hint = "如调查中才发现，请改为实际发现日期。", From = CaseFact.Violation)] DateOnly FoundOn,
        [FormField("危害后果", Hint = "决定追责期限的长短。")] HarmDone Harm,
        long Version
    ) : IRequest, IPicksCause
    {
        /// <inheritdoc/>
        public string? CauseKey { get; init; }

        /// <inheritdoc/>
        public TypedBasis? TypedBasis { get; init; }
    }

    protected override Rule<CaseWork>[] Rules =>
        [
            CaseRules.NotDaily,
            .. CaseRules.Officers,
            new(
                "too-many",
                $"一个案件最多列{MaxViolations}项违法行为",
                "",
                it => it.Case.Violations().Count >= MaxViolations,
                $"一个案件最多列{MaxViolations}项违法行为，其余的请另行立案。"
            ),
        ];

    protected override Rule<CaseRequest<Request>>[] RequestRules =>
        [
            new(
                "found-day",
                "发现日期在违法行为的起始日和今天之间",
                "",
                it => it.Request.FoundOn < it.Request.ActFrom || it.Request.FoundOn > it.Today,
                "发现日期不能早于违法行为的起始日，也不能晚于今天。"
            )
            {
                Field = "foundOn",
            },
        ];

    protected override IEnumerable<RuleHeading> ResultRules => [FilingRules.InTime, .. Finding.Rules];

    protected override async Task<Refusal?> Execute(CaseWork work, Request request)
    {
        var number = work.Case.Violations().Count + 1;
        var added = new Violation(number, request.CauseCode, "", request.Facts, request.Place, request.ActFrom, request.ActTo, request.FoundOn, request.Harm);
        if ((await FilingRules.InTime.Check((law, added)) ?? await work.RecordViolation(picks, added, request)) is { } why)
            return why;
        work.AddHistory($"增列{work.Case.PrefixViolation(number, work.Case.Further[^1].MarkedCauseName())}");
        return null;
    }
}
