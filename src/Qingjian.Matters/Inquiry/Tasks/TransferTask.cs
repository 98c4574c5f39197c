namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>转办 to another unit, which sends officers of its own.</summary>
internal sealed class TransferTask(IOfficers officers, TaskClock clock) : ActOn<FieldTask, TransferTask.Request>
{
    /// <param name="Version">Version the page was shown.</param>
    /// <param name="OrganisationId">The unit that takes over.</param>
    /// <param name="Reason">Why.</param>
    internal sealed record Request(long Version, string OrganisationId, string Reason) : IAsk, IReasoned;

    public override async Task<Refusal?> Do(FieldTask thing, Request ask, Work work)
    {
        if (await officers.Organisation(ask.OrganisationId, work.Stop) is not { } unit)
            return Refusal.OfField("unit-unknown", "organisationId", "没有找到这个单位，请重新选择。");
        if (!thing.Division.StartsWith(DivisionScope.Prefix(unit.Division), StringComparison.Ordinal))
            return Refusal.OfField("unit-elsewhere", "organisationId", $"{unit.ShortName}的辖区不包含任务所在地，不能转办给它。");
        if (unit.Id == thing.OrganisationId)
            return Refusal.OfField("unit-same", "organisationId", $"任务已经在{unit.ShortName}，不用转办。");
        (thing.OrganisationId, thing.OrganisationName) = (unit.Id, unit.ShortName);
        (thing.Crew, thing.LeadPersonId, thing.SecondPersonId, thing.VisitOn) = ([], null, null, null);
        // The state stays, so nothing else gives the other unit its own time to dispatch.
        if (thing.State == TaskState.Triaged)
            clock.Start(thing, work.Now);
        work.Say($"任务转办至{unit.ShortName}");
        return null;
    }
}
