namespace Qingjian.Cases.Archiving;

/// <summary>Draws up a hand-over list of the newest packages of some volumes.</summary>
internal static class BeginArchiveTransfer
{
    private const int MaxVolumes = 1000;

    internal sealed record Request(IReadOnlyList<string> VolumeIds, [FormField<ArchiveTransfer>(Hint = "档案室或档案馆的全称")] string Archive);

    internal sealed record Begun(string Id);

    public static async Task<Outcome<Begun>> Handle([Validated] Request request, MattersDb db, Workflow<ArchiveTransfer> workflow, CancellationToken ct)
    {
        var ids = request.VolumeIds.Distinct().ToList();
        if (ids.Count is 0 or > MaxVolumes)
            return Refusal.Of("volumes-unfit", $"请选择要移交的案卷，一次不超过{MaxVolumes}卷。");
        var volumes = await db.Set<CaseVolume>().Where(each => ids.Contains(each.Id)).ToDictionaryAsync(each => each.Id, ct);
        if (volumes.Count < ids.Count)
            return Refusal.NotFound;
        if (volumes.Values.FirstOrDefault(each => each.State is not (VolumeState.Packed or VolumeState.Returned)) is { } unreadyVolume)
            return Refusal.Of("volume-unfit", $"{unreadyVolume.CaseNumber}的档案现在是“{unreadyVolume.State.InChinese()}”，不能移交，请取消选择。");
        if (await VolumeSource.QueryOutdatedIds(db).Where(id => ids.Contains(id)).Distinct().ToListAsync(ct) is { Count: > 0 } outdatedIds)
            return Refusal.Of(
                "package-outdated",
                $"{string.Join('、', outdatedIds.Select(id => volumes[id].Number))}：{VolumeSource.ChangedMessage}请重新制作后移交。"
            );
        var editions = await db.Set<VolumeEdition>().AsNoTracking().Where(each => ids.Contains(each.VolumeId)).ToListAsync(ct);
        editions.RemoveAll(each => each.Ordinal != volumes[each.VolumeId].Edition);
        var transfer = new ArchiveTransfer
        {
            Id = NewId.Make(),
            Division = db.Caller.DivisionCode,
            Number = await db.NextWrittenNumber<ArchiveTransfer>("档移", "archive-transfer", db.Caller.DivisionCode, db.Today.Year, ct),
            Archive = UserInput.Line(request.Archive),
            Volumes = ids.Count,
            ById = db.Caller.PersonId,
            ByName = db.Caller.Name,
            MadeAt = db.Now,
            PackedOn = BeijingTime.DayOf(editions.Select(each => each.MadeAt).DefaultIfEmpty(db.Now).Max()),
        };
        var work = workflow
            .BeginCreate(transfer, "begin", $"向{transfer.Archive}移交{ids.Count}卷", ct)
            .AddEvidenceDetail(new { packages = editions.ConvertAll(each => each.Sha256) });
        foreach (var edition in editions)
        {
            var volume = volumes[edition.VolumeId];
            volume.TransferId = transfer.Id;
            db.Add(
                new TransferredVolume
                {
                    TransferId = transfer.Id,
                    VolumeId = volume.Id,
                    EditionId = edition.Id,
                }
            );
            var to = new MoveVolume.To(VolumeState.Sent, $"第{edition.Ordinal}版列入移交清单 {transfer.Number}", Sha256: edition.Sha256);
            if (await work.RunAction<CaseVolume, MoveVolume, MoveVolume.To>(volume, to) is { } why)
                return why;
        }
        await workflow.Commit(transfer, work);
        return new Begun(transfer.Id);
    }
}
