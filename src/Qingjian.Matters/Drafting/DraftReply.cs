using Qingjian.Matters.Complaints;
using Qingjian.Matters.Drafting.Checking;
using Qingjian.Platform.Messaging.Assistant;

namespace Qingjian.Matters.Drafting;

/// <summary>Drafts the reply to a complainant from the sealed record. Of the complaint the model learns only its kind, none of his words.</summary>
internal static class DraftReply
{
    private const string Instruction =
        "请根据检查笔录，起草生态环境局给反映问题的群众的答复，以“您好！”开头，五百字以内，通俗、礼貌。写明何时检查了谁、看到了什么、现场采取了什么措施。"
        + "不写人名，不引条文，不评判反映是否属实，不许诺处罚或者复查，不写落款日期。";

    public static async Task<Outcome<AssistantResponse<CheckedDraft>>> Handle(
        string id,
        MattersDb db,
        Workflow<Complaint> workflow,
        IOfficers officers,
        LanguageModel model,
        Drafter drafter,
        CancellationToken ct
    )
    {
        if (await db.Set<Complaint>().AsNoTracking().FirstOrDefaultAsync(each => each.Id == id, ct) is not { } one)
            return Refusal.NotFound;
        if (await workflow.CheckActionOpen(one, "reply", ct) is { } closed)
            return closed;
        var taskIds = db.Clues.Where(clue => clue.Id == one.ClueId).Select(clue => clue.TaskId);
        var inspectionIds = await db
            .Tasks.Where(task => taskIds.Contains(task.Id) && task.InspectionId != null)
            .Select(task => task.InspectionId!)
            .ToListAsync(ct);
        if (!(await RecordSources.Read(db, inspectionIds, one.ClueId, forOutsiders: true, ct)).Try(out var record, out var why))
            return why;
        var agency = (await officers.FindCovering(one.Division, OrganisationKind.Bureau, ct))?.Name ?? "";
        var sources = new AnswerSources(db.Today, [], [.. record.Texts, new("问题类型", one.Kind.InChinese()), new("答复机关", agency)])
        {
            Persons = record.Persons,
        };
        var question = new ModelQuestion("起草举报答复", Instruction, [])
        {
            About = [.. record.About.Prepend(id).Distinct()],
            Subject = one.Number,
            Division = one.Division,
            Keep = [agency, .. record.Bodies],
        };
        return model.Answer<CheckedDraft>(token =>
            drafter.Write(question, sources, [.. record.Notes, "只依据笔录；是否属实和此后的责令改正、立案等，请自行补充。"], token)
        );
    }
}
