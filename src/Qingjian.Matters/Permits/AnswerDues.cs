namespace Qingjian.Matters.Permits;

internal enum PermitDueAnswer
{
    [Label("已完成")]
    Done,

    [Label("逾期未完成")]
    Missed,

    [Label("本期不需要")]
    Waived,
}

/// <summary>Records the answers of officers and enterprises about due days, singly or in bulk.</summary>
internal sealed class AnswerDues(MattersDb db, PermitCalendar calendar, LiveSignals live)
{
    internal sealed record Finding(
        IReadOnlyList<string> Ids,
        [FormField("核对结果")] PermitDueAnswer Answer,
        [FormField("核对情况", MaxLength = 500, Hint = "企业也能看到", Example = "例如：今天在全国排污许可证管理信息平台上查看")] string Remark
    );

    internal sealed record Claim(
        IReadOnlyList<string> Ids,
        [FormField("完成情况", MaxLength = 500, Hint = "所属期次、事项名称、完成日期和办理渠道")] string Remark
    );

    internal sealed record SelectedDues(IReadOnlyList<string> Ids);

    public static void Map(RouteGroupBuilder dues)
    {
        dues.MapPost("/check", (Finding request, AnswerDues answers, CancellationToken ct) => answers.Check(request, ct))
            .Requires(Permission.CheckOrders)
            .WithSummary("登记许可事项的核对结果");
        dues.MapPost("/remind", (SelectedDues request, AnswerDues answers, CancellationToken ct) => answers.Remind(request, ct))
            .Requires(Permission.CheckOrders)
            .WithSummary("提醒企业办理许可事项");
        dues.MapPost("/own", (Claim request, AnswerDues answers, CancellationToken ct) =>
                answers.Note(request.Ids, FormFields.Validate(request), PermitNoteKind.Claimed, "企业告知已完成", request.Remark, due => due.IsOpen, ct)
            )
            .Requires(Permission.AnswerOrders)
            .WithSummary("企业告知许可事项已完成");
    }

    private Task<Outcome<PermitTally>> Check(Finding request, CancellationToken ct)
    {
        var (kind, state) = request.Answer switch
        {
            PermitDueAnswer.Missed => (PermitNoteKind.Missed, PermitDueState.Missed),
            PermitDueAnswer.Waived => (PermitNoteKind.Waived, PermitDueState.Waived),
            _ => (PermitNoteKind.Done, PermitDueState.Done),
        };
        return Note(
            request.Ids,
            FormFields.Validate(request),
            kind,
            $"核对为{state.InChinese()}",
            request.Remark,
            due => !due.OnFile && (due.State != state || due.Claimed) && (state != PermitDueState.Missed || due.DueOn < db.Today),
            ct
        );
    }

    private Task<Outcome<PermitTally>> Remind(SelectedDues request, CancellationToken ct) =>
        Note(request.Ids, fault: null, PermitNoteKind.Reminded, "提醒企业", remark: null, due => due.CanRemind(db.Today), ct);

    private async Task<Outcome<PermitTally>> Note(
        IReadOnlyList<string> ids,
        Refusal? fault,
        PermitNoteKind kind,
        string title,
        string? remark,
        Func<PermitDue, bool> allows,
        CancellationToken ct
    )
    {
        if ((fault ?? PermitTally.CheckSelection(ids)) is { } why)
            return why;
        var (firms, chosenIds) = (PermitItem.FirmsOf(ids), ids.ToHashSet());
        var notes = await PermitNotes.Read(db, firms, ct);
        var dues = (await calendar.ListDues(firms, ct)).FindAll(due => chosenIds.Contains(due.Id) && allows(due));
        if (kind is PermitNoteKind.Done or PermitNoteKind.Claimed)
            dues.RemoveAll(due => due.IsTooEarly(db.Today));
        if (dues.Count == 0)
            return PermitTally.NothingToDo;
        List<AuditRecord> audits = [];
        foreach (var firmDues in dues.GroupBy(due => due.Firm.Id))
        {
            foreach (var due in firmDues)
                notes.Add(due, kind, remark);
            var audit = new AuditRecord(
                "permit.due",
                "permit",
                firmDues.Key,
                $"{firmDues.First().Firm.Name}：{RemindOfPermits.DescribeDues([.. firmDues])}，{title}"
            )
            {
                Reason = remark,
            };
            audits.Add(kind is PermitNoteKind.Reminded or PermitNoteKind.Missed ? audit.Publish(RemindOfPermits.BuildNotice([.. firmDues])) : audit);
        }
        await db.CommitAll(audits, ct);
        live.Raise("permits");
        live.Raise("inbox");
        return new PermitTally(dues.Count, chosenIds.Count - dues.Count);
    }
}
