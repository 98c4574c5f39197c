using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.SubProcedures;

namespace Qingjian.Cases.Redress;

/// <summary>提交答复: the agency's written answer with its evidence. Without it the decision counts as unproven (行政复议法 art 70).</summary>
[Issues("ANSWER", "DEFENCE")]
internal sealed class AnswerRemedy(CaseServices services) : SubProcedureAction<Remedy, AnswerRemedy.Request>(services)
{
    internal sealed record Request(
        long Version,
        [FormField("答复意见", MaxLength = 5000, Hint = "逐条回应当事人的理由；事实、证据、依据和程序由案卷带出")] string Opinion
    ) : IRequest;

    protected override async Task<Refusal?> Execute(Remedy procedure, Request request, CaseWork work)
    {
        var caseFile = work.Case;
        var decision = caseFile.Undone.Select(each => each.Decision).Prepend(caseFile.Decision).First(each => each?.PaperId == procedure.DecisionPaperId)!;
        var evidence = await work.LoadEvidence();
        var paper = await work.Issue(procedure.Kind == RemedyKind.Review ? "ANSWER" : "DEFENCE", _ =>
            RemedyPapers.AnswerBlocks(caseFile, decision, procedure, evidence, request.Opinion, work.Today)
        );
        procedure.AnsweredOn = work.Today;
        await work.EndClock(procedure.AnswerKey(), "已提交");
        work.AddHistory($"提交{paper.Title} {paper.Number}");
        return null;
    }
}
