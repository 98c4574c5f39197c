using Qingjian.Platform.Documents.Papers.Numbers;
using Qingjian.Registry.Contract;

namespace Qingjian.Registry.People;

/// <summary>今年已用的文号: the numbers from which the series of a bureau or branch continue, when it began the year without this program.</summary>
internal static class OrganisationNumbers
{
    /// <param name="Checked">Whether somebody has confirmed where the series continue.</param>
    /// <param name="Unmatched">Imported numbers that belong to none of these series: the highest of each 代字.</param>
    internal sealed record Answer(int Year, bool Checked, IReadOnlyList<SeriesState> Series, IReadOnlyList<string> Unmatched);

    internal sealed record Request(IReadOnlyList<SeriesEntry> Series);

    public static void Map(IEndpointRouteBuilder app)
    {
        var numbers = app.MapGroup("/api/organisations/{id}/numbers").WithTags("people");
        numbers.MapGet("/", Read).Requires(Permission.ReadPeople).WithSummary("机关今年各类文号用到了第几号");
        numbers.MapPut("/", SaveNumbers).Requires(Permission.ManagePeople).WithSummary("登记机关今年已用的文号");
    }

    private static async Task<Outcome<Answer>> Read(string id, RegistryDb db, NumberBook book, CancellationToken ct)
    {
        if (await FindAgency(id, db, ct) is not { } agency)
            return Refusal.NotFound;
        var (series, year) = (await book.ListSeries(db, agency, ct), db.Today.Year);
        return new Answer(year, await NumberBook.IsChecked(db, agency.Division, ct), series, await book.ListUnmatched(series, year, ct));
    }

    [Signals("people")]
    private static async Task<Refusal?> SaveNumbers(string id, Request request, RegistryDb db, NumberBook book, CancellationToken ct)
    {
        if (await FindAgency(id, db, ct) is not { } agency)
            return Refusal.NotFound;
        if (agency.DocumentPrefix.Length == 0)
            return Refusal.Of("no-prefix", $"{agency.Name}尚无文书字头。请先填写并保存，再登记已用的文号。");
        if (await book.SaveEntries(db, agency, request.Series, ct) is { } why)
            return why;
        await db.Commit(new AuditRecord("organisation.numbers", "organisation", id, $"登记{agency.Name}今年已用的文号").AddEvidence("config", request), ct);
        return null;
    }

    private static async Task<Agency?> FindAgency(string id, RegistryDb db, CancellationToken ct) =>
        await db
            .Organisations.AsNoTracking()
            .SingleOrDefaultAsync(o => o.Id == id && (o.Kind == OrganisationKind.Bureau || o.Kind == OrganisationKind.Branch), ct)
            is { } found
            ? OfficerQuestions.ToCard(found).AsAgency()
            : null;
}
