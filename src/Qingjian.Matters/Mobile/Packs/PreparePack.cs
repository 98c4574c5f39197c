using Qingjian.Matters.Inquiry.Clues;
using Qingjian.Matters.Inquiry.Inspections;
using Qingjian.Matters.Inquiry.Tasks;
using Qingjian.Matters.Mobile.Phones;

namespace Qingjian.Matters.Mobile.Packs;

/// <summary>Builds everything that an officer's phone needs to carry out the officer's open tasks offline.</summary>
internal sealed class PreparePack(
    MattersDb db,
    ISources sources,
    IOfficers officers,
    IAssignmentBars bars,
    CombinedChecklist checklists,
    SiteBriefing briefing,
    SiteData data,
    IDoubtDetails details,
    InstallationKeys keys,
    FieldLaw law,
    Rulebook book,
    PublicSite site,
    FileStore files,
    VisitApproval approval,
    IPartyOfCase parties,
    ListSamplingChoices sampling
)
{
    private const int MaxTasks = 1000;

    // This is more than a week's work; later tasks get their data once they move up the list.
    private const int MaxTasksWithData = 30;

    /// <param name="PublicAddress">Where papers are checked; ends without a slash.</param>
    /// <param name="RecordTitle">Today's name of DOC04.</param>
    /// <param name="Cards">Everybody in the area whose certificate is valid today.</param>
    /// <param name="Forms">Checklists as JSON text, by its SHA-256.</param>
    /// <param name="More">The number of open tasks beyond the thousand in the pack.</param>
    internal sealed record Pack(
        DateTimeOffset MadeAt,
        string PersonId,
        string PublicAddress,
        string RecordTitle,
        FieldRules Rules,
        IReadOnlyList<Card> Cards,
        IReadOnlyDictionary<string, string> Forms,
        IReadOnlyList<Job> Tasks,
        int More,
        SamplingChoices Sampling
    );

    /// <param name="Until">Last Beijing day of the certificate.</param>
    /// <param name="Lapsed">The officer's post training is overdue; the card serves only to finish tasks that are already dispatched.</param>
    internal sealed record Card(string PersonId, string Name, string Certificate, string Unit, DateOnly Until, bool Lapsed);

    /// <param name="Order">A <see cref="FieldOrder"/> as JSON, and the installation's signature on it.</param>
    /// <param name="Form">Key of its checklist in the pack; null when it has none.</param>
    /// <param name="Known">The prefilled content, which the record need not ask for.</param>
    /// <param name="Record">Number of the record that is open already.</param>
    /// <param name="Door">Address that the enterprise scans.</param>
    /// <param name="Look">Null for tasks far down the list.</param>
    /// <param name="Cause">Null for a task without a clue.</param>
    /// <param name="Outer">The channel and last day of the hotline order that waits for the task, in words.</param>
    /// <param name="Recused">Name of an officer who has declared an interest since he was sent; null for none.</param>
    internal sealed record Job(
        string Id,
        string Number,
        TaskState State,
        long Version,
        string Title,
        string Facts,
        string? Instruction,
        string Target,
        string? EnterpriseId,
        double? Longitude,
        double? Latitude,
        DateOnly VisitOn,
        DateTimeOffset? DueAt,
        TaskPriority Priority,
        string Agency,
        IReadOnlyList<CrewMember> Crew,
        string Order,
        string OrderSeal,
        string? Form,
        RecordContent Known,
        string? Record,
        string? Door,
        SiteBriefing.Sights? Look,
        IReadOnlyList<SiteData.Outfall> Outlets,
        Cause? Cause,
        string? Outer,
        string? Recused
    )
    {
        /// <summary>Whose signature the task's approval form lacks, as a sentence. Not filled in for tasks far down the list.</summary>
        public string? Unsigned { get; init; }
    }

    /// <summary>Why officers are sent, whatever the plant's own data say.</summary>
    /// <param name="Pictures">Ids of the pictures that came with an off-site finding.</param>
    internal sealed record Cause(string Words, IReadOnlyList<string> Pictures, DoubtDetails? Details = null);

    internal sealed record Clock(DateTimeOffset Now);

    public static void Map(RouteGroupBuilder field)
    {
        field
            .MapGet("/pack", async (PreparePack pack, CancellationToken ct) => TypedResults.Ok(await pack.BuildPack(ct)))
            .Requires(Permission.Inspect)
            .WithSummary("手机离线办理任务所需的全部资料");
        // Open: a phone whose sign-in has expired still has to know whether it is online, and how wrong its clock is.
        field.MapGet("/now", ShowTime).Open().WithSummary("服务器时间，供手机对时");
    }

    // A phone dates its evidence by this answer.
    private static Ok<Clock> ShowTime(ClockHold hold, TimeProvider clock)
    {
        hold.ThrowIfHeld();
        return TypedResults.Ok(new Clock(clock.GetUtcNow()));
    }

    private async Task<Pack> BuildPack(CancellationToken ct)
    {
        var (me, today) = (db.Caller.PersonId, db.Today);
        TaskState[] openStates = [TaskState.Dispatched, TaskState.Accepted, TaskState.OnSite, TaskState.Rework];
        var myTasks = db.Tasks.AsNoTracking().Where(task => (task.LeadPersonId == me || task.SecondPersonId == me) && openStates.Contains(task.State));
        var tasks = await myTasks.OrderBy(task => task.VisitOn).ThenBy(task => task.StepDue).ThenBy(task => task.Id).Take(MaxTasks).ToListAsync(ct);
        var ids = tasks.ConvertAll(task => task.Id);
        var firms = await sources.LoadEnterprises([.. tasks.Select(task => task.EnterpriseId).OfType<string>().Distinct()], ct);
        // A cross-checked patch has a position but no enterprise file. A complaint's position is not used, because it may be the informant's home.
        var patches = (
            await db
                .Clues.Where(clue => clue.SourceSubcode == Clue.CrossChecked && ids.Contains(clue.TaskId!))
                .Select(clue => new
                {
                    clue.TaskId,
                    clue.Longitude,
                    clue.Latitude,
                })
                .ToListAsync(ct)
        ).ToLookup(clue => clue.TaskId);
        var hearsayTaskIds = await db.Clues.Where(Clue.IsHearsay).Where(clue => ids.Contains(clue.TaskId!)).Select(clue => clue.TaskId).ToListAsync(ct);
        var responses = (await db.Clues.AsNoTracking().Where(clue => clue.Origin != null && ids.Contains(clue.TaskId!)).ToListAsync(ct)).ToLookup(clue =>
            clue.TaskId
        );
        var recusals = await db.ListStandingRecusals(enterpriseId: null, ct);
        var drafts = await db
            .Inspections.Where(record => ids.Contains(record.TaskId) && record.State == InspectionState.Draft)
            .ToDictionaryAsync(record => record.Id, record => record.Number, ct);
        var (installation, forms, agencies, jobs) = (await keys.Get(ct), new Dictionary<string, string>(), new Dictionary<string, string>(), new List<Job>());
        foreach (var task in tasks)
        {
            var firm = firms.GetValueOrDefault(task.EnterpriseId ?? "");
            var checklist = await checklists.BuildForTask(task, firm, task.VisitOn > today ? task.VisitOn.Value : today, ct);
            var text = checklist is var (form, _) ? JsonSerializer.Serialize(form, StoredJson.Options) : null;
            var digest = text is null ? null : RecordText.Digest(text);
            if (digest is not null)
                forms[digest] = text!;
            if (!agencies.TryGetValue(task.Division, out var agency))
                agencies[task.Division] = agency = (await officers.FindCovering(task.Division, OrganisationKind.Bureau, ct))?.Name ?? "生态环境局";
            var order = JsonSerializer.Serialize(new FieldOrder(task.Id, task.Crew, task.VisitOn!.Value, checklist?.Sha256, digest), StoredJson.Options);
            var content = BeginInspection.PrefillContent(task, firm, new(0, Longitude: null, Latitude: null, Accuracy: null), hearsayTaskIds.Contains(task.Id));
            var includesData = jobs.Count < MaxTasksWithData;
            jobs.Add(
                new(
                    task.Id,
                    task.Number,
                    task.State,
                    task.Version,
                    task.Title,
                    task.Facts,
                    task.Instruction,
                    task.Target,
                    task.EnterpriseId,
                    firm?.Longitude ?? patches[task.Id].FirstOrDefault()?.Longitude,
                    firm?.Latitude ?? patches[task.Id].FirstOrDefault()?.Latitude,
                    task.VisitOn.Value,
                    task.StepDue ?? task.DueAt,
                    task.Priority.RaiseIfAlert(task.Alert),
                    agency,
                    task.Crew,
                    order,
                    installation.Sign(order),
                    digest,
                    await parties.FillIn(content, task, ct),
                    drafts.GetValueOrDefault(task.InspectionId ?? ""),
                    task.VisitCode is { } code ? site.AddressOnScreen($"/public/visit/{code}") : null,
                    includesData && firm is not null ? await briefing.BuildFor(firm, ct) : null,
                    includesData && firm is not null ? await data.ListOutfalls(firm.Id, db.Now, ct) : [],
                    task.ClueId is null ? null : await BuildCause(responses[task.Id].FirstOrDefault(), ct),
                    OuterLimit.DescribeDeadline(task.OuterChannel, task.OuterDueAt),
                    recusals.FindRecusedOfficer(task)?.Name
                )
                {
                    Unsigned = includesData ? await approval.DescribeAwaited(task, ct) : null,
                }
            );
        }
        return new(
            db.Now,
            me,
            site.Address("") ?? "",
            book.PaperOn(PaperCode.InspectionRecord, today).Name,
            law.GetRulesAt(db.Now),
            await ListCards(tasks, ct),
            forms,
            jobs,
            tasks.Count < MaxTasks ? 0 : await myTasks.CountAsync(ct) - MaxTasks,
            await sampling.ListChoices(tasks.Take(MaxTasksWithData).Select(task => task.EnterpriseId), ct)
        );
    }

    // The party may see the phone, so an informant's words are never used as the headline.
    private async Task<Cause> BuildCause(Clue? response, CancellationToken ct) =>
        response is null
            ? new("有线索待核查", [])
            : new(
                response.Content.Split('。')[0],
                [.. (await files.Find(response.FileIds, ct)).Where(file => file.Type is "image/png" or "image/jpeg" or "image/webp").Select(file => file.Id)],
                await details.LoadDetails(response.Origin!, ct)
            );

    // An officer who is away today is not in the qualified list but may be on a crew tomorrow, so crew members are added.
    private async Task<List<Card>> ListCards(List<FieldTask> tasks, CancellationToken ct)
    {
        var officersById = (await officers.ListQualified(db.Caller.DivisionCode, db.Now, ct)).ToDictionary(officer => officer.PersonId);
        foreach (var (person, division) in tasks.SelectMany(task => task.Crew.Select(member => (member.PersonId, task.Division))).Distinct())
            if (!officersById.ContainsKey(person) && (await officers.MayEnforceAt(person, db.Now, division, ct)).Try(out var officer, out _))
                officersById[person] = officer;
        var untrained = await bars.ListUntrained(db.Today, officersById.Keys, ct);
        return
        [
            .. officersById.Values.Select(each => new Card(
                each.PersonId,
                each.Name,
                each.CertificateNumber,
                each.OrganisationName,
                each.CertificateTo,
                untrained.Contains(each.PersonId)
            )),
        ];
    }
}
