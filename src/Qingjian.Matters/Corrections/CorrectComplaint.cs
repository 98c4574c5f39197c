using Qingjian.Matters.Complaints;
using Qingjian.Matters.Complaints.Rewards;
using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Platform.Operations.Secrets;

namespace Qingjian.Matters.Corrections;

/// <summary>Corrects entry mistakes in a complaint. What somebody wrote on the public site is his own, and is neither rewritten nor withdrawn by the
/// office.</summary>
internal sealed class CorrectComplaint(
    MattersDb db,
    ISources sources,
    ReceiveComplaint receive,
    EnterClue entry,
    SecretBox secrets,
    InformantMasks masks,
    IAfterEachAction<Complaint> afterEachAction
)
{
    public static void Declare(CorrectionRules<Complaint> it)
    {
        it.RequiresAny(Permission.CheckOrders, Permission.RegisterComplaints);
        it.EnterpriseField(complaint => complaint.EnterpriseId, complaint => complaint.EnterpriseName);
        it.OnlyWhile(complaint => complaint.State is ComplaintState.Accepted or ComplaintState.Replied);
        it.Field(complaint => complaint.Kind);
        it.DivisionField(complaint => complaint.Division).OnlyWhile(complaint => complaint.ClueId is null);
        it.Field(complaint => complaint.Place).MayNameInformant().OnlyWhile(IsEnteredByHand);
        it.Field(complaint => complaint.Text).MayNameInformant().OnlyWhile(IsEnteredByHand);
        it.Field(complaint => complaint.Channel).ChosenFrom((_, _, _) => Task.FromResult(Channels())).OnlyWhile(IsEnteredByHand);
        it.Field(complaint => complaint.OuterNumber).OnlyWhile(IsEnteredByHand);
        it.Field(complaint => complaint.ReceivedAt).OnlyWhile(IsEnteredByHand);
        it.Field(complaint => complaint.OuterDueAt).OnlyWhile(IsEnteredByHand);
        it.FieldOnceSet(complaint => complaint.Reply).MayNameInformant();
        it.FieldOnceSet(complaint => complaint.Proved);
        it.FieldOnceSet(complaint => complaint.ForwardedTo);
        it.FieldOnceSet(complaint => complaint.ExtendedFor);
        it.FieldOnceSet(complaint => complaint.CalledBack).MayNameInformant();
        it.Secret("name", "举报人姓名", 50).Only(Permission.TriageClues).OnlyWhile(IsEnteredByHand);
        it.Secret("phone", "举报人电话", 60, phone: true).Only(Permission.TriageClues).OnlyWhile(IsEnteredByHand);
        it.MustMeet<ComplaintRules>((rules, _) => rules.Stored);
        it.NeedsApprovalWhen(complaint => complaint.RepliedAt is not null, "已经答复举报人");
        it.AfterChange(correction => correction.Get<CorrectComplaint>().Correct(correction));
        it.Withdraws(correction => correction.Get<CorrectComplaint>().Withdraw(correction));
        it.NotWithdrawnWhen(
            complaint => !IsEnteredByHand(complaint),
            "群众在网上提交的举报不能撤回。如属重复举报，请并入办理；如不属于本部门职责，请不予受理或转办。"
        );
    }

    private static bool IsEnteredByHand(Complaint complaint) => complaint.Channel != Channel.Web;

    private static IEnumerable<CorrectionChoice> Channels() =>
        from channel in Enum.GetValues<Channel>()
        where channel != Channel.Web
        select new CorrectionChoice(JsonNamingPolicy.CamelCase.ConvertName($"{channel}"), channel.InChinese());

    private async Task<Refusal?> Correct(CorrectionContext<Complaint> correction)
    {
        var (complaint, ct) = (correction.Entity, correction.Work.Cancellation);
        if (correction.Secrets.Count > 0)
            return await CorrectInformant(correction);

        if (correction.Changed(nameof(complaint.EnterpriseId)) && complaint.EnterpriseId is null)
            correction.Set(each => each.EnterpriseName, null);
        RecalculateDeadlines(correction);
        if (correction.Changed(nameof(complaint.Reply), nameof(complaint.ForwardedTo), nameof(complaint.ExtendedFor)))
            await UpdateReplies(correction);
        var clue = await db.Clues.FirstOrDefaultAsync(each => each.Id == complaint.ClueId, ct);
        if (DecideReopening(correction, clue))
        {
            if (await Reopen(correction, clue) is { } closed)
                return closed;
        }
        else if (clue is not null && await UpdateClue(correction, clue) is { } refused)
            return refused;
        if (complaint.OuterNumber is not null && correction.Changed(nameof(complaint.EnterpriseId), nameof(complaint.Reply)))
            correction.NoteUnchanged("已发给热线的回告", "发出后不能收回；如涉及原内容，请在热线平台补发更正说明");
        correction.NoteUnchanged("举报人", "举报人的信息仍然封存");
        // Passes the hotline's deadline on to the complaint's present clue.
        if (!correction.IsPreview)
            await afterEachAction.Run(complaint, correction.Work);
        return null;
    }

    private void RecalculateDeadlines(CorrectionContext<Complaint> correction)
    {
        var (complaint, before) = (correction.Entity, correction.Entity.DueAt);
        if (correction.Changed(nameof(complaint.ReceivedAt)))
            complaint.AcceptBy = receive.DeadlineEnd("complaint_accept", BeijingTime.DayOf(complaint.ReceivedAt)) ?? complaint.ReceivedAt;
        if (correction.Changed(nameof(complaint.ReceivedAt), nameof(complaint.OuterDueAt)))
            complaint.DueAt = ReceiveComplaint.EarlierOf(complaint.AcceptedAt is null ? complaint.AcceptBy : complaint.CloseBy, complaint.OuterDueAt);
        if (complaint.DueAt == before || complaint.DueAt is not { } due)
        {
            correction.NoteUnchanged("办理期限", "不因本次更正改变");
            return;
        }
        correction.NoteConsequence("办理期限", $"改为{BeijingTime.InChinese(BeijingTime.DayOf(due))}，线索和任务的期限随之调整");
        if (due > before && before < db.Now)
            correction.RequireApproval("原来的期限已过，更正后会延后");
    }

    private async Task UpdateReplies(CorrectionContext<Complaint> correction)
    {
        var (complaint, old) = (correction.Entity, correction.GetOldValue(each => each.Reply));
        correction.NoteConsequence("举报人的查询页", "显示更正后的内容；答复的日期和申请复查的期限不变");
        if (complaint.ClueId is null || !correction.Changed(nameof(complaint.Reply)))
            return;
        var others = (await ListOthersOfClue(complaint, correction.Work.Cancellation)).FindAll(each => each.Reply == old);
        if (others.Count == 0 || !correction.Decide("一并答复的举报", $"{FormatNumbers(others)}收到的是同一份答复", "一并更正答复"))
            return;
        foreach (var other in others)
        {
            var mask = (await correction.Get<SealInformant>().LoadMask(other, other.EnterpriseId, correction.Work.Cancellation)).Mask;
            correction.IncludeEntity(other).Set(each => each.Reply, mask.Hide(complaint.Reply!, officePhones: true), "答复", guarded: true);
        }
    }

    private static bool DecideReopening(CorrectionContext<Complaint> correction, Clue? clue)
    {
        var complaint = correction.Entity;
        if (complaint is not { State: ComplaintState.Replied, ImportedOn: null, EnterpriseId: { } firm })
            return false;
        if (!correction.Changed(nameof(complaint.EnterpriseId)) || clue?.EnterpriseId == firm)
            return false;
        if (complaint.OpenAppeal is not { } open)
            return correction.Decide(
                "已经作出的答复",
                $"该举报未登记过对{complaint.EnterpriseName}的核查；如实际核查的就是该企业，请勿勾选",
                "重新办理，另行核查和答复"
            );
        correction.NoteUnchanged("已经作出的答复", $"正在{open.Stage.InChinese()}，不重新办理；如需重新办理，请登记{open.Stage.InChinese()}意见后再更正");
        return false;
    }

    private async Task<Refusal?> Reopen(CorrectionContext<Complaint> correction, Clue? clue)
    {
        var (complaint, ct, clues) = (correction.Entity, correction.Work.Cancellation, correction.Get<CorrectClue>());
        if (correction.Changed(nameof(complaint.Reply), nameof(complaint.Proved), nameof(complaint.CalledBack)))
            return Refusal.Of("correction-value", "更正被反映方后可以重新办理。答复、是否属实和回访情况请另行更正，请勿一起提交。");
        if (clue is not null)
        {
            var others = await ListOthersOfClue(complaint, ct);
            if (others.Count > 0)
                correction.NoteUnchanged("一并办理的举报", $"{FormatNumbers(others)}不变；如企业同样有误，请逐件更正");
            if (others.Count > 0 || clue.State != ClueState.Dismissed || await clues.CheckTargetChange(clue, ct) is not null)
                correction.NoteUnchanged($"线索 {clue.Number}", "线索、任务和笔录保持原样，仍在原来的档案中");
            else if (await WithdrawDismissedClue(correction, clue) is { } why)
                return why;
        }
        correction.NoteConsequence("举报件和举报人的查询页", "回到“办理中”，查清后重新答复；原答复留在办理记录中");
        if (complaint.DueAt < db.Now)
            correction.NoteConsequence("逾期", "办理期限不重新起算且已届满，该举报将显示为逾期；如热线另定期限，请更正来源平台的期限");
        await RegisterNewClue(correction, clue);
        // Every action on a complaint masks its texts, which a preview must not do.
        return correction.IsPreview ? null : await correction.Work.RunAction<Complaint, ResumeComplaint, EmptyRequest>(complaint, new(complaint.Version));
    }

    private static Task<Refusal?> WithdrawDismissedClue(CorrectionContext<Complaint> correction, Clue clue)
    {
        correction.NoteConsequence($"线索 {clue.Number}", "已经排除的线索一并撤回，不留在原企业的档案中");
        return correction.Get<CorrectClue>().Withdraw(correction.IncludeEntity(clue), withComplaints: true);
    }

    private async Task<Refusal?> UpdateClue(CorrectionContext<Complaint> correction, Clue clue)
    {
        var (complaint, ct, clues) = (correction.Entity, correction.Work.Cancellation, correction.Get<CorrectClue>());
        var (others, lockReason, name) = (await ListOthersOfClue(complaint, ct), await clues.CheckTargetChange(clue, ct), $"线索 {clue.Number}");
        var targetChanged = correction.Changed(nameof(complaint.EnterpriseId)) && clue.EnterpriseId != complaint.EnterpriseId;
        if (targetChanged && lockReason is not null)
        {
            correction.NoteUnchanged(name, $"{lockReason}，线索、任务和笔录保持原样，仍在原来的档案中");
            return await DetachFromClue(correction, clue);
        }
        if (targetChanged && others.Count > 0 && !correction.Decide("一并办理的举报", $"{FormatNumbers(others)}与本举报共用一条线索", "一并改为该企业"))
            return await DetachFromClue(correction, clue);
        // The clue was dismissed because the enterprise was wrong; the right enterprise has not been investigated.
        if (targetChanged && others.Count == 0 && clue.State == ClueState.Dismissed && complaint.State == ComplaintState.Accepted)
            return await WithdrawDismissedClue(correction, clue) ?? await DetachFromClue(correction, clue);
        var alone = lockReason is null && others.Count == 0;
        var elementChanged = alone && correction.Changed(nameof(complaint.Kind)) && clue.Element != complaint.Kind.Element();
        // The days to decide on filing run from the first of its complaints, also after the visit.
        var first = others.Select(each => each.ReceivedAt).Append(complaint.ReceivedAt).Min();
        var foundAtChanged =
            correction.Changed(nameof(complaint.ReceivedAt))
            && clue.FoundAt == correction.GetOldValue(each => each.ReceivedAt)
            && clue is { FilingDone: null, CaseId: null };
        if (await RedirectTransfer(correction, clue) is { } refused)
            return refused;
        if (correction.Changed(nameof(complaint.Text), nameof(complaint.Place)))
            correction.NoteUnchanged(name, "线索中的事项是受理时另行填写的；如需修改，请在线索上更正");
        if (!targetChanged && !elementChanged && !foundAtChanged)
            return null;
        var clueCorrection = correction.IncludeEntity(clue);
        if (targetChanged)
            clueCorrection
                .Set(each => each.EnterpriseId, complaint.EnterpriseId)
                .Set(each => each.Target, complaint.EnterpriseName ?? CorrectClue.UnknownTarget, "被反映方")
                .Set(each => each.Division, complaint.Division);
        if (elementChanged)
            clueCorrection
                .Set(each => each.Element, complaint.Kind.Element())
                .AddHistory("问题类别", correction.GetOldValue(each => each.Kind).InChinese(), complaint.Kind.InChinese());
        if (foundAtChanged)
            clueCorrection.AddHistory("发现时间", FormatDay(clue.FoundAt), FormatDay(first)).Set(each => each.FoundAt, first);
        correction.NoteConsequence(name, targetChanged ? $"对象改为{clue.Target}" : "环境要素和发现时间与举报件一致");
        return await clues.Correct(clueCorrection);
    }

    // Redirects the clue if it was transferred, by letter, to the same wrong department.
    private static async Task<Refusal?> RedirectTransfer(CorrectionContext<Complaint> correction, Clue clue)
    {
        if (!correction.Changed(nameof(Complaint.ForwardedTo)) || clue is not { State: ClueState.Transferred, TransferOutcome: null })
            return null;
        var to = correction.Entity.ForwardedTo!;
        return
            clue.TransferredTo == correction.GetOldValue(each => each.ForwardedTo)
            && correction.Decide($"线索 {clue.Number}", $"已经发函移送{clue.TransferredTo}", "线索一并改送，另出移送函")
            ? await correction.Work.RunAction<Clue, RedirectClue, RedirectClue.Request>(clue, new(clue.Version, to, "举报件的承办部门已经更正"))
            : null;
    }

    // The complaint leaves its clue. One that is still to be answered gets a clue of its own, about the right enterprise.
    private async Task<Refusal?> DetachFromClue(CorrectionContext<Complaint> correction, Clue old)
    {
        correction.Entity.ClueId = null;
        correction.RequireApproval("举报件将与原线索解除关联");
        if (correction.Entity.State == ComplaintState.Accepted)
            await RegisterNewClue(correction, old);
        return null;
    }

    private async Task RegisterNewClue(CorrectionContext<Complaint> correction, Clue? old)
    {
        var (complaint, work) = (correction.Entity, correction.Work);
        var firm = complaint.EnterpriseId is { } id ? await sources.FindEnterprise(id, work.Cancellation) : null;
        var clue = await entry.Make(
            new NewClue
            {
                SourceCode = old?.SourceCode ?? InformantMasks.FromPublic,
                SourceSubcode = old?.SourceSubcode,
                FoundAt = work.Now,
                EnterpriseId = complaint.EnterpriseId,
                Target = complaint.EnterpriseName ?? CorrectClue.UnknownTarget,
                Division = complaint.Division,
                Place = RaisedClues.DescribePlace(firm, outlet: null),
                Element = complaint.Kind.Element(),
                Content = old is null ? $"群众反映{complaint.Kind.InChinese()}问题" : AddToClue.GetOriginalContent(old.Content),
            },
            work.Cancellation
        );
        clue.AssignBy = receive.DeadlineEnd("complaint_assign", work.Today);
        work.Create(clue, "register", $"登记线索，来自更正后的群众举报{complaint.Number}");
        complaint.ClueId = clue.Id;
        correction.NoteConsequence("新的线索", $"另登记一条线索，对象为{clue.Target}，等待派人核查");
    }

    private async Task<Refusal?> CorrectInformant(CorrectionContext<Complaint> correction)
    {
        var (complaint, ct) = (correction.Entity, correction.Work.Cancellation);
        if (await db.Set<Reward>().AnyAsync(each => each.ComplaintId == complaint.Id && each.State != RewardState.Refused, ct))
            return Refusal.Of("correction-rewarded", "该举报已经提出奖励，举报人的姓名和电话不能再改。");
        if (correction.Secrets.Values.Any(PersonalText.IsMasked))
            return Refusal.Of("correction-value", "请填写完整的姓名或电话，请勿带星号。");
        var (name, phone) = (correction.Secrets.GetValueOrDefault("name"), correction.Secrets.GetValueOrDefault("phone"));
        var person = await db.Set<Informant>().FirstOrDefaultAsync(each => each.Id == complaint.Id, ct);
        var row = person is null
            ? db.Add(
                new Informant
                {
                    Id = complaint.Id,
                    SealedName = secrets.Seal(""),
                    SealedPhone = secrets.Seal(""),
                }
            )
            : db.Entry(person);
        if (name is not null)
            row.Property(each => each.SealedName).CurrentValue = secrets.Seal(name);
        if (phone is not null)
            row.Property(each => each.SealedPhone).CurrentValue = secrets.Seal(phone);
        var mask = await masks.BuildMask((name ?? "", phone ?? ""), complaint.EnterpriseId, [], [complaint.Text, complaint.Place], ct);
        SealInformant.MaskTexts(db, correction.Set(each => each.Named, true).Entity, mask);
        correction.Reason = mask.Hide(correction.Reason);
        correction.NoteUnchanged("办理记录和存证", "仅记录该项已修改，不记录姓名和电话");
        return null;
    }

    private async Task<Refusal?> Withdraw(CorrectionContext<Complaint> correction)
    {
        var (complaint, ct) = (correction.Entity, correction.Work.Cancellation);
        if (await db.Set<Reward>().AnyAsync(each => each.ComplaintId == complaint.Id && each.State != RewardState.Refused, ct))
            return Refusal.Of("correction-rewarded", "该举报已经提出奖励，不能撤回。");
        correction.NoteConsequence("举报人的查询页", "该举报的查询码将失效");
        if (complaint.OuterNumber is not null)
            correction.NoteConsequence($"来源编号 {complaint.OuterNumber}", "可以重新登记");
        if (await db.Clues.FirstOrDefaultAsync(each => each.Id == complaint.ClueId, ct) is not { } clue)
            return null;
        var (clues, others, name) = (correction.Get<CorrectClue>(), await ListOthersOfClue(complaint, ct), $"线索 {clue.Number}");
        var visited = !CorrectClue.IsOpenToChange(clue) || (await clues.ListTasks(clue, ct)).Exists(CorrectTask.WasVisited);
        if (visited)
            correction.RequireApproval("线索已经核查或处理过");
        if (visited || others.Count > 0)
            correction.NoteUnchanged(name, visited ? "已经核查或处理过，保持原样" : $"仍需为{FormatNumbers(others)}核查，照常办理");
        else if (correction.Decide(name, "仅为该举报登记，尚无人员到场", "线索和任务一并撤回"))
            return await clues.Withdraw(correction.IncludeEntity(clue), withComplaints: true);
        complaint.ClueId = null;
        await afterEachAction.Run(complaint, correction.Work);
        return null;
    }

    private Task<List<Complaint>> ListOthersOfClue(Complaint complaint, CancellationToken ct) =>
        db.Set<Complaint>().Where(each => each.ClueId == complaint.ClueId && each.Id != complaint.Id).OrderBy(each => each.ReceivedAt).ToListAsync(ct);

    private static string FormatNumbers(List<Complaint> some) => some[0].Number + (some.Count > 1 ? $"等{some.Count}件" : "");

    private static string FormatDay(DateTimeOffset at) => BeijingTime.InChinese(BeijingTime.DayOf(at));
}
