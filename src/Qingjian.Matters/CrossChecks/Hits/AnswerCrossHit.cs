using Qingjian.Matters.CrossChecks.Comparing;
using Qingjian.Matters.CrossChecks.Settings;
using Qingjian.Matters.CrossChecks.Tables;
using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.CrossChecks.Hits;

/// <summary>转为线索. The rows are written into a sheet that goes with the clue, so they stay as they were whatever happens to their imports.</summary>
internal sealed class RaiseCrossHit(MattersDb db, CrossLaw law, HitRows rows, ISources sources, FileStore files, EnterClue entry)
    : EntityAction<CrossHit, RaiseCrossHit.Request>
{
    private const int MaxAddressLength = 60;

    internal sealed record Request(long Version, [FormField("补充情况", Optional = true, MaxLength = 500)] string? Remark = null) : IRequest;

    public override async Task<Refusal?> Execute(CrossHit entity, Request request, UnitOfWork work)
    {
        var (check, proof) = (
            (await law.LoadInForce(db, work.Cancellation)).Find(each => each.Check.Id == entity.CheckCode)?.Check,
            await rows.Load(entity, int.MaxValue, work.Cancellation)
        );
        if (proof.Gone > 0)
            return Refusal.Of("cross-changed", "该条结果依据的表格刚被撤销，请在重新比对后办理。");
        using var content = new MemoryStream(HitRows.ToWorkbook(entity, proof));
        if (
            !(await files.SaveEvidence(content, $"比对表-{entity.Title}.xlsx", entity.Division, sha256: null, work.Cancellation)).Try(
                out var sheet,
                out var why
            )
        )
            return why;
        var firm = entity.EnterpriseId is { } id ? await sources.FindEnterprise(id, work.Cancellation) : null;
        var degrees = proof.Place is { } at ? $"东经{at.Longitude}°，北纬{at.Latitude}°" : null;
        var address = proof.Address is { } written ? string.Concat(written.EnumerateRunes().Take(MaxAddressLength)) : null;
        var place =
            firm is not null ? RaisedClues.DescribePlace(firm, outlet: null)
            : address is not null && degrees is not null ? $"{address}（{degrees}）"
            : address ?? degrees ?? "地址待查";
        // The rows of a breach, or the figures of a period, give the days of the act. A lasting state, or an event at a place, is dated by the visit instead.
        var hasActDates =
            !proof.IsPatch
            && entity is { FirstDay: not null, LastDay: not null }
            && (check?.Reopens == true || (check?.Per is not null && entity.LastDay > entity.FirstDay));
        var age = entity.IsOld(db.Today) ? $"最后一行已过两年（{BeijingTime.InChinese(entity.LastDay!.Value)}），请先核对是否还能处罚。" : "";
        var clue = await entry.Make(
            new()
            {
                SourceCode = "other",
                SourceSubcode = Clue.CrossChecked,
                Origin = CrossHit.PagePrefix + entity.Id,
                FoundAt = work.Now,
                EnterpriseId = firm?.Id,
                // Uses the place as the target where the operator of a land patch or a household meter is not known yet.
                Target = firm?.Name ?? ((proof.IsPatch || CrossCells.IsMasked(entity.Party)) && (address ?? degrees) is not null ? place : entity.Party),
                Division = entity.Division,
                Place = place,
                FactFrom = hasActDates ? BeijingTime.StartOf(entity.FirstDay!.Value) : null,
                FactTo = hasActDates ? BeijingTime.StartOf((entity.LastDay < db.Today ? entity.LastDay.Value : db.Today).AddDays(1)) : null,
                Longitude = proof.Place?.Longitude,
                Latitude = proof.Place?.Latitude,
                Element = check?.Element ?? "other",
                Content = $"{entity.Title}：{entity.Sentence}。{age}{check?.NextStep}{UserInput.Text(request.Remark)}",
                FileIds = [sheet.Id],
            },
            work.Cancellation
        );
        (entity.ClueId, entity.DecidedAt, entity.Remark) = (clue.Id, work.Now, null);
        work.AddHistory($"转为线索{clue.Number}").Create(clue, "register", "登记线索，来源：数据碰撞");
        work.Audit.AddEvidence("evidence.add", sheet.Sha256, sheet.Size);
        return null;
    }
}

