using Qingjian.Judgement.Patterns.Daily;
using Qingjian.Monitoring.Checking.Checks;
using Qingjian.Platform.Documents.OfficialSeals.Seals;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Checking.Morning;

/// <summary>The decisions on one or many matters of the morning list: 问企业, 转线索, 属正常, and withdrawing 属正常.</summary>
internal sealed class DecideMorning(
    MonitoringDb db,
    GatherMorning gather,
    DraftQuestion draft,
    ISources sources,
    IOfficials officials,
    RaiseSuspicions raise,
    Workflow<DataQuestion> workflow,
    LiveSignals live
)
{
    private readonly HashSet<string> withoutAccount = [];

    /// <param name="Text">Null sends each enterprise the question that was drafted for it.</param>
    internal sealed record Ask(IReadOnlyList<string> Keys, [FormField("问题", MaxLength = 1000, Optional = true)] string? Text);

    internal sealed record Clue(IReadOnlyList<string> Keys, [FormField("核查建议", MaxLength = 500, Optional = true)] string? Advice);

    internal sealed record Normal(
        IReadOnlyList<string> Keys,
        [FormField("理由", MaxLength = 500)] string Reason,
        [FormField("截止日期", DaysAhead = NormalSpell.MaxDays, Hint = "如仅认可已发生的情况，请选择今天")] DateOnly LastDay
    );

    internal sealed record Reopen(IReadOnlyList<string> Keys, [FormField("理由", MaxLength = 500)] string Reason);

    public static void Map(RouteGroupBuilder morning)
    {
        morning.MapGet("/", ShowMorning.Handle).Requires(Permission.ReadClues).WithSummary("今日核实：按排放口和原因归并的异常");
        morning
            .MapPost("/ask", (Ask request, DecideMorning it, CancellationToken ct) => it.DecideAll(request, request.Keys, it.ApplyDecision, ct))
            .Requires(Permission.ReviewData)
            .WithSummary("就数据异常问企业");
        morning
            .MapPost("/clue", (Clue request, DecideMorning it, CancellationToken ct) => it.DecideAll(request, request.Keys, it.ApplyDecision, ct))
            .Requires(Permission.ReviewData)
            .WithSummary("把数据异常转为线索");
        morning
            .MapPost("/normal", (Normal request, DecideMorning it, CancellationToken ct) => it.DecideAll(request, request.Keys, it.ApplyDecision, ct))
            .Requires(Permission.ReviewData)
            .WithSummary("把数据异常定为正常");
        morning
            .MapPost("/reopen", (Reopen request, DecideMorning it, CancellationToken ct) => it.DecideAll(request, request.Keys, it.ApplyDecision, ct))
            .Requires(Permission.ReviewData)
            .WithSummary("撤回“属正常”的结论");
    }

    private async Task<Outcome<DecideEach.Answer>> DecideAll<T>(
        T request,
        IReadOnlyList<string> keys,
        Func<T, GatheredMatter, SourceOutlet, CancellationToken, Task<Refusal?>> applyDecision,
        CancellationToken ct
    )
        where T : class
    {
        if (FormFields.Validate(request, db.Today) is { } refusal)
            return refusal;
        var (todayList, isListStored) = await MorningDay.LoadToday(db, await gather.ListMatters(outletId: null, ct), ct);
        var result = await DecideEach.DecideAll(keys, Decide);
        if (withoutAccount.Count > 0 && result is DecideEach.Answer answer)
            return answer with { Note = $"{string.Join('、', withoutAccount)}的负责人没有账号，请电话通知，并为其开通账号。" };
        return result;

        async Task<Refusal?> Decide(string key)
        {
            // The matter is read again, because a colleague may have decided it while the earlier ones were being stored.
            if (
                await sources.FindOutlet(GatheredMatter.OutletOf(key), ct) is not { } outlet
                || (await gather.ListMatters(outlet.Id, ct)).Find(m => m.Key == key) is not { } matter
            )
                return DecideEach.Missing;
            if (matter.Stage == MorningStage.Clue)
                return Refusal.Of("morning-clue", "该事项已经转为线索，请在“执法检查 › 线索核查”中办理；如转入有误，请打开线索，点击“更正或撤回”。");
            if (!isListStored)
                db.Add(todayList);
            var why = await applyDecision(request, matter, outlet, ct);
            isListStored |= why is null;
            await db.DiscardChanges();
            return why;
        }
    }

    private async Task<Refusal?> ApplyDecision(Ask request, GatheredMatter matter, SourceOutlet outlet, CancellationToken ct)
    {
        if (matter.Stage == MorningStage.Normal)
            return Refusal.Of("morning-normal", "该事项已经定为正常。如需向企业核实，请先撤回结论。");
        if (DraftQuestion.DraftText(matter) is not { } drafted)
            return Refusal.Of("morning-tampering", "疑似弄虚作假的事项不向企业核实，以免影响调查。请转线索或定为正常。");
        // Taking a number acts as a lock against anyone who asks at the same moment.
        await db.NextNumber("data-question", outlet.Division, db.Today.Year, ct);
        var (cause, now) = (matter.Scored.Cause.Code, db.Now);
        if (
            matter.Question is { AnsweredAt: null }
            || await db.Set<DataQuestion>().AnyAsync(q => q.OutletId == outlet.Id && q.Code == cause && q.State == DataQuestionState.Asked && q.DueAt > now, ct)
        )
            return Refusal.Of("morning-asked", "已向企业核实，企业尚未答复。请等候答复，或转线索。");
        var question = new DataQuestion
        {
            Id = NewId.Make(),
            Division = outlet.Division,
            EnterpriseId = outlet.EnterpriseId,
            EnterpriseName = outlet.EnterpriseName,
            OutletId = outlet.Id,
            OutletName = matter.Leading.OutletName,
            Code = cause,
            Subject = DraftQuestion.SubjectOf(matter),
            Text = string.IsNullOrWhiteSpace(request.Text) ? drafted : request.Text.Trim(),
            AskedBy = db.Caller.Name,
            AskedAt = now,
            DueAt = now.AddHours(draft.AnswerHours),
        };
        await workflow.Commit(question, workflow.BeginCreate(question, "ask", $"向企业核实：{question.Subject}", ct).WithReason(question.Text));
        if (!await officials.HasAccount(outlet.EnterpriseId, ct))
            withoutAccount.Add(outlet.EnterpriseName);
        return null;
    }

    private async Task<Refusal?> ApplyDecision(Clue request, GatheredMatter matter, SourceOutlet outlet, CancellationToken ct)
    {
        await raise.RaiseClue(outlet, matter, db.Caller.Name, request.Advice, ct);
        return null;
    }

    private async Task<Refusal?> ApplyDecision(Normal request, GatheredMatter matter, SourceOutlet outlet, CancellationToken ct)
    {
        if (request.LastDay < db.Today)
            return Refusal.OfField("morning-day", "lastDay", "日期不能早于今天，请改正。");
        // What an earlier decision accepted stays accepted when its day or reason is changed.
        var (endedSpells, currentHits) = (await EndSpells(matter, db.Today, ct), UsualHits.Of(matter.Scored));
        var spell = new NormalSpell
        {
            Id = NewId.Make(),
            Division = outlet.Division,
            EnterpriseId = outlet.EnterpriseId,
            OutletId = outlet.Id,
            Code = matter.Scored.Cause.Code,
            Reason = request.Reason.Trim(),
            LastDay = request.LastDay,
            Score = matter.Scored.Score,
            FindingId = matter.Leading.Id,
            Usual = currentHits with { Hits = [.. currentHits.Hits.Union(endedSpells.SelectMany(each => each.Usual.Hits))] },
            DecidedBy = db.Caller.Name,
            DecidedAt = db.Now,
        };
        db.Add(spell);
        await CommitDecision("finding.normal", matter, $"定为正常，至{spell.LastDay:yyyy年M月d日}", spell.Reason, ct);
        return null;
    }

    private async Task<Refusal?> ApplyDecision(Reopen request, GatheredMatter matter, SourceOutlet _, CancellationToken ct)
    {
        if (await EndSpells(matter, matter.Normal?.LastDay ?? db.Today, ct) is [])
            return Refusal.Of("morning-open", "该事项未定为正常，无需撤回。");
        await CommitDecision("finding.reopen", matter, "撤回属正常的结论", request.Reason.Trim(), ct);
        return null;
    }

    private async Task<List<NormalSpell>> EndSpells(GatheredMatter matter, DateOnly minLastDay, CancellationToken ct)
    {
        var (outlet, cause) = (matter.Leading.OutletId, matter.Scored.Cause.Code);
        var running = await db.Set<NormalSpell>()
            .Where(s => s.OutletId == outlet && s.Code == cause && s.EndedAt == null && s.LastDay >= minLastDay)
            .ToListAsync(ct);
        running.ForEach(spell => spell.EndedAt = db.Now);
        return running;
    }

    private async Task CommitDecision(string kind, GatheredMatter matter, string what, string reason, CancellationToken ct)
    {
        var leading = matter.Leading;
        var audit = new AuditRecord(kind, "finding", leading.Id, $"{leading.EnterpriseName} {leading.OutletName} {matter.Subject}：{what}") { Reason = reason };
        await db.Commit(
            audit.AddEvidence(
                "case.step",
                new
                {
                    leading.OutletId,
                    matter.Scored.Cause.Code,
                    what,
                    reason,
                    person = db.Caller.PersonId,
                    at = db.Now,
                }
            ),
            ct
        );
        live.Raise("findings");
    }
}
