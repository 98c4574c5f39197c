namespace Qingjian.Monitoring.Judging.Marks;

/// <summary>修改 by the enterprise: a further mark in place of this one. One that comes late waits for review, and meanwhile the earlier stands.</summary>
internal sealed class ChangeMark(OutletMarks outlets, PlaceMark place) : EntityAction<Mark, ChangeMark.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="Kind">Code of the catalogue.</param>
    /// <param name="From">Beginning.</param>
    /// <param name="To">End, exclusive.</param>
    /// <param name="Reason">Why, at most 1000 characters.</param>
    /// <param name="Factors">Factor codes of a device mark; absent means all.</param>
    /// <param name="FileIds">Attachments; those of the earlier mark are not taken over by themselves.</param>
    internal sealed record Request(
        long Version,
        string Kind,
        [SignerLabel("自")] DateTimeOffset From,
        [SignerLabel("至")] DateTimeOffset To,
        [SignerLabel("说明")] string Reason,
        IReadOnlyList<string>? Factors = null,
        [SignerLabel("附件")] IReadOnlyList<string>? FileIds = null
    ) : IRequest, IHasReason;

    /// <param name="Sentence">Chinese: what became of the mark.</param>
    /// <param name="Again">Always false; the form reads it as it does after a new mark.</param>
    internal sealed record Answer(IReadOnlyList<MarkView> Marks, string Sentence, bool Again);

    public override Task<Refusal?> Guard(Mark entity, UnitOfWork work) => MarkStateMachine.CheckNotOfOrder(entity);

    public override async Task<Refusal?> Execute(Mark entity, Request request, UnitOfWork work)
    {
        var wish = new MarkWish(request.Kind, request.From, request.To, request.Factors, request.Reason, request.FileIds);
        if (await outlets.Find(entity.OutletId, mn: null, DateOnly.FromDateTime(wish.Wanted.From), work.Cancellation) is not { } outlet)
            return Refusal.OfField("outlet-not-marked", "from", "排放口在该日未绑定监测设备，不能标记；请核对日期。");
        if (!(await place.CreateMarks(outlet, wish, clientKey: null, entity, work.Cancellation)).Try(out var rows, out var why))
            return why;

        var newMark = rows[0];
        var (before, after) = ($"“{entity.Name}” {entity.Span}", $"“{newMark.Name}” {newMark.Span}");
        work.AddEvidenceDetail(entity.ToEvidence())
            .Create(newMark, "make", $"由{before}修改为{after}{MakeMark.DescribePending(newMark)}", newMark.ToEvidence());
        if (newMark.State == MarkState.Standing)
            work.PublishAccepted(newMark);
        outlets.Events(work.Audit, newMark, outlet);
        // A mark without effect yet is replaced at once; a mark in effect is replaced only by one that takes effect.
        if (entity.State == MarkState.Standing && newMark.State != MarkState.Standing)
            work.AddHistory($"修改为{after}待审核，审核前原标记继续有效");
        else
        {
            work.AddHistory($"由{after}代替").EndMark(entity);
            entity.State = MarkState.Replaced;
        }
        return null;
    }

    /// <summary>Returns the new mark that stands or waits in place of the changed one.</summary>
    public static async Task<Answer> BuildAnswer(Mark entity, UnitOfWork work)
    {
        var newMark = work.Created.OfType<Mark>().Single();
        return new([MarkView.Of(newMark, await work.NextActions(newMark))], MakeMark.DescribeResult([newMark]), Again: false);
    }
}
