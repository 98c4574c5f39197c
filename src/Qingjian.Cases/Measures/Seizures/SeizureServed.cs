using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Beside;

namespace Qingjian.Cases.Measures.Seizures;

/// <summary>A paper of a seizure reached the party: told days of testing leave the term, a release takes its course.</summary>
internal sealed class SeizureServed(CaseServices services, MeasureLaw law) : ActOnTrack<Seizure, PaperServed>(services)
{
    protected override async Task<Refusal?> Execute(Seizure track, PaperServed request, CaseWork work)
    {
        track.Served(request.Paper);
        work.AddHistory($"《{request.Paper.Title}》已送达");
        // Each release has its own time to be served.
        (await work.Clocks.Running(track.Id, work.Cancellation))
            .FirstOrDefault(clock => clock.Key == Seizure.Service && clock.PaperId == request.Paper.Id)
            ?.End(request.On, "已送达", work.Now);
        track.Releases = track.Releases.ConvertAll(part => part.PaperId == request.Paper.Id ? part with { ServedOn = request.On } : part);
        if (request.Paper.Code == "DOC33" && track.State == SeizureState.Released)
            track.State = track.Kind == SeizureKind.Impounding ? SeizureState.ToReturn : SeizureState.Ended;
        if (track.Tests.Find(each => each.PaperId == request.Paper.Id) is not { } test)
            return null;
        // A term that is over does not come back.
        if (track.State != SeizureState.Seized || request.On > track.EndsOn)
        {
            work.AddHistory("检测期间告知书在期满或者解除后送达，不扣除期限（行政强制法第二十五条）");
            return null;
        }

        if (await work.Clocks.Pause(track.Id, Seizure.Term, test.From, test.To.AddDays(1), "test", "检测、鉴定", work.Cancellation) is { } why)
            return why;
        track.Tests = [.. track.Tests.Select(each => each == test ? test with { Excluded = true } : each)];
        await track.Follow(work, law);
        work.AddHistory($"检测期间已书面告知，期限至{BeijingTime.InChinese(track.EndsOn!.Value)}");
        return null;
    }
}
