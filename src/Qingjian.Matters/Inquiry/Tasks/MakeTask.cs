using Qingjian.Matters.Inquiry.Alerts;
using Qingjian.Matters.Inquiry.Clues;

namespace Qingjian.Matters.Inquiry.Tasks;

/// <summary>发起任务: what the program knows is copied into the task, so nothing is typed twice. The caller commits.</summary>
internal sealed class MakeTask(MattersDb db, IOfficers officers, InquiryLaw law, AlertsInForce alerts)
{
    /// <summary>Creates a task to investigate a clue.</summary>
    public Task<FieldTask> FromClue(Clue clue, CancellationToken ct) =>
        FromClue(clue, $"{clue.Target}：线索现场核查（{law.Sources(clue.FilingFrom).DescribeElement(clue.Element)}）", ct);

    /// <summary>Creates a task for a visit that two officers have already made without one. The task waits for their record.</summary>
    public async Task<FieldTask> ForPastVisit(Clue clue, string id, IReadOnlyList<CrewMember> crew, DateOnly day, CancellationToken ct)
    {
        var task = await FromClue(clue, $"{clue.Target}：现场发现，当场检查", ct, id);
        (task.State, task.TriagedBy, task.VisitOn) = (TaskState.Accepted, db.Caller.PersonId, day);
        (task.Crew, task.LeadPersonId, task.SecondPersonId) = ([.. crew], crew[0].PersonId, crew[1].PersonId);
        return task;
    }

    private async Task<FieldTask> FromClue(Clue clue, string title, CancellationToken ct, string? id = null)
    {
        var (number, unit) = await TakeNumberAndUnit(clue.Division, ct);
        return new FieldTask
        {
            Id = id ?? NewId.Make(),
            Number = number,
            ThreadId = clue.ThreadId,
            ClueId = clue.Id,
            Priority = clue.Priority,
            Title = title,
            Facts = clue.Content,
            Element = clue.Element,
            EnterpriseId = clue.EnterpriseId,
            OutletId = clue.OutletId,
            OutletName = clue.OutletName,
            Target = clue.Target,
            Division = clue.Division,
            Place = clue.Place,
            InitiatedBy = db.Caller.PersonId,
            InitiatedByName = db.Caller.Name,
            InitiatedUnit = unit,
            InitiatedAt = db.Now,
            Alert = await alerts.IsUnderAlert(clue.Division, clue.EnterpriseId, clue.Element, ct),
        };
    }

    /// <param name="DrawId">The draw (双随机) that chose a source.</param>
    /// <param name="Crew">Ids of the inspectors drawn.</param>
    /// <param name="By">Last Beijing day of the visit.</param>
    internal sealed record DrawDetails(string DrawId, IReadOnlyList<string> Crew, DateOnly By);

    /// <summary>Creates a task to inspect a source without a clue. The initiator has already assessed it, or a draw chose it, so it skips triage and waits for
    /// officers.</summary>
    public async Task<FieldTask> ForSource(SourceEnterprise source, string element, string matter, CancellationToken ct, DrawDetails? drawn = null)
    {
        var (place, purpose) = (RaisedClues.DescribePlace(source, outlet: null), new Purpose(drawn is null ? "日常检查" : "双随机抽查", matter));
        var task = await CreateTriaged(source.Id, source.Name, source.Division, place, element, purpose, drawn, ct);
        task.Matters = drawn is null ? [] : law.Matters(db.Today).Body.ListCodesFor(source);
        task.Alert = await alerts.IsUnderAlert(source.Division, source.Id, element, ct);
        return task;
    }

    /// <summary>Creates a task for a drawn target that has no file in the area: a service body, or a source that has moved away.</summary>
    public Task<FieldTask> ForUnfiledTarget(string name, string division, string matter, DrawDetails drawn, CancellationToken ct) =>
        CreateTriaged(enterpriseId: null, name, division, "经营场所", "other", new Purpose("双随机抽查", matter), drawn, ct);

    /// <summary>The purpose of a planned visit.</summary>
    /// <param name="Word">Chinese, behind the name of the source: 回头看.</param>
    /// <param name="Matter">What is to be looked at.</param>
    internal sealed record Purpose(string Word, string Matter)
    {
        public string? ProblemId { get; init; }
        public string? CampaignId { get; init; }
        public string? PointId { get; init; }
    }

    /// <summary>Creates a task to inspect a source for a purpose. The initiator has already assessed it, so it skips triage and waits for officers.</summary>
    public Task<FieldTask> ForPurpose(SourceEnterprise source, Purpose purpose, CancellationToken ct) =>
        ForPurpose(source.Id, source.Name, source.Division, RaisedClues.DescribePlace(source, outlet: null), purpose, ct);

    /// <summary>Creates a task to inspect a place for a purpose. The place need not have a file.</summary>
    public async Task<FieldTask> ForPurpose(string? enterpriseId, string name, string division, string place, Purpose purpose, CancellationToken ct)
    {
        var task = await CreateTriaged(enterpriseId, name, division, place, "other", purpose, drawn: null, ct);
        task.Alert = await alerts.IsUnderAlert(division, enterpriseId, "other", ct);
        return task;
    }

    /// <summary>Creates a task to inspect again the site of a case's clue. The case's officers have already assessed it, so it waits for a crew.</summary>
    public async Task<FieldTask> ForRecheck(Clue clue, string caseId, Purpose purpose, CancellationToken ct)
    {
        var task = await FromClue(clue, $"{clue.Target}：{purpose.Word}", ct);
        (task.State, task.CaseId, task.Facts, task.TriagedBy) = (TaskState.Triaged, caseId, purpose.Matter, db.Caller.PersonId);
        task.TakenOver = true;
        return task;
    }

    private async Task<FieldTask> CreateTriaged(
        string? enterpriseId,
        string name,
        string division,
        string place,
        string element,
        Purpose purpose,
        DrawDetails? drawn,
        CancellationToken ct
    )
    {
        var (number, unit) = await TakeNumberAndUnit(division, ct);
        var id = NewId.Make();
        return new FieldTask
        {
            Id = id,
            Number = number,
            ThreadId = id,
            State = TaskState.Triaged,
            DrawId = drawn?.DrawId,
            DrawnCrew = drawn?.Crew ?? [],
            DueAt = drawn is null ? null : BeijingTime.EndOf(drawn.By),
            ProblemId = purpose.ProblemId,
            CampaignId = purpose.CampaignId,
            PointId = purpose.PointId,
            Title = $"{name}：{purpose.Word}",
            Facts = purpose.Matter,
            Element = element,
            EnterpriseId = enterpriseId,
            Target = name,
            Division = division,
            Place = place,
            InitiatedBy = db.Caller.PersonId,
            InitiatedByName = db.Caller.Name,
            InitiatedUnit = unit,
            InitiatedAt = db.Now,
            TriagedBy = db.Caller.PersonId,
        };
    }

    private async Task<(string Number, string Unit)> TakeNumberAndUnit(string division, CancellationToken ct)
    {
        var bureau = await officers.FindCovering(division, OrganisationKind.Bureau, ct);
        var unit = db.Caller.OrganisationId is { } organisationId ? await officers.FindOrganisation(organisationId, ct) : null;
        var year = db.Today.Year;
        var series = bureau?.Division ?? division;
        var number = await db.NextWrittenNumber<FieldTask>($"{bureau?.DocumentPrefix ?? series}任务", "task", series, year, ct);
        return (number, unit?.Name ?? db.Caller.PostTitle);
    }
}
