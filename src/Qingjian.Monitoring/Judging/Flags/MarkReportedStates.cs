using Qingjian.Judgement.Exceedance;
using Qingjian.Judgement.Marks;
using Qingjian.Monitoring.Contract;
using Qingjian.Monitoring.Judging.Exceedance;
using Qingjian.Monitoring.Judging.Marks;
using Qingjian.Platform;
using Qingjian.Registry.Contract;

namespace Qingjian.Monitoring.Judging.Flags;

/// <summary>Makes marks of the operating states that a logger reports. They pass the same time limit, checks and allowances as those that people make.
/// A state for which the outlet's industry has no kind of mark has no effect.</summary>
internal sealed class MarkReportedStates(
    MonitoringDb db,
    ReportedStates reported,
    OutletMarks outlets,
    Workflow<Mark> workflow,
    IOptions<JudgementOptions> options
)
{
    public const string Maker = "数采仪自动标记";

    /// <summary>Makes the marks for some whole hours of one day. Repeating the call adds nothing.</summary>
    public async Task MarkStates(Station station, string outletId, DateTimeOffset start, DateTimeOffset end, CancellationToken ct)
    {
        var day = BeijingTime.DayOf(start);
        if (await outlets.Find(outletId, mn: null, day, ct) is not { } outlet || outlet.Catalogue.Marks.All(kind => kind.Level != MarkLevel.Source))
            return;
        var minutes = reported.ReadByMinute(station, outletId, start, end);
        // What people have marked, withdrawn or refused is not marked again.
        var existingMarks = await db
            .Marks.Where(mark => mark.OutletId == outletId && mark.Level == MarkLevel.Source && mark.FromAt < end && mark.ToAt >= start)
            .ToListAsync(ct);
        for (var at = 0; at < minutes.Length; at++)
        {
            var time = start.AddMinutes(at);
            if (time >= db.Now || existingMarks.Exists(mark => mark.FromAt <= time && time < mark.ToAt))
                minutes[at] = null;
        }
        var due = BeijingTime.InstantOf(outlet.Catalogue.DueFor(day));
        for (var (first, next) = (0, 1); first < minutes.Length; first = next++)
        {
            while (next < minutes.Length && RunKeyOf(minutes[next]) == RunKeyOf(minutes[first]))
                next++;
            if (
                minutes[first] is not { } state
                || state.Meaning.StateMarks!.Select(outlet.Catalogue.Find).FirstOrDefault(each => each is not null) is not { } kind
            )
                continue;
            var mark = Row(station, outlet, kind, state, (start.AddMinutes(first), start.AddMinutes(next)), due);
            var previousMark = existingMarks.Find(each => each.MadeBy == Maker && each.Kind == mark.Kind && each.ToAt == mark.FromAt);
            mark.Doubts = await outlets.FindDoubts(mark, outlet, ct);
            mark.Doubtful = mark.Doubts.Any(doubt => doubt.Doubtful);
            var disputed =
                mark.Doubtful
                || state.OneOfSeveral
                || previousMark is { State: MarkState.Refused or MarkState.Withdrawn } or { WantsReview: true, Late: false };
            mark.State =
                mark.Late || kind.ReviewNeeded || kind.ProofNeeded || disputed || await RenewsAllowance(mark, previousMark, kind, ct)
                    ? MarkState.Waiting
                    : MarkState.Standing;
            if (
                previousMark is { ReviewedAt: null }
                && (previousMark.State, previousMark.Late) == (mark.State, mark.Late)
                && (mark.ToAt - previousMark.FromAt).TotalDays <= outlet.Catalogue.LongestDays
            )
            {
                (previousMark.ToAt, previousMark.DueAt) = (mark.ToAt, due);
                await CommitMark(
                    previousMark,
                    mark.FromAt,
                    workflow.BeginChange(previousMark, "extend", $"数采仪继续上报，延长为{previousMark.Span}", ct),
                    outlet
                );
                continue;
            }
            existingMarks.Add(mark);
            await CommitMark(
                mark,
                mark.FromAt,
                workflow.BeginCreate(mark, "make", $"标记“{mark.Name}” {mark.Span}{MakeMark.DescribePending(mark)}", ct).WithReason(mark.Note),
                outlet
            );
        }

        (string?, bool, bool?) RunKeyOf(ReportedState? state) => (state?.Meaning.Standard, state?.Value.ReceivedAt > due, state?.OneOfSeveral);
    }

    /// <summary>Withdraws the marks that came of a logger's flag under another meaning than its present one, unless an officer has accepted them.</summary>
    public async Task WithdrawOutdated(string mn, FlagMeaning present, CancellationToken ct)
    {
        var (logger, flag, word) = ($"数采仪{mn}上报", $"（{present.Sent}），", $"工况{present.Word}");
        var marks = await db
            .Marks.Where(mark => mark.MadeBy == Maker && mark.ReviewedAt == null && (mark.State == MarkState.Standing || mark.State == MarkState.Waiting))
            .Where(mark => mark.Note.Contains(logger) && mark.Note.Contains(flag) && !mark.Note.Contains(word))
            .ToListAsync(ct);
        foreach (var mark in marks)
            await workflow.Run<WithdrawMark, StableReasonRequest>(mark, new(mark.Version, $"设备自定标记“{present.Sent}”的含义已经变更"), ct);
    }

    // The longest allowed event duration applies to each mark. A state that flickers, or whose hours arrive out of order, must not get that allowance several
    // times.
    private async Task<bool> RenewsAllowance(Mark mark, Mark? previousMark, MarkDefinition kind, CancellationToken ct)
    {
        if (kind is not { EndsAtEventHours: true, EventHours: { } longest })
            return false;
        var sameEventMarks = await outlets.ListOfSameEvent(mark, longest, ct);
        return sameEventMarks.Exists(each => each != previousMark || each.ReviewedAt is not null)
            && sameEventMarks.Append(mark).Sum(each => (each.ToAt - each.FromAt).TotalHours) > longest;
    }

    private Task CommitMark(Mark mark, DateTimeOffset newFrom, UnitOfWork work, MarkedOutlet outlet)
    {
        if (mark.State == MarkState.Standing)
            work.Publish(new MarkAccepted(mark.Id, mark.OutletId, newFrom, mark.ToAt));
        // The protocol has no flag for some conditions, such as 烘炉, so a note on their order alone warns nobody.
        if (mark.WantsReview && db.Now - mark.ToAt <= options.Value.OrderWithin)
            outlets.Events(work.Audit, mark, outlet);
        return workflow.Commit(mark, work.AddEvidenceDetail(mark.ToEvidence()));
    }

    // The enterprise made its statement when the packet arrived, however much later it is read.
    private Mark Row(
        Station station,
        MarkedOutlet outlet,
        MarkDefinition kind,
        ReportedState state,
        (DateTimeOffset From, DateTimeOffset To) span,
        DateTimeOffset due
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
            Kind = kind.Code,
            Name = kind.Name,
            Effect = kind.Effect,
            FromAt = span.From,
            ToAt = span.To,
            Note =
                $"数采仪{station.Mn}上报工况{state.Meaning.Word}，见原始报文{state.Value.RawPacketId}。"
                + (kind.ProofNeeded ? "该标记须附证明材料，请企业用“修改”补充。" : "")
                + (state.OneOfSeveral ? "该数采仪接有多台设施或多个排放口，请核实是否为本排放口的工况。" : ""),
            MadeBy = Maker,
            MadeAt = state.Value.ReceivedAt,
            DueAt = due,
            Late = state.Value.ReceivedAt > due,
            AcceptedAt = db.Now,
            LookedAt = db.Now,
        };
}
