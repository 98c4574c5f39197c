using Qingjian.Judgement;
using Qingjian.Judgement.Marks;

namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>A mark as a page or a plant's own system asks for it.</summary>
/// <param name="Kind">Code of the catalogue.</param>
/// <param name="From">Beginning; seconds are dropped.</param>
/// <param name="To">End, exclusive; seconds are dropped.</param>
/// <param name="Factors">Factor codes of a device mark; null or empty means all.</param>
/// <param name="Reason">Why, 4 to 1000 characters.</param>
/// <param name="FileIds">Attachments already uploaded.</param>
internal sealed record MarkWish(
    string Kind,
    DateTimeOffset From,
    DateTimeOffset To,
    IReadOnlyList<string>? Factors,
    string Reason,
    IReadOnlyList<string>? FileIds
)
{
    public WantedMark Wanted =>
        new(Kind ?? "", TruncateToMinute(From), TruncateToMinute(To), [.. (Factors ?? []).Distinct()], Reason ?? "", (FileIds ?? []).Distinct().Count());

    private static DateTime TruncateToMinute(DateTimeOffset at)
    {
        var clock = BeijingTime.ClockOf(at);
        return clock.AddTicks(-(clock.Ticks % TimeSpan.TicksPerMinute));
    }
}

/// <summary>Turns a request into marks: refuses what is impossible, splits the late part from the timely part, looks for doubts and decides what takes effect
/// at once.</summary>
internal sealed class PlaceMark(MonitoringDb db, Rulebook book, OutletMarks marks, FileStore files)
{
    /// <summary>Returns the new marks, added to the context but not committed. A change is never split: if one part is late, the whole change waits.</summary>
    /// <param name="outlet">The outlet to be marked.</param>
    /// <param name="wish">What is asked for.</param>
    /// <param name="clientKey">The plant system's own id.</param>
    /// <param name="replacedMark">The mark this one is to stand in place of.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<Outcome<IReadOnlyList<Mark>>> CreateMarks(MarkedOutlet outlet, MarkWish wish, string? clientKey, Mark? replacedMark, CancellationToken ct)
    {
        var (wanted, now) = (wish.Wanted, BeijingTime.ClockOf(db.Now));
        if (!StateMark.Check(wanted, outlet.Catalogue, outlet.Factors, now).Try(out var kind, out var why))
            return why;
        var attached = (wish.FileIds ?? []).Distinct().ToList();
        if ((await files.Find(attached, ct)).Count != attached.Count)
            return Refusal.OfField("file-missing", "fileIds", "部分附件未找到，请重新上传后再提交。");
        var (from, to) = (BeijingTime.InstantOf(wanted.From), BeijingTime.InstantOf(wanted.To));
        await db.ClaimUnique(["mark", outlet.Outlet.Id, kind.Code, $"{from:O}"], ct);
        var duplicates = await db
            .Marks.AsNoTracking()
            .Where(mark =>
                mark.OutletId == outlet.Outlet.Id
                && mark.Kind == kind.Code
                && mark.FromAt == from
                && mark.ToAt == to
                && (mark.State == MarkState.Standing || mark.State == MarkState.Waiting)
            )
            .ToListAsync(ct);
        if (duplicates.Exists(mark => mark.Id != replacedMark?.Id && mark.Factors.Order().SequenceEqual(wanted.Factors.Order())))
            return Refusal.OfField("mark-twice", "from", $"该时段已经标记为“{kind.Name}”，无需重复标记；如需修改起止时间，请在原标记上“修改”。");

        var parts = StateMark.SplitByDeadline(wanted.From, wanted.To, now, outlet.Catalogue);
        if (replacedMark is not null && parts.Count > 1)
            parts = [parts[^1] with { From = wanted.From, Late = true }];
        var rows = new List<Mark>();
        foreach (var part in parts)
        {
            var mark = Row(outlet, kind, wish, wanted, part, attached, clientKey, replacedMark);
            mark.Doubts = await marks.FindDoubts(mark, outlet, ct);
            mark.Doubtful = mark.Doubts.Any(doubt => doubt.Doubtful);
            mark.State = part.Late || kind.ReviewNeeded || mark.Doubtful ? MarkState.Waiting : MarkState.Standing;
            if (await FindAllowanceDoubt(mark, kind, outlet, ct) is { } allowanceDoubt)
            {
                mark.Doubts = [.. mark.Doubts.Where(doubt => doubt.Code != allowanceDoubt.Code), allowanceDoubt];
                (mark.Doubtful, mark.State) = (true, MarkState.Waiting);
            }
            rows.Add(mark);
        }
        db.Marks.AddRange(rows);
        return rows;
    }

    // Judging gives each mark the longest duration anew. Whether marks close together are one event or several is for an officer to say.
    private async Task<MarkDoubt?> FindAllowanceDoubt(Mark mark, MarkDefinition kind, MarkedOutlet outlet, CancellationToken ct)
    {
        if (
            kind is not { EndsAtEventHours: true, EventHours: { } longest }
            || book.MarkChecksOn(BeijingTime.DayOf(mark.FromAt))?.Find("event-long") is not { } check
        )
            return null;
        var pieces = MarksInForce.ResolveOverlaps((await marks.ListOfSameEvent(mark, longest, ct)).Append(mark).Select(each => each.Placed), outlet.Catalogue);
        if (MarksInForce.ApplyAllowances(pieces, outlet.Catalogue).Sum(piece => (piece.To - piece.From).TotalMinutes) <= longest * 60)
            return null;
        return new(
            check.Code,
            check.Key,
            Doubtful: true,
            mark.Placed.From,
            $"与前后的“{kind.Name}”标记合计超过单次允许的{longest}小时，属于同一次的应在原标记上修改"
        );
    }

    private Mark Row(
        MarkedOutlet outlet,
        MarkDefinition kind,
        MarkWish wish,
        WantedMark wanted,
        MarkPart part,
        List<string> fileIds,
        string? clientKey,
        Mark? replacedMark
    ) =>
        new()
        {
            Id = NewId.Make(),
            EnterpriseId = outlet.Outlet.EnterpriseId,
            EnterpriseName = outlet.Outlet.EnterpriseName,
            Division = outlet.Outlet.Division,
            OutletId = outlet.Outlet.Id,
            OutletName = outlet.OutletName,
            Industry = outlet.Catalogue.Industry,
            Level = kind.Level,
            Factors = wanted.Factors,
            Kind = kind.Code,
            Name = kind.Name,
            Effect = kind.Effect,
            FromAt = BeijingTime.InstantOf(part.From),
            ToAt = BeijingTime.InstantOf(part.To),
            Note = wish.Reason.Trim(),
            FileIds = fileIds,
            Replaces = replacedMark?.Id,
            ClientKey = clientKey,
            MadeBy = db.Caller.Name,
            MadeAt = db.Now,
            DueAt = BeijingTime.InstantOf(part.Due),
            Late = part.Late,
            AcceptedAt = db.Now,
            LookedAt = db.Now,
        };
}
