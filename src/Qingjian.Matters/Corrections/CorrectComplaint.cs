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
    IAfterEachAction<Complaint> after
)
{
    public static void Declare(CorrectionRules<Complaint> it)
    {
        it.RequiresAny(Permission.CheckOrders, Permission.TriageClues);
        it.Firm(one => one.EnterpriseId, one => one.EnterpriseName);
        it.While(one => one.State is ComplaintState.Accepted or ComplaintState.Replied);
        it.Field(one => one.Kind);
        it.County(one => one.Division).While(one => one.ClueId is null);
        it.Field(one => one.Place).Guarded().While(IsTyped);
        it.Field(one => one.Text).Guarded().While(IsTyped);
        it.Field(one => one.Channel).Among((_, _, _) => Task.FromResult(Channels())).While(IsTyped);
        it.Field(one => one.OuterNumber).While(IsTyped);
        it.Field(one => one.ReceivedAt).While(IsTyped);
        it.Field(one => one.OuterDueAt).While(IsTyped);
        it.LaterField(one => one.Reply).Guarded();
        it.LaterField(one => one.Proved);
        it.LaterField(one => one.ForwardedTo);
        it.LaterField(one => one.ExtendedFor);
        it.LaterField(one => one.CalledBack).Guarded();
        it.Secret("name", "举报人姓名", 50).Only(Permission.TriageClues).While(IsTyped);
        it.Secret("phone", "举报人电话", 60, phone: true).Only(Permission.TriageClues).While(IsTyped);
        it.Meets<ComplaintRules>((rules, _) => rules.Stored);
        it.ReliedOn(one => one.RepliedAt is not null, "已经答复举报人");
        it.AfterChange(correction => correction.Get<CorrectComplaint>().Correct(correction));
        it.Withdraws(correction => correction.Get<CorrectComplaint>().Withdraw(correction));
        it.KeptWhen(one => !IsTyped(one), "群众自己在网上提交的举报不能撤回。重复的请并入办理，不属于本部门的请不予受理或转办。");
    }

    private static bool IsTyped(Complaint one) => one.Channel != Channel.Web;

    private static IEnumerable<CorrectionChoice> Channels() =>
        from channel in Enum.GetValues<Channel>()
        where channel != Channel.Web
        select new CorrectionChoice(JsonNamingPolicy.CamelCase.ConvertName($"{channel}"), channel.InChinese());

    private async Task<Refusal?> Correct(CorrectionContext<Complaint> correction)
    {
        var (one, ct) = (correction.Entity, correction.Work.Cancellation);
        if (correction.Secrets.Count > 0)
            return await Reseal(correction);

        if (correction.Changed(nameof(one.EnterpriseId)) && one.EnterpriseId is null)
            correction.Set(each => each.EnterpriseName, null);
        Recount(correction);
        if (correction.Changed(nameof(one.Reply), nameof(one.ForwardedTo), nameof(one.ExtendedFor)))
            await Retell(correction);
        var clue = await db.Clues.FirstOrDefaultAsync(each => each.Id == one.ClueId, ct);
        if (Reopens(correction, clue))
        {
            if (await Reopen(correction, clue) is { } closed)
                return closed;
        }
        else if (clue is not null && await Follow(correction, clue) is { } refused)
            return refused;
        if (one.OuterNumber is not null && correction.Changed(nameof(one.EnterpriseId), nameof(one.Reply)))
            correction.NoteUnchanged("已发给热线的回告", "发出后不能收回；写到了原来内容的，请在热线平台补发更正说明");
        correction.NoteUnchanged("举报人", "举报人的信息仍然封存");
        // Passes the hotline's deadline on to the complaint's present clue.
        if (!correction.IsPreview)
            await after.Run(one, correction.Work);
        return null;
    }

    private void Recount(CorrectionContext<Complaint> correction)
    {
        var (one, before) = (correction.Entity, correction.Entity.DueAt);
        if (correction.Changed(nameof(one.ReceivedAt)))
            one.AcceptBy = receive.Last("complaint_accept", BeijingTime.DayOf(one.ReceivedAt)) ?? one.ReceivedAt;
        if (correction.Changed(nameof(one.ReceivedAt), nameof(one.OuterDueAt)))
            one.DueAt = ReceiveComplaint.Nearer(one.AcceptedAt is null ? one.AcceptBy : one.CloseBy, one.OuterDueAt);
        if (one.DueAt == before || one.DueAt is not { } due)
        {
            correction.NoteUnchanged("办理期限", "不因这次更正改变");
            return;
        }
        correction.NoteConsequence("办理期限", $"改为{BeijingTime.InChinese(BeijingTime.DayOf(due))}，线索和任务的期限随之调整");
        if (due > before && before < db.Now)
            correction.ReliedOn("原来的期限已经过去，更正后会延后");
    }

    private async Task Retell(CorrectionContext<Complaint> correction)
    {
        var (one, old) = (correction.Entity, correction.Was(each => each.Reply));
        correction.NoteConsequence("举报人的查询页", "显示更正后的内容；答复的日期和申请复查的期限照旧");
        if (one.ClueId is null || !correction.Changed(nameof(one.Reply)))
            return;
        var others = (await Others(one, correction.Work.Cancellation)).FindAll(each => each.Reply == old);
        if (others.Count == 0 || !correction.Decide("一并答复的举报", $"{Numbers(others)}收到的是同一份答复", "一并更正答复"))
            return;
        foreach (var other in others)
        {
            var mask = (await correction.Get<SealInformant>().Recall(other, other.EnterpriseId, correction.Work.Cancellation)).Mask;
            correction.With(other).Set(each => each.Reply, mask.Hide(one.Reply!, true), "答复", guarded: true);
        }
    }

    private static bool Reopens(CorrectionContext<Complaint> correction, Clue? clue)
    {
        var one = correction.Entity;
        if (one is not { State: ComplaintState.Replied, ImportedOn: null, EnterpriseId: { } firm })
            return false;
        if (!correction.Changed(nameof(one.EnterpriseId)) || clue?.EnterpriseId == firm)
            return false;
        if (one.OpenAppeal is not { } open)
            return correction.Decide("已经作出的答复", $"没有为这件举报登记过对{one.EnterpriseName}的核查；实际查的就是这家的，不要勾选", "重新办理，另行核查和答复");
        correction.NoteUnchanged("已经作出的答复", $"正在{open.Stage.InChinese()}，不重新办理；需要重新办理的，请登记{open.Stage.InChinese()}意见后再更正");
        return false;
    }

    private async Task<Refusal?> Reopen(CorrectionContext<Complaint> correction, Clue? clue)
    {
        var (one, ct, clues) = (correction.Entity, correction.Work.Cancellation, correction.Get<CorrectClue>());
        if (correction.Changed(nameof(one.Reply), nameof(one.Proved), nameof(one.CalledBack)))
            return Refusal.Of("correction-value", "更正被反映方后可以重新办理。答复、是否属实和回访情况请另行更正，不要一起提交。");
        if (clue is not null)
        {
            var others = await Others(one, ct);
            if (others.Count > 0)
                correction.NoteUnchanged("一并办理的举报", $"{Numbers(others)}不变；也认错了企业的，请逐件更正");
            if (others.Count > 0 || clue.State != ClueState.Dismissed || await clues.Fixed(clue, ct) is not null)
                correction.NoteUnchanged($"线索 {clue.Number}", "线索、任务和笔录保持原样，仍在原来的档案里");
            else if (await DropDismissed(correction, clue) is { } why)
                return why;
        }
        correction.NoteConsequence("举报件和举报人的查询页", "回到“办理中”，查清后重新答复；原答复留在办理记录里");
        if (one.DueAt < db.Now)
            correction.NoteConsequence("逾期", "办理期限不重新起算，已经过去，这一件会显示为逾期；热线另给了期限的，请更正来源平台的期限");
        await Renew(correction, clue);
        // Every action on a complaint masks its texts, which a preview must not do.
        return correction.IsPreview ? null : await correction.Work.RunAction<Complaint, ResumeComplaint, EmptyRequest>(one, new(one.Version));
    }

    private static Task<Refusal?> DropDismissed(CorrectionContext<Complaint> correction, Clue clue)
    {
        correction.NoteConsequence($"线索 {clue.Number}", "已经排除的线索一并撤回，不留在原企业的档案里");
        return correction.Get<CorrectClue>().Withdraw(correction.With(clue), withComplaints: true);
    }

    private async Task<Refusal?> Follow(CorrectionContext<Complaint> correction, Clue clue)
    {
        var (one, ct, clues) = (correction.Entity, correction.Work.Cancellation, correction.Get<CorrectClue>());
        var (others, fixedFor, name) = (await Others(one, ct), await clues.Fixed(clue, ct), $"线索 {clue.Number}");
        var moves = correction.Changed(nameof(one.EnterpriseId)) && clue.EnterpriseId != one.EnterpriseId;
        if (moves && fixedFor is not null)
        {
            correction.NoteUnchanged(name, $"{fixedFor}，线索、任务和笔录保持原样，仍在原来的档案里");
            return await Part(correction, clue);
        }
        if (moves && others.Count > 0 && !correction.Decide("一并办理的举报", $"{Numbers(others)}和这一件共用一条线索", "一并改为这家企业"))
            return await Part(correction, clue);
        // The clue was dismissed because the enterprise was wrong; the right enterprise has not been investigated.
        if (moves && others.Count == 0 && clue.State == ClueState.Dismissed && one.State == ComplaintState.Accepted)
            return await DropDismissed(correction, clue) ?? await Part(correction, clue);
        var alone = fixedFor is null && others.Count == 0;
        var element = alone && correction.Changed(nameof(one.Kind)) && clue.Element != one.Kind.Element();
        // The days to decide on filing run from the first of its complaints, also after the visit.
        var first = others.Select(each => each.ReceivedAt).Append(one.ReceivedAt).Min();
        var found = correction.Changed(nameof(one.ReceivedAt)) && clue.FoundAt == correction.Was(each => each.ReceivedAt) && clue is { FilingDone: null, CaseId: null };
        if (await Redirect(correction, clue) is { } refused)
            return refused;
        if (correction.Changed(nameof(one.Text), nameof(one.Place)))
            correction.NoteUnchanged(name, "线索里的事项是受理时另写的；也要改的，请在线索上更正");
        if (!moves && !element && !found)
            return null;
        var follower = correction.With(clue);
        if (moves)
            follower
                .Set(each => each.EnterpriseId, one.EnterpriseId)
                .Set(each => each.Target, one.EnterpriseName ?? CorrectClue.Unknown, "被反映方")
                .Set(each => each.Division, one.Division);
        if (element)
            follower.Set(each => each.Element, one.Kind.Element()).AddHistory("问题类别", correction.Was(each => each.Kind).InChinese(), one.Kind.InChinese());
        if (found)
            follower.AddHistory("发现时间", Day(clue.FoundAt), Day(first)).Set(each => each.FoundAt, first);
        correction.NoteConsequence(name, moves ? $"对象改为{clue.Target}" : "环境要素和发现时间与举报件一致");
        return await clues.Correct(follower);
    }

    // Redirects the clue if it was transferred, by letter, to the same wrong department.
    private static async Task<Refusal?> Redirect(CorrectionContext<Complaint> correction, Clue clue)
    {
        if (!correction.Changed(nameof(Complaint.ForwardedTo)) || clue is not { State: ClueState.Transferred, TransferOutcome: null })
            return null;
        var to = correction.Entity.ForwardedTo!;
        return
            clue.TransferredTo == correction.Was(each => each.ForwardedTo)
            && correction.Decide($"线索 {clue.Number}", $"已经发函移送{clue.TransferredTo}", "线索一并改送，另出移送函")
            ? await correction.Work.RunAction<Clue, RedirectClue, RedirectClue.Request>(clue, new(clue.Version, to, "举报件的承办部门已经更正"))
            : null;
    }

    // The complaint leaves its clue. One that is still to be answered gets a clue of its own, about the right enterprise.
    private async Task<Refusal?> Part(CorrectionContext<Complaint> correction, Clue old)
    {
        correction.Entity.ClueId = null;
        correction.ReliedOn("举报件要离开原来的线索");
        if (correction.Entity.State == ComplaintState.Accepted)
            await Renew(correction, old);
        return null;
    }

    private async Task Renew(CorrectionContext<Complaint> correction, Clue? old)
    {
        var (one, work) = (correction.Entity, correction.Work);
        var firm = one.EnterpriseId is { } id ? await sources.Enterprise(id, work.Cancellation) : null;
        var clue = await entry.Make(
            new NewClue
            {
                SourceCode = old?.SourceCode ?? InformantMasks.FromPublic,
                SourceSubcode = old?.SourceSubcode,
                FoundAt = work.Now,
                EnterpriseId = one.EnterpriseId,
                Target = one.EnterpriseName ?? CorrectClue.Unknown,
                Division = one.Division,
                Place = Raised.Place(firm, null),
                Element = one.Kind.Element(),
                Content = old is null ? $"群众反映{one.Kind.InChinese()}问题" : AddToClue.Reported(old.Content),
            },
            work.Cancellation
        );
        clue.AssignBy = receive.Last("complaint_assign", work.Today);
        work.Create(clue, "register", $"登记线索，来自更正后的群众举报{one.Number}");
        one.ClueId = clue.Id;
        correction.NoteConsequence("新的线索", $"另登记一条线索，对象为{clue.Target}，等待派人核查");
    }

    private async Task<Refusal?> Reseal(CorrectionContext<Complaint> correction)
    {
        var (one, ct) = (correction.Entity, correction.Work.Cancellation);
        if (await db.Set<Reward>().AnyAsync(each => each.ComplaintId == one.Id && each.State != RewardState.Refused, ct))
            return Refusal.Of("correction-rewarded", "这件举报已经提出奖励，举报人的姓名和电话不能再改。");
        if (correction.Secrets.Values.Any(PersonalText.IsMasked))
            return Refusal.Of("correction-value", "请填写完整的姓名或电话，不要带星号。");
        var (name, phone) = (correction.Secrets.GetValueOrDefault("name"), correction.Secrets.GetValueOrDefault("phone"));
        var person = await db.Set<Informant>().FirstOrDefaultAsync(each => each.Id == one.Id, ct);
        var row = person is null
            ? db.Add(
                new Informant
                {
                    Id = one.Id,
                    SealedName = secrets.Seal(""),
                    SealedPhone = secrets.Seal(""),
                }
            )
            : db.Entry(person);
        if (name is not null)
            row.Property(each => each.SealedName).CurrentValue = secrets.Seal(name);
        if (phone is not null)
            row.Property(each => each.SealedPhone).CurrentValue = secrets.Seal(phone);
        var mask = await masks.Of((name ?? "", phone ?? ""), one.EnterpriseId, [], [one.Text, one.Place], ct);
        SealInformant.Texts(db, correction.Set(each => each.Named, true).Entity, mask);
        correction.Reason = mask.Hide(correction.Reason);
        correction.NoteUnchanged("办理记录和存证", "只记改过这一项，不记姓名和电话");
        return null;
    }

    private async Task<Refusal?> Withdraw(CorrectionContext<Complaint> correction)
    {
        var (one, ct) = (correction.Entity, correction.Work.Cancellation);
        if (await db.Set<Reward>().AnyAsync(each => each.ComplaintId == one.Id && each.State != RewardState.Refused, ct))
            return Refusal.Of("correction-rewarded", "这件举报已经提出奖励，不能撤回。");
        correction.NoteConsequence("举报人的查询页", "这一件的查询码不再查得到");
        if (one.OuterNumber is not null)
            correction.NoteConsequence($"来源编号 {one.OuterNumber}", "可以重新登记");
        if (await db.Clues.FirstOrDefaultAsync(each => each.Id == one.ClueId, ct) is not { } clue)
            return null;
        var (clues, others, name) = (correction.Get<CorrectClue>(), await Others(one, ct), $"线索 {clue.Number}");
        var visited = !CorrectClue.IsOpenToChange(clue) || (await clues.TasksOf(clue, ct)).Exists(CorrectTask.WasVisited);
        if (visited)
            correction.ReliedOn("线索已经核查或者处理过");
        if (visited || others.Count > 0)
            correction.NoteUnchanged(name, visited ? "已经核查或者处理过，保持原样" : $"还要为{Numbers(others)}核查，照常办理");
        else if (correction.Decide(name, "只为这一件举报登记，还没有人到场", "线索和任务一并撤回"))
            return await clues.Withdraw(correction.With(clue), withComplaints: true);
        one.ClueId = null;
        await after.Run(one, correction.Work);
        return null;
    }

    private Task<List<Complaint>> Others(Complaint one, CancellationToken ct) =>
        db.Set<Complaint>().Where(each => each.ClueId == one.ClueId && each.Id != one.Id).OrderBy(each => each.ReceivedAt).ToListAsync(ct);

    private static string Numbers(List<Complaint> some) => some[0].Number + (some.Count > 1 ? $"等{some.Count}件" : "");

    private static string Day(DateTimeOffset at) => BeijingTime.InChinese(BeijingTime.DayOf(at));
}
