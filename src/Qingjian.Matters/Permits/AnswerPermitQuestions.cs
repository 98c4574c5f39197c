using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.OffSite;
using Qingjian.Platform.Messaging.Messages;

namespace Qingjian.Matters.Permits;

/// <summary>Settles gaps and missing permits, puts them to the enterprise as a request for material, or makes them clues.</summary>
internal sealed class AnswerPermitQuestions(
    MattersDb db,
    CompareReports reports,
    FindUnpermitted unpermitted,
    EnterClue clues,
    Workflow<MaterialRequest> requests,
    LiveSignals live
)
{
    public const string MessageKind = "permit.asked";

    internal sealed record Settlement(
        IReadOnlyList<string> Ids,
        [FormField("核实结论", MaxLength = 500, Hint = "认定无问题的理由和核实方式")] string Reason,
        [FormField("再次提醒日期", Optional = true, DaysAhead = 1830, Hint = "尚未投产、正在申领等暂时的情况填写")] DateOnly? AskAgainOn = null
    );

    internal sealed record Demand(
        IReadOnlyList<string> Ids,
        [FormField("说明期限", DaysAhead = 365)] DateOnly DueOn,
        [FormField("补充要求", Optional = true, MaxLength = 300)] string? Remark = null
    );

    internal sealed record Suspicion(IReadOnlyList<string> Ids, [FormField("补充情况", Optional = true, MaxLength = 500)] string? Remark = null);

    public static void Map(RouteGroupBuilder questions)
    {
        questions
            .MapPost("/settle", (Settlement request, AnswerPermitQuestions answers, CancellationToken ct) => answers.Settle(request, ct))
            .Requires(Permission.CheckOrders)
            .WithSummary("登记排污许可疑问的核实结论");
        questions
            .MapPost("/ask", (Demand request, AnswerPermitQuestions answers, CancellationToken ct) => answers.AskEnterprise(request, ct))
            .Requires(Permission.CheckOrders)
            .WithSummary("要求企业说明排污许可疑问");
        // Grid workers may register clues too, but read none of these questions.
        questions
            .MapPost("/clue", (Suspicion request, AnswerPermitQuestions answers, CancellationToken ct) => answers.RaiseClues(request, ct))
            .Requires(Permission.CheckOrders)
            .WithSummary("把排污许可疑问登记为线索");
    }

    private Task<Outcome<PermitTally>> Settle(Settlement request, CancellationToken ct) =>
        AnswerEach(
            request.Ids,
            FormFields.Validate(request, db.Today),
            PermitNoteKind.Settled,
            request.Reason,
            (question, note) =>
            {
                note.AskAgainOn = request.AskAgainOn;
                return db.Commit(
                    new AuditRecord("permit.settle", "permit", question.Firm.Id, $"{question.Firm.Name}：核实排污许可疑问") { Reason = note.Remark },
                    ct
                );
            },
            ct
        );

    private Task<Outcome<PermitTally>> AskEnterprise(Demand request, CancellationToken ct) =>
        AnswerEach(
            request.Ids,
            FormFields.Validate(request, db.Today),
            PermitNoteKind.Asked,
            request.Remark,
            (question, note) =>
            {
                var materialRequest = AskForMaterial.Make(question.Firm, question.Facts + question.Request + note.Remark, request.DueOn, db);
                note.RequestId = materialRequest.Id;
                var notice = new OutsideNotice(
                    MessageKind,
                    "",
                    $"{BeijingTime.InChinese(materialRequest.DueOn)}到期",
                    materialRequest.Division,
                    materialRequest.EnterpriseId,
                    ["enterprise"]
                )
                {
                    Path = $"/material-requests/{materialRequest.Id}",
                    InPerson = true,
                };
                return requests.Commit(materialRequest, requests.BeginCreate(materialRequest, "ask", "要求企业说明", ct).Publish(notice));
            },
            ct
        );

    private Task<Outcome<PermitTally>> RaiseClues(Suspicion request, CancellationToken ct) =>
        AnswerEach(
            request.Ids,
            FormFields.Validate(request),
            PermitNoteKind.Clue,
            remark: null,
            async (question, note) =>
            {
                var clue = await clues.Make(
                    new()
                    {
                        SourceCode = question is ReportGap ? "auto_monitoring" : "other",
                        FoundAt = db.Now,
                        EnterpriseId = question.Firm.Id,
                        Target = question.Firm.Name,
                        Division = question.Firm.Division,
                        Place = RaisedClues.DescribePlace(question.Firm, outlet: null),
                        Element = question.Element,
                        Content = question.Facts + UserInput.Text(request.Remark),
                    },
                    ct
                );
                note.ClueId = clue.Id;
                await clues.Save(clue, ct);
            },
            ct
        );

    // Each question has its own commit, which also saves its note.
    private async Task<Outcome<PermitTally>> AnswerEach(
        IReadOnlyList<string> ids,
        Refusal? fault,
        PermitNoteKind kind,
        string? remark,
        Func<PermitQuestion, PermitNote, Task> commit,
        CancellationToken ct
    )
    {
        if ((fault ?? PermitTally.CheckSelection(ids)) is { } why)
            return why;
        var (firms, chosenIds) = (PermitItem.FirmsOf(ids), ids.ToHashSet());
        var notes = await PermitNotes.Read(db, firms, ct);
        List<PermitQuestion> all = [.. await reports.FindGaps(firms, ct), .. await unpermitted.ListUnpermitted(firms, ct)];
        var openQuestions = all.FindAll(question =>
            chosenIds.Contains(question.Id)
            && notes.GetStatus(question).State switch
            {
                PermitQuestionState.Clue or PermitQuestionState.Settled => false,
                PermitQuestionState.Asked or PermitQuestionState.Unanswered => kind != PermitNoteKind.Asked,
                _ => true,
            }
        );
        if (openQuestions.Count == 0)
            return PermitTally.NothingToDo;
        foreach (var question in openQuestions)
        {
            await commit(question, notes.Add(question, kind, remark));
            db.ChangeTracker.Clear();
        }
        live.Raise("permits");
        return new PermitTally(openQuestions.Count, chosenIds.Count - openQuestions.Count);
    }
}
