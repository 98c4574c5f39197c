using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.NoticeStage;
using Qingjian.Cases.Ordinary.Parties;
using Qingjian.Judgement.Causes;
using Qingjian.Matters.Drafting;
using Qingjian.Matters.Drafting.Checking;
using Qingjian.Matters.Handbook;
using Qingjian.Platform.Messaging.Assistant;

namespace Qingjian.Cases.Assistant;

/// <summary>The field of a form that a draft is for.</summary>
internal enum DraftedField
{
    [Label("违法事实")]
    Facts,

    [Label("调查经过")]
    Course,

    [Label("陈述申辩的复核理由")]
    Finding,
}

/// <summary>Drafts a field of a case from the sealed records among its evidence. A record that was excluded is not used.</summary>
internal sealed class DraftForCase(MattersDb db, Workflow<Case> workflow, Statutes statutes, LanguageModel model, Drafter drafter)
{
    private const int LongestArgument = 4000;

    /// <param name="Violation">Number of the violation whose facts are meant; the first unless given.</param>
    /// <param name="Argument">For a finding: what the party says.</param>
    /// <param name="Accepted">For a finding: whether the officer accepts it. The model only words the reason.</param>
    /// <param name="Partly">For a finding: the officer accepts it in part.</param>
    internal sealed record Request(DraftedField Field, int? Violation = null, string? Argument = null, bool Accepted = false, bool? Partly = null);

    public static void Map(IEndpointRouteBuilder app)
    {
        var one = app.MapGroup("/api/cases/{id}").WithTags(DraftingModule.Tag);
        one.MapPost("/draft", Handle).Requires(Permission.InvestigateCases).WithSummary("请助手按封存的笔录起草违法事实、调查经过或者复核理由，并核对草稿");
        one.MapPost("/take-draft", TakeDraft.TakeForEntity<Case>).Requires(Permission.InvestigateCases).WithSummary("逐处处理标记后，采用助手为案件起草的文字");
    }

    private static Task<Outcome<AssistantResponse<CheckedDraft>>> Handle(string id, Request request, DraftForCase drafts, CancellationToken ct) =>
        drafts.Write(id, request, ct);

    private async Task<Outcome<AssistantResponse<CheckedDraft>>> Write(string id, Request request, CancellationToken ct)
    {
        var caseFile = await db.Set<Case>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct);
        if (caseFile?.Violations().FirstOrDefault(each => each.Number == (request.Violation ?? 1)) is not { } violation)
            return Refusal.NotFound;
        var (act, instruction) = ChooseInstruction(request);
        if (await workflow.CheckActionOpen(caseFile, act, ct) is { } refusal)
            return refusal;
        var (argument, isFinding) = (UserInput.Text(request.Argument), request.Field == DraftedField.Finding);
        if (isFinding && argument.Length is 0 or > LongestArgument)
            return Refusal.OfField("argument", "argument", $"请先填写当事人的该条意见（不超过{LongestArgument}个字），并选定是否采纳。");
        var evidence = db.Set<CaseEvidence>().Where(each => each.CaseId == id && each.Origin == "inspection" && each.Excluded == null);
        var ids = await evidence.Select(each => each.OriginId).ToListAsync(ct);
        if (!(await RecordSources.Read(db, ids, caseFile.ClueId, forOutsiders: false, ct)).Try(out var record, out var why))
            return why;
        var sources = new AnswerSources(violation.ActTo, isFinding ? ListBasisArticles(caseFile) : [], [.. record.Texts, new("办案机关", caseFile.Agency.Name)])
        {
            Claimed =
                isFinding ? new("当事人的意见", argument)
                : request.Field == DraftedField.Facts ? new("案由", violation.CauseName)
                : null,
            Persons = caseFile.Party.Kind == PartyKind.Organisation ? record.Persons : [.. record.Persons, caseFile.Party.Name],
        };
        var question = new ModelQuestion($"起草{request.Field.InChinese()}", instruction, [])
        {
            About = [id, .. record.About],
            Subject = caseFile.Number,
            Division = caseFile.Division,
            Keep = [caseFile.Agency.Name, .. record.Bodies.Except(sources.Persons)],
        };
        return model.Answer<CheckedDraft>(token =>
            drafter.Write(question, sources, [.. record.Notes, "只依据封存的检查笔录；监测报告等其他证据，请自行补充。"], token)
        );
    }

    private List<ShownArticle> ListBasisArticles(Case caseFile) =>
        [
            .. (
                from one in caseFile.Violations()
                where one.Law is not null
                let chosen = one.Law!.Chosen
                from place in new[] { chosen.ViolatedLaw, chosen.PenaltyLaw }.SelectMany(cited => Citation.Parse(cited) ?? [])
                select ArticlesForQuestion.FindWholeArticle(place, Statutes.DayFor(one.ActTo, chosen.ValidFrom, chosen.ValidTo), statutes)
            )
                .OfType<ShownArticle>()
                .DistinctBy(each => each.Label),
        ];

    private static (string Act, string Instruction) ChooseInstruction(Request request) =>
        request.Field switch
        {
            DraftedField.Facts => (
                "recordFacts",
                "请根据检查笔录，起草案件调查报告中与案由有关的“违法事实”：时间、地点、行为、情节和后果。写成一段，客观陈述，不引条文，不提处罚。"
            ),
            DraftedField.Course => (
                "submitReport",
                "请根据检查笔录，起草案件调查报告的“调查经过”：按时间顺序写谁在何时何地作了检查、询问、测量和采样。不引条文，不下结论。"
            ),
            _ => (
                "answerStatement",
                $"办案人员决定{ArgumentFinding.FormatVerdict(request.Accepted, request.Partly)}“当事人的意见”。请根据检查笔录和条文写一段理由；材料不支持这个决定的，直接说明。不得因申辩加重处罚。"
            ),
        };
}
