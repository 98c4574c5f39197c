using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Tasks;

namespace Qingjian.Matters.Inquiry.Inspections;

/// <summary>到达现场: begins the record with everything the program already knows.</summary>
internal sealed class BeginInspection(
    MattersDb db,
    IOfficers officers,
    ISources sources,
    CombinedChecklist checklists,
    BlankRecord blank,
    VisitApproval approval,
    IPartyOfCase parties
) : EntityAction<FieldTask, BeginInspection.Request>
{
    /// <param name="Version">Version of the task the page was shown.</param>
    /// <param name="Longitude">Where the device says it is, degrees; null when it cannot say.</param>
    /// <param name="Latitude">Degrees.</param>
    /// <param name="Accuracy">Metres.</param>
    internal sealed record Request(long Version, double? Longitude, double? Latitude, double? Accuracy) : IRequest;

    internal sealed record Answer(string Id, string Number);

    public static void Map(RouteGroupBuilder tasks) => tasks.MapPost("/{id}/arrive", Handle).Requires(Permission.Inspect).WithSummary("到达现场，开始检查");

    private static async Task<Outcome<Created<Answer>>> Handle(string id, Request request, Workflow<FieldTask> workflow, CancellationToken ct)
    {
        if (!(await workflow.RunForUser<BeginInspection, Request>(id, request, ct)).Try(out var done, out var problem))
            return problem;
        var record = done.Work.Created.OfType<Inspection>().Single();
        return TypedResults.Created($"/api/inspections/{record.Id}", new Answer(record.Id, record.Number));
    }

    public override async Task<Refusal?> Guard(FieldTask entity, UnitOfWork work)
    {
        if (entity.NotOfCrew(work.Caller) is { } notOfCrew)
            return notOfCrew;
        if (await db.AwaitsCorrection(entity.Id, work.Cancellation))
            return Refusal.Of("correction-waiting", "该项任务有一份更正或撤回的申请在等待批准，办结以后才能开始检查。");
        if (entity.VisitOn > work.Today)
            return Refusal.Of("visit-early", $"批准的检查日期是{BeijingTime.InChinese(entity.VisitOn.Value)}。如需提前检查，请派发人改派到今天。");
        if (await VisitApproval.Rules.Check(await approval.DescribeUnsigned(entity, work.Cancellation)) is { } unsigned)
            return unsigned with { Message = $"{unsigned.Message}签批以后才能开始检查；如改在纸上签批，请派发人在“文书签名”中点击“取消网上签名”。" };
        if (!(await ValidateCrew(entity, work)).Try(out _, out var crewRefusal))
            return crewRefusal;
        return await OnePlaceAtATime.CheckNoOpenRecord(db, entity.LeadPersonId!, entity.SecondPersonId!, work.Cancellation);
    }

    public override async Task<Refusal?> Execute(FieldTask entity, Request request, UnitOfWork work)
    {
        if (!(await ValidateCrew(entity, work)).Try(out var crew, out var crewRefusal))
            return crewRefusal;
        var enterprise = entity.EnterpriseId is { } firm ? await sources.FindEnterprise(firm, work.Cancellation) : null;
        var checklist = await checklists.BuildForTask(entity, enterprise, work.Today, work.Cancellation);
        var hearsay = await db.Set<Clue>().Where(Clue.IsHearsay).AnyAsync(clue => clue.TaskId == entity.Id, work.Cancellation);
        var content = await parties.FillIn(PrefillContent(entity, enterprise, request, hearsay), entity, work.Cancellation);
        var record = await blank.Create(entity, crew, checklist, content, work);
        (entity.ArrivedAt, entity.InspectionId) = (work.Now, record.Id);
        work.AddHistory($"到达现场：{string.Join("、", crew.Select(member => member.Name))}").Create(record, "begin", $"开始笔录 {record.Number}");
        return null;
    }

    // The certificate must be valid on the day of the inspection, not only on the day of dispatch.
    private Task<Outcome<IReadOnlyList<CrewMember>>> ValidateCrew(FieldTask task, UnitOfWork work) =>
        DispatchTask.ValidateCrew(officers, db, task, task.LeadPersonId!, task.SecondPersonId!, work.Now, work.Cancellation);

    // Pure: prefills the record from the registry and the order, so that the officer is not asked for the same details again.
    internal static RecordContent PrefillContent(FieldTask task, SourceEnterprise? enterprise, Request request, bool hearsay = false) =>
        new()
        {
            Place = task.Place,
            Longitude = request.Longitude,
            Latitude = request.Latitude,
            Accuracy = request.Accuracy,
            // For hearsay about an unregistered place, the officers have yet to find out who the party is.
            PartyName =
                enterprise is { LegalName.Length: > 0 } ? enterprise.LegalName
                : hearsay && enterprise is null ? ""
                : task.Target,
            CreditCode = enterprise?.CreditCode ?? "",
            PartyAddress = enterprise?.Address ?? "",
            LegalRepresentative = enterprise?.LegalRepresentative ?? "",
            SiteContact = enterprise?.ContactName ?? "",
            SiteContactPhone = enterprise?.ContactPhone ?? "",
            Permits = enterprise?.PermitNo is { Length: > 0 } permit ? $"排污许可证编号：{permit}。" : "",
            // Without a clue nobody has said yet that anything is wrong.
            Violation = task.ClueId is null || task.CaseId is not null || hearsay ? "" : task.Facts,
        };
}
