using Qingjian.Cases.Measures.Curbs;
using Qingjian.Cases.Measures.Seizures;
using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Pages;
using Qingjian.Matters.Deadlines;

namespace Qingjian.Cases.Measures;

/// <summary>The measures of a case as its party sees them: only those that were carried out, and nothing of what the agency plans.</summary>
internal static class PartyMeasures
{
    /// <param name="Facts">The public details of the measure.</param>
    /// <param name="Path">Where the party's actions on the measure are sent.</param>
    /// <param name="State">Chinese word for its state.</param>
    /// <param name="Version">To be sent back with an action.</param>
    /// <param name="Demands">What is held, or how production is to change.</param>
    /// <param name="Clocks">The deadlines that concern the party.</param>
    /// <param name="Next">What the party may do.</param>
    internal sealed record Held(
        PublicRestraints.Row Facts,
        string Path,
        string State,
        long Version,
        string Demands,
        IReadOnlyList<PartyCases.ClockView> Clocks,
        IReadOnlyList<NextAction> Next
    );

    /// <summary>The response to an action of the party.</summary>
    internal sealed record Moved(string Id, long Version);

    private static readonly string[] PartyClockKeys = [Seizure.Term, Seizure.Check, Seizure.Claim, Curb.Term, Curb.PlanTerm, Curb.ReportTerm];

    public static async Task<Outcome<List<Held>>> Read(string id, MattersDb db, Workflow<Seizure> seizures, Workflow<Curb> curbs, CancellationToken ct)
    {
        if (!await db.Set<Case>().AnyAsync(caseFile => caseFile.Id == id && caseFile.ToldParty, ct))
            return Refusal.NotFound;
        var measures = new List<Held>();
        await Add(seizures, "seizures", measure =>
            $"{HeldThing.FormatLine(measure.Things)}{(measure.Releases.Count > 0 ? $"。{SeizurePapers.DescribeReleases(measure)}" : "")}"
        );
        await Add(curbs, "curbs", measure => measure.Manner);
        return measures;

        async Task Add<T>(Workflow<T> workflow, string path, Func<T, string> demands)
            where T : Restraint
        {
            foreach (var measure in await db.Set<T>().AsNoTracking().Where(each => each.CaseId == id && each.InEffectAt != null).ToListAsync(ct))
            {
                var clocks = await db.Set<DeadlineInstance>()
                    .AsNoTracking()
                    .Where(clock => clock.OwnerId == measure.Id && PartyClockKeys.Contains(clock.Key))
                    .OrderBy(clock => clock.Position)
                    .ThenBy(clock => clock.OpenedAt)
                    .ToListAsync(ct);
                measures.Add(
                    new(
                        PublicRestraints.View(measure),
                        $"/api/my/{path}/{measure.Id}",
                        measure.DescribeForInbox().State,
                        measure.Version,
                        demands(measure),
                        clocks.ConvertAll(View),
                        await workflow.NextActions(measure, ct)
                    )
                );
            }
        }
    }

    private static PartyCases.ClockView View(DeadlineInstance c) =>
        new(c.Id, c.Key, c.Name, c.StartOn, c.DueOn, c.NotBefore, c.Provisional, c.DoneOn, c.Working);

    public static Task<Moved> ToResponse(Measure measure, UnitOfWork _) => Task.FromResult(new Moved(measure.Id, measure.Version));

    /// <summary>The Beijing day on which the agency received a submission: today if it came from the party's account, otherwise the day that the officer
    /// enters.</summary>
    public static Outcome<DateOnly> ResolveReceiptDay(this CaseWork work, Measure measure, DateOnly? given)
    {
        var on = work.Caller.EnterpriseId is null ? given ?? work.Today : work.Today;
        if (on > work.Today || on < BeijingTime.DayOf(measure.InEffectAt!.Value))
            return Refusal.OfField("received-day", "receivedOn", "收到日期不得早于措施生效之日，不得晚于今天，请核对。");
        return on;
    }
}
