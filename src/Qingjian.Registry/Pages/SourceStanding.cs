using Qingjian.Registry.Contract;

namespace Qingjian.Registry.Pages;

/// <summary>Adds to rows of sources what an officer asks first: the last visit, the open problems and the day on which the permit ends.</summary>
internal sealed class SourceStanding(RegistryDb db, IEntries entries, IEnumerable<IComplianceHistory> histories)
{
    public async Task<List<StableSourceSummary>> AddTo(List<StableSourceSummary> rows, CancellationToken ct)
    {
        var (ids, isStaff) = (rows.ConvertAll(row => row.Id), db.Caller.May(Permission.ReadClues));
        var permits = await entries.ListValid("permit", division: null, new(ids), db.Today, ct);
        var permitEnds = permits.Where(permit => !permit.SelfReported).ToLookup(permit => permit.EnterpriseId, ReadLastDay);
        var (visits, problems) = (await LoadDays("last-visit"), await LoadDays("open-problem"));
        return rows.ConvertAll(row =>
            row with
            {
                LastVisitOn = visits[row.Id].Max(),
                OpenProblems = isStaff ? problems[row.Id].Count() : null,
                PermitUntil = permitEnds[row.Id].Max(),
            }
        );

        async Task<ILookup<string, DateOnly?>> LoadDays(string kind)
        {
            List<Deed> deeds = [];
            foreach (var history in isStaff ? histories : [])
                deeds.AddRange(await history.ListComplianceRecords(kind, ids, db.Today, db.Today, ct));
            return deeds.ToLookup(deed => deed.EnterpriseId, deed => (DateOnly?)deed.On);
        }
    }

    private static DateOnly? ReadLastDay(HeldEntry permit) =>
        permit.Answers.TryGetValue("valid_to", out var text) && UserInput.ReadDay(text).Try(out var day, out _) ? day : null;
}