/// <summary>属正常. A later export does not list it again, unless each row is a breach by itself and a later one has come.</summary>
internal sealed class SettleCrossHit : EntityAction<CrossHit, ReasonRequest>
{
    public override Task<Refusal?> Execute(CrossHit entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.Remark, entity.DecidedAt) = (UserInput.Text(request.Reason), work.Now);
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>重新核实: it was settled by mistake, or its clue was withdrawn.</summary>
internal sealed class ReopenCrossHit(MattersDb db) : EntityAction<CrossHit, ReasonRequest>
{
    public override async Task<bool> IsOffered(CrossHit entity, UnitOfWork work) => await Guard(entity, work) is null;

    public override async Task<Refusal?> Guard(CrossHit entity, UnitOfWork work) =>
        entity.State == CrossHitState.Raised
        && await db.Clues.IgnoreQueryFilters().AnyAsync(clue => clue.Id == entity.ClueId && !db.Withdrawals.Any(mark => mark.Id == clue.Id), work.Cancellation)
            ? Refusal.Of("cross-clue", "已经转为线索。如转入有误，请先在线索上撤回。")
            : null;

    public override Task<Refusal?> Execute(CrossHit entity, ReasonRequest request, UnitOfWork work)
    {
        (entity.Remark, entity.DecidedAt, entity.ClueId) = (null, null, null);
        return Task.FromResult<Refusal?>(null);
    }
}

/// <summary>对应到企业: the name or account is that of a registered source. The checks are then run again.</summary>
internal sealed class IdentifyCrossParty(MattersDb db, ISources sources) : EntityAction<CrossHit, IdentifyCrossParty.Request>
{
    internal sealed record Request(
        long Version,
        [FormField("企业", Optional = true, Hint = "以后导入的表也按此对应。如此前对应有误，留空即可取消")] string? EnterpriseId = null
    ) : IRequest;

    public override Task<bool> IsOffered(CrossHit entity, UnitOfWork work) => Task.FromResult(entity.Proof.Names.Count > 0);

    public override async Task<Refusal?> Execute(CrossHit entity, Request request, UnitOfWork work)
    {
        var (names, id) = (entity.Proof.Names, UserInput.Optional(request.EnterpriseId));
        var (firm, aliases) = (
            id is null ? null : await sources.FindEnterprise(id, work.Cancellation),
            await db.Set<CrossAlias>().Where(each => names.Contains(each.Id)).ToListAsync(work.Cancellation)
        );
        if (firm is null && (id is not null || aliases.Count == 0))
            return Refusal.OfField("no-enterprise", "enterpriseId", "请从列表中选择企业。");
        if (firm is null)
            db.RemoveRange(aliases);
        else
            foreach (var name in names)
            {
                var alias = aliases.Find(each => each.Id == name) ?? db.Add(new CrossAlias { Id = name, SourceId = firm.Id }).Entity;
                (alias.SourceId, alias.SaidAt) = (firm.Id, work.Now);
            }
        work.AddHistory(firm is null ? "取消对应的企业" : $"对应到{firm.Name}");
        return null;
    }
}

/// <summary>Updates a hit when a run finds it with other figures, or finds it again.</summary>
internal sealed class RenewCrossHit : EntityAction<CrossHit, RenewCrossHit.As>
{
    internal sealed record As(FoundHit Found, CrossCheck Check);

    public override Task<Refusal?> Execute(CrossHit entity, As request, UnitOfWork work)
    {
        if (entity.DecidedAt is not null)
            (entity.FoundAt, entity.DecidedAt, entity.ClueId) = (work.Now, null, null);
        work.AddHistory($"重新比对：{entity.UpdateFrom(request.Found, request.Check).Figure}");
        return Task.FromResult<Refusal?>(null);
    }
}

internal sealed class LapseCrossHit : EntityAction<CrossHit, EmptyRequest>
{
    public override Task<Refusal?> Execute(CrossHit entity, EmptyRequest request, UnitOfWork work)
    {
        work.AddHistory("按现在的表格和规则不再成立，自动撤回");
        return Task.FromResult<Refusal?>(null);
    }
}
