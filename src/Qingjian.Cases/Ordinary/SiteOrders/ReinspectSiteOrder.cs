namespace Qingjian.Cases.Ordinary.SiteOrders;

/// <summary>登记复查 of an order that has no case (按日办法 art 10).</summary>
internal sealed class ReinspectSiteOrder(MattersDb db, FileStore files, Rulebook book) : ActOn<SiteOrder, ReinspectSiteOrder.Request>
{
    internal sealed record Request(
        long Version,
        [Asks("复查日期", Past = true)] DateOnly On,
        [Asks("复查结果")] ReinspectionFinding Finding,
        [Asks("复查情况", Most = 2000)] string Note,
        [Asks("复查笔录和照片", Optional = true)] IReadOnlyList<string>? FileIds = null
    ) : IAsk;

    public override async Task<Refusal?> Do(SiteOrder entity, Request ask, Work work)
    {
        if (ask.On < entity.ServedOn)
            return Refusal.OfField("reinspection-day", "on", $"复查日期不能早于送达的{BeijingTime.InChinese(entity.ServedOn)}。");
        if (await files.Lacking(ask.FileIds, work.Cancellation) is { } lost)
            return lost;
        entity.FileIds = [.. ask.FileIds ?? []];
        foreach (var sheet in await files.Find(entity.FileIds, work.Cancellation))
            work.Act.TakeIn(sheet.Id, sheet.Sha256, sheet.Size);
        if (ask.Finding == ReinspectionFinding.Continuing && ask.On <= entity.MendBy && !await AtOnce(entity, work.Cancellation))
        {
            entity.FindingNote = ask.Note.Trim();
            entity.SetDue(book);
            work.Say($"{BeijingTime.InChinese(ask.On)}复查：尚未改正，期限届满后须再次复查").Because(ask.Note);
            return null;
        }
        (entity.ReinspectedOn, entity.Finding, entity.FindingNote, entity.ReinspectedBy) = (ask.On, ask.Finding, ask.Note.Trim(), work.Caller.Name);
        entity.State = ask.Finding is ReinspectionFinding.Corrected or ReinspectionFinding.Stopped ? SiteOrderState.Closed : SiteOrderState.Defied;
        work.Say($"{BeijingTime.InChinese(ask.On)}复查：{ask.Finding.InChinese()}").Because(ask.Note);
        return null;
    }

    // Within its term an order is defied only where it had something done at once.
    private async Task<bool> AtOnce(SiteOrder order, CancellationToken ct) =>
        order.Demand.Contains("立即", StringComparison.Ordinal)
        || PaperContent
            .FromJson((await db.Set<Paper>().FindAsync([order.PaperId], ct))!.Content)
            .Blocks.OfType<Paragraph>()
            .Any(line => line.Text.Split("现责令") is [_, .., var ordered] && ordered.Contains("立即", StringComparison.Ordinal));
}

/// <summary>A re-inspection that was entered wrongly is taken back. The time line keeps it.</summary>
internal sealed class ReopenSiteOrder(Rulebook book) : ActOn<SiteOrder, Reasoned>
{
    public override Task<Refusal?> Do(SiteOrder entity, Reasoned ask, Work work)
    {
        (entity.ReinspectedOn, entity.Finding, entity.FindingNote, entity.ReinspectedBy, entity.FileIds) = (null, null, null, null, []);
        entity.SetDue(book);
        return Task.FromResult<Refusal?>(null);
    }
}
