using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Approving;
using Qingjian.Cases.Ordinary.Beside;

namespace Qingjian.Cases.Measures.Curbs;

/// <summary>延长限制生产 (DOC34E, 限停办法 art 15): by the head, in time, once.</summary>
[Issues("DOC34E")]
internal sealed class ExtendCurb(CaseServices services, CurbTrust trust) : ActOnTrack<Curb, Ticked>(services)
{
    protected override CaseRoleKind? Role => CaseRoleKind.Decider;

    protected override Task<bool> IsOffered(Curb track, CaseWork work) => Task.FromResult(track.Kind == CurbKind.Limit);

    protected override async Task<Refusal?> Guard(Curb track, CaseWork work) =>
        track.Kind == CurbKind.Stop ? Refusal.Of("no-term", "停产整治至解除之日止，没有可延长的期限（限制生产停产整治办法第十五条）。")
        : track.ExtendedOn is not null ? Refusal.Of("extended-once", "限制生产期限已经延长过一次，不得再次延长（限制生产停产整治办法第十五条）。")
        : track.EndsOn < work.Today ? Refusal.Of("extension-late", "限制生产期限已经届满，不能延长（限制生产停产整治办法第十五条）。")
        : await trust.Confirmed.Why(work);

    protected override async Task<Refusal?> Execute(Curb track, Ticked request, CaseWork work)
    {
        if (await work.Clocks.Extend(track.Id, Curb.Term, work.Caller.Name, request.Reason.Trim(), work.Today, work.Cancellation) is { } why)
            return why;
        (track.ExtendedOn, track.EndsOn) = (work.Today, (await work.Clocks.Running(track.Id, Curb.Term, work.Cancellation))!.DueOn);
        await track.Issued(work.Issue("DOC34E", head => CurbPapers.Extension(work, track, request.Reason, head)));
        work.AddHistory($"延长期限至{BeijingTime.InChinese(track.EndsOn!.Value)}");
        return null;
    }
}
