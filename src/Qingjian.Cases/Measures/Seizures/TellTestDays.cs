using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>告知检测期间 (DOC32T, 强制法 art 25): notifies the party of a definite period for a test of seized goods, which is excluded from their term once the
/// written notice is served.</summary>
[Issues(PaperCode.SeizureTestNotice)]
internal sealed class TellTestDays(CaseServices services, FileStore files) : SubProcedureAction<Seizure, TellTestDays.Request>(services)
{
    // A default of this program, for all tests of a seizure together.
    private const int MaxDays = 180;
    private const string Article = "行政强制法第二十五条";

    internal sealed record Request(
        [FormField("检测、检验、检疫或鉴定事项")] string Subject,
        [FormField("承担机构", Picker = Picker.Body)] string Body,
        [FormField("开始日期")] DateOnly From,
        [FormField("结束日期", Hint = "告知书在查封、扣押期满前送达的，该期间方可不计入期限")] DateOnly To,
        long Version,
        [FormField("委托书或受理凭证", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IRequest;

    public override Refusal? StateRefusal(Seizure entity) => entity.State == SeizureState.Overdue ? entity.OverdueRefusal() : null;

    protected override Rule<ProcedureWork<Seizure>>[] Rules =>
        [
            .. OnCase(CaseRules.Officers),
            .. SeizureRules.MayGoOn,
            new(
                "no-goods",
                "仍在查扣的对象中有需要检测的物品",
                Article,
                it => it.Procedure.RemainingThings().All(thing => thing.IsPremises()),
                "只有对物品的检测、检验、检疫或技术鉴定才不计入期限，本清单只有场所、设施。如情况复杂，请报请延长期限。"
            ),
        ];

    protected override Rule<ProcedureRequest<Seizure, Request>>[] RequestRules =>
        [
            new(
                "test-days",
                "期间明确，并在查封、扣押期间内开始",
                Article,
                it =>
                    it.Request.From < BeijingTime.DayOf(it.Procedure.InEffectAt!.Value)
                    || it.Request.From > it.Procedure.EndsOn
                    || it.Request.To < it.Request.From,
                "检测、鉴定的期间应当明确，并在查封、扣押期间内开始。请核对起止日期。"
            )
            {
                Field = "from",
            },
            new(
                "test-days",
                "在检测、鉴定结束以前告知",
                Article,
                it => it.Request.To < it.Today,
                "所填的期间已经结束，不能事后告知并扣除。如情况复杂，请报请延长期限。"
            )
            {
                Field = "to",
            },
            new("test-days", "与已经告知的期间不重叠", Article, it =>
                it.Procedure.Tests.Find(test => test.From <= it.Request.To && test.To >= it.Request.From) is { } told
                    ? $"{BeijingTime.InChinese(told.From)}至{BeijingTime.InChinese(told.To)}已经告知，不能重复扣除。请只填写此外的日期。"
                    : null
            )
            {
                Field = "from",
            },
            new(
                "test-days",
                $"各次告知的期间合计不超过{MaxDays}日",
                "",
                it => it.Procedure.Tests.Sum(test => test.CountDays()) + it.Request.To.DayNumber - it.Request.From.DayNumber >= MaxDays,
                $"各次告知的期间合计不得超过{MaxDays}日。请核对结束日期；如检测需要更长时间，请取样后解除。"
            )
            {
                Field = "to",
            },
            new(
                "test-unproven",
                "有检测、鉴定的委托书或受理凭证",
                Article,
                it => it.Request.FileIds is null or [],
                "扣除检测、鉴定期间须有凭据。请上传委托书或承担机构的受理凭证。"
            )
            {
                Field = "fileIds",
            },
        ];

    protected override async Task<Refusal?> Execute(Seizure procedure, Request request, CaseWork work)
    {
        if (!(await files.AttachUploads(request.FileIds, work)).Try(out var stored, out var why))
            return why;
        procedure.AddFiles(stored);
        var paper = await procedure.RecordIssue(
            work.Issue(PaperCode.SeizureTestNotice, head => SeizurePapers.BuildTestNotice(work.Case, procedure, request, head))
        );
        procedure.Tests = [.. procedure.Tests, new(paper.Id, request.From, request.To, Excluded: false)];
        work.AddHistory($"告知检测期间：{BeijingTime.InChinese(request.From)}至{BeijingTime.InChinese(request.To)}", request.Subject.Trim());
        return null;
    }
}
