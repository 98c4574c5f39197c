using Qingjian.Cases.Ordinary;
using Qingjian.Cases.Ordinary.Officers;
using Qingjian.Cases.Quality.Statistics;
using Qingjian.Evidence.Draws;
using Qingjian.Matters.Inquiry.Inspections;

namespace Qingjian.Cases.Oversight;

/// <summary>The work of an agency: the cases and inspections in its area that one of its people handled. Sealed matters are left out for every caller, because
/// the agency and anyone who repeats the draw can read the list.</summary>
internal sealed class AgencyWork(MattersDb db, IOfficers officers)
{
    private readonly Dictionary<string, string?> employers = [];

    /// <summary>Cases decided and inspections begun in its period, as objects of a draw whose classes are their kinds.</summary>
    public async Task<List<DrawObject>> ListDrawObjects(OversightRound round, CancellationToken ct)
    {
        var (word, since, until) = (round.Keyword, BeijingTime.StartOf(round.PeriodFrom), BeijingTime.EndOf(round.PeriodTo));
        var decided = db.Set<CaseTally>().Where(tally => tally.DecidedOn >= round.PeriodFrom && tally.DecidedOn <= round.PeriodTo);
        var cases = QueryCases(round)
            .Where(caseFile => decided.Any(tally => tally.Id == caseFile.Id && (caseFile.ImportedOn == null || tally.DecidedOn > caseFile.ImportedOn)));
        var records = QueryRecords(round).Where(record => record.StartedAt >= since && record.StartedAt <= until);
        if (word is not null)
        {
            cases = cases.Where(caseFile => caseFile.Title.Contains(word) || caseFile.CauseName.Contains(word));
            var tasks = db.Tasks.WhereContains(new ListQuery(word), task => task.Title, task => task.Facts);
            records = records.Where(record => tasks.Any(task => task.Id == record.TaskId));
        }
        List<DrawObject> listed = [];
        foreach (
            var file in await cases
                .Select(each => new
                {
                    each.Id,
                    each.Division,
                    each.Number,
                    each.Roles,
                })
                .ToListAsync(ct)
        )
            if (await AnyWorksForAgency(round, Handlers(file.Roles), ct))
                listed.Add(new(ClassOf(OversightSampleKind.Case), file.Id, file.Division, file.Number));
        foreach (
            var record in await records
                .Select(each => new
                {
                    each.Id,
                    each.Division,
                    each.Number,
                    each.LeadPersonId,
                    each.SecondPersonId,
                })
                .ToListAsync(ct)
        )
            if (await AnyWorksForAgency(round, [record.LeadPersonId, record.SecondPersonId], ct))
                listed.Add(new(ClassOf(OversightSampleKind.Inspection), record.Id, record.Division, record.Number));
        return listed;
    }

    /// <summary>A case in any state or a sealed record, by its number as people type it; null where the agency has none.</summary>
    public async Task<(OversightSampleKind Kind, string Id)?> FindByNumber(OversightRound round, string typed, CancellationToken ct)
    {
        var pattern = Platform.Core.Http.Listing.EscapePattern(UserInput.ToHalfWidth(typed).Replace(" ", "", StringComparison.Ordinal));
        foreach (var caseFile in await QueryCases(round).Where(each => EF.Functions.Like(each.Number, pattern, "\\")).ToListAsync(ct))
            if (await AnyWorksForAgency(round, Handlers(caseFile.Roles), ct))
                return (OversightSampleKind.Case, caseFile.Id);
        foreach (var record in await QueryRecords(round).Where(each => EF.Functions.Like(each.Number, pattern, "\\")).ToListAsync(ct))
            if (await AnyWorksForAgency(round, [record.LeadPersonId, record.SecondPersonId], ct))
                return (OversightSampleKind.Inspection, record.Id);
        return null;
    }

    /// <summary>Adds a case or record to the team's samples. Query filters are ignored, because the list was sealed beforehand.</summary>
    public async Task<OversightSample> AddSample(OversightRound round, OversightSampleKind kind, string id, int place, bool drawn, CancellationToken ct)
    {
        var (number, title, owners, assignedIds) = kind == OversightSampleKind.Case ? await LoadCaseDetails(id, ct) : await LoadRecordDetails(id, ct);
        var actorIds = await db
            .Steps.IgnoreQueryFilters()
            .Where(step => owners.Contains(step.ObjectId))
            .Select(step => step.PersonId)
            .Distinct()
            .ToListAsync(ct);
        var sample = new OversightSample
        {
            Id = NewId.Make(),
            Division = round.Division,
            RoundId = round.Id,
            Place = place,
            Drawn = drawn,
            Kind = kind,
            ObjectId = id,
            Number = number,
            Title = title,
            Involved = [.. assignedIds.Union(actorIds)],
        };
        db.Add(sample);
        return sample;
    }

    public static string ClassOf(OversightSampleKind kind) => kind.ToString().ToLowerInvariant();

    private async Task<(string, string, List<string>, IEnumerable<string>)> LoadCaseDetails(string id, CancellationToken ct)
    {
        var caseFile = await db.Set<Case>().IgnoreQueryFilters().AsNoTracking().SingleAsync(each => each.Id == id, ct);
        return (caseFile.Number, caseFile.Title, caseFile.ListOwnerIds(), caseFile.Roles.Select(role => role.PersonId));
    }

    private async Task<(string, string, List<string>, IEnumerable<string>)> LoadRecordDetails(string id, CancellationToken ct)
    {
        var record = await db.Inspections.IgnoreQueryFilters().AsNoTracking().SingleAsync(each => each.Id == id, ct);
        return (record.Number, record.Target, [id, record.TaskId], record.Crew.Select(member => member.PersonId));
    }

    private IQueryable<Case> QueryCases(OversightRound round)
    {
        var area = DivisionScope.Prefix(round.Division);
        return db.Set<Case>().AsNoTracking().Where(caseFile => caseFile.Division.StartsWith(area) && !db.CaseSeals.Any(seal => seal.ObjectId == caseFile.Id));
    }

    private IQueryable<Inspection> QueryRecords(OversightRound round)
    {
        var area = DivisionScope.Prefix(round.Division);
        return db
            .Inspections.AsNoTracking()
            .Where(record => record.State == InspectionState.Sealed && record.Division.StartsWith(area))
            .Where(record => !db.CaseSeals.Any(seal => seal.ObjectId == record.Id));
    }

    private static IEnumerable<string> Handlers(List<CaseRole> roles) =>
        roles.Where(role => role.Role is CaseRoleKind.Investigator or CaseRoleKind.FormerInvestigator).Select(role => role.PersonId);

    private async Task<bool> AnyWorksForAgency(OversightRound round, IEnumerable<string> people, CancellationToken ct)
    {
        foreach (var person in people)
        {
            if (!employers.TryGetValue(person, out var employer))
                employers[person] = employer = (await officers.FindPerson(person, ct))?.Organisation.Id;
            if (round.Units.Contains(employer))
                return true;
        }
        return false;
    }
}
