using System.Runtime.CompilerServices;

namespace Qingjian.Simulator.People;

/// <summary>A sample that officers took by hand, from the laboratory's door to the notice of its result. The guided tour shows it.</summary>
internal sealed class HandSample(Person officer, TimeProvider clock)
{
    private const string Station = "演示市环境监测站";

    private DateOnly Today => DateOnly.FromDateTime(clock.GetUtcNow().ToOffset(TimeSpan.FromHours(8)).DateTime);

    /// <summary>Brings the firm's sample to the laboratory, and answers its path.</summary>
    public async Task<string> HandIn(string firm, CancellationToken ct)
    {
        var sample = $"api/samples/{await officer.Find("api/samples", firm, ct)}";
        var receipt = new
        {
            laboratory = Station,
            by = "方静",
            at = clock.GetUtcNow(),
            seal = "whole",
        };
        await officer.Take(sample, "receive", receipt, ct);
        return sample;
    }

    /// <summary>Takes four working days.</summary>
    public async IAsyncEnumerable<Pause> Follow(string firm, [EnumeratorCancellation] CancellationToken ct)
    {
        yield return new(Minutes: 70);
        var sample = await HandIn(firm, ct);
        yield return new(Workdays: 3);
        var report = new
        {
            number = $"演监测（水）字〔{Today.Year}〕第0086号",
            day = Today,
            laboratory = Station,
            accreditation = "DEMO611000",
            accreditedUntil = Today.AddYears(3),
            rows = new[] { new { factor = "挥发酚", value = "1.42" }, new { factor = "悬浮物", value = "38" } },
            fileIds = new[] { await officer.Upload("paper.jpg", ct) },
        };
        await officer.Take(sample, "report", report, ct);
        yield return new(Minutes: 30);
        await officer.Take(sample, "issue-notice", new { }, ct);
        yield return new(Workdays: 1);
        var service = new
        {
            to = SiteVisit.Contact,
            day = Today,
            how = "direct",
            fileIds = new[] { await officer.Upload("paper.jpg", ct) },
        };
        await officer.Take(sample, "tell", service, ct);
    }
}
