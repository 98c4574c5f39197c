using Qingjian.Platform.Core.Http;
using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Documents.Papers.Issuing;

namespace Qingjian.Platform.Documents.Papers.Numbers;

/// <summary>One series of an agency in this year.</summary>
/// <param name="Kind">Word of the series.</param>
/// <param name="Papers">Titles that share it.</param>
/// <param name="Lead">代字.</param>
/// <param name="Entered">The last number issued elsewhere, as somebody entered it; null while nobody has.</param>
/// <param name="Brought">The highest number among the imported papers; zero for none.</param>
/// <param name="Given">The highest number issued here; zero for none.</param>
/// <param name="Next">The next number as it will be printed.</param>
public sealed record SeriesState(string Kind, string Papers, string Lead, bool Padded, int? Entered, int Brought, int Given, string Next)
{
    /// <summary>The last number that was given elsewhere.</summary>
    internal int Used => Math.Max(Entered ?? 0, Brought);
}

/// <summary>What a user enters about one series.</summary>
/// <param name="Kind">Word of the series.</param>
/// <param name="Lead">代字.</param>
/// <param name="Used">The last number issued elsewhere this year; zero for none.</param>
public sealed record SeriesEntry(string Kind, string Lead, int Used);

/// <summary>The series of document numbers: how each is written, and where it continues. Every number of a paper is taken here.</summary>
public sealed partial class NumberBook(IPaperCatalogue catalogue, IEnumerable<IEarlierNumbers> earlierSources)
{
    private const int MaxUsed = 99_999;

    [GeneratedRegex(@"^[\p{L}0-9（）()]{1,20}$")]
    private static partial Regex ValidLead { get; }

    /// <summary>Whether somebody has confirmed where an agency's series continue, which is needed again after a restore. Until then a paper might repeat a
    /// number.</summary>
    public static async Task<bool> IsChecked(ModuleDb db, string division, CancellationToken ct) =>
        await db.Set<NumberStart>().AnyAsync(start => start.Division == division, ct)
        && !await db.Set<NumberCheck>().AnyAsync(check => check.Division == division, ct);

    /// <summary>Why an agency gets no number since a restore; null when nothing is left to check.</summary>
    public static async Task<Refusal?> CheckRestoreHold(ModuleDb db, Agency agency, CancellationToken ct) =>
        (await db.Set<NumberCheck>().AsNoTracking().SingleOrDefaultAsync(check => check.Id == agency.Id, ct))?.ToRefusal(agency);

    /// <summary>Adds to the pending change that an agency has given no number elsewhere.</summary>
    public static void BeginAtOne(ModuleDb db, string division) =>
        db.Add(
            new NumberStart
            {
                Division = division,
                Kind = "罚",
                Year = db.Today.Year,
                Lead = "",
            }
        );

    /// <summary>Every series of an agency in this year.</summary>
    public async Task<List<SeriesState>> ListSeries(ModuleDb db, Agency agency, CancellationToken ct)
    {
        var year = db.Today.Year;
        var forms = await db.Set<NumberForm>().AsNoTracking().Where(each => each.Division == agency.Division).ToDictionaryAsync(each => each.Kind, ct);
        var lastGiven = await db.Set<PaperNumber>()
            .Where(n => n.Division == agency.Division && n.Year == year)
            .GroupBy(n => n.Kind)
            .Select(same => new { same.Key, Last = same.Max(n => n.Sequence) })
            .ToDictionaryAsync(each => each.Key, each => each.Last, ct);
        var (starts, imported) = (await LoadStarts(db, year, ct), await LoadImported(year, ct));
        return
        [
            .. from kind in catalogue.PapersOn(db.Today)
            where kind.NumberWord is not null
            group kind by kind.NumberWord! into same
            let form = forms.GetValueOrDefault(same.Key)
            let formattedKind = form?.ApplyTo(same.First()) ?? same.First()
            let lead = LeadOf(formattedKind, agency, year)
            let state = new SeriesState(
                same.Key,
                string.Join('、', same.Select(kind => kind.Name).Distinct()),
                lead,
                form?.Padded ?? false,
                FindEnteredLast(starts, agency, same.Key, lead),
                FindHighestImported(imported, lead),
                lastGiven.GetValueOrDefault(same.Key),
                ""
            )
            select state with
            {
                Next = formattedKind.FormatNumber(agency.DocumentPrefix, agency.Division, year, Math.Max(state.Used, state.Given) + 1),
            },
        ];
    }

    /// <summary>The highest of this year's imported numbers, for each 代字 that none of these series has.</summary>
    public async Task<List<string>> ListUnmatched(IReadOnlyList<SeriesState> series, int year, CancellationToken ct) =>
        [
            .. from number in await LoadImported(year, ct)
            where !series.Any(each => WrittenNumber.IsSameLead(each.Lead, number.Lead))
            group number by number.Lead into same
            orderby same.Count() descending
            select same.MaxBy(each => each.Sequence)!.Text,
        ];

    /// <summary>Adds to the pending change how some series are written and their last used numbers. All other series count as unused, unless a number was
    /// entered before. Returns a refusal, or null.</summary>
    public async Task<Refusal?> SaveEntries(ModuleDb db, Agency agency, IReadOnlyList<SeriesEntry> entries, CancellationToken ct)
    {
        var (all, year) = (await ListSeries(db, agency, ct), db.Today.Year);
        if (entries.Any(entry => !all.Exists(each => each.Kind == entry.Kind)) || entries.DistinctBy(entry => entry.Kind).Count() < entries.Count)
            return Refusal.Of("number-series", "所填的文书种类与现行的不符，请刷新页面后再填。");
        var updated = all.ConvertAll(each =>
            entries.FirstOrDefault(entry => entry.Kind == each.Kind) is { } entry ? each with { Lead = entry.Lead.Trim(), Entered = entry.Used } : each
        );
        var starts = await db.Set<NumberStart>().Where(each => each.Division == agency.Division && each.Year == year).ToListAsync(ct);
        foreach (var (before, after) in all.Zip(updated))
        {
            if (after.Entered is < 0 or > MaxUsed)
                return Refusal.OfField("number-used", after.Kind, $"“{after.Papers}”今年已用到的序号应在 0 到 {MaxUsed} 之间。");
            if (after.Lead != before.Lead && await ChangeForm(db, agency, updated, after.Kind, after.Lead, after.Padded, after.Kind, ct) is { } refusal)
                return refusal;
            var start = starts.Find(each => each.Kind == after.Kind)
                ?? db.Add(
                    new NumberStart
                    {
                        Division = agency.Division,
                        Kind = after.Kind,
                        Year = year,
                        Lead = "",
                    }
                ).Entity;
            (start.Lead, start.Used) = (after.Lead, after.Entered ?? 0);
        }
        db.Set<NumberCheck>().RemoveRange(await db.Set<NumberCheck>().Where(check => check.Division == agency.Division).ToListAsync(ct));
        return null;
    }

    /// <summary>Adds a new number format for one series to the pending change, or returns a refusal for the given field.</summary>
    internal static async Task<Refusal?> ChangeForm(
        ModuleDb db,
        Agency agency,
        List<SeriesState> all,
        string kind,
        string lead,
        bool padded,
        string field,
        CancellationToken ct
    )
    {
        if (!ValidLead.IsMatch(lead))
            return Refusal.OfField("number-form", field, "代字只能有汉字、字母、数字和圆括号，不超过 20 个字；年份和序号由系统加在后面。");
        var (prefix, division) = ($"{lead}〔", agency.Division);
        if (
            all.Exists(each => each.Kind != kind && each.Lead == lead)
            || await db.Set<NumberForm>().AnyAsync(each => each.Lead == lead && (each.Kind != kind || each.Division != division), ct)
            || await db.Set<PaperNumber>().AnyAsync(each => each.Number.StartsWith(prefix) && (each.Kind != kind || each.Division != division), ct)
        )
            return Refusal.OfField("number-form-taken", field, $"“{lead}”已用于另一种文书或另一个机关，文号会重复。请更换代字。");
        var form = await db.Set<NumberForm>().FindAsync([division, kind], ct)
            ?? db.Add(
                new NumberForm
                {
                    Division = division,
                    Kind = kind,
                    Lead = lead,
                }
            ).Entity;
        (form.Lead, form.Padded) = (lead, padded);
        return null;
    }

    /// <summary>Takes the next number for a paper that is being made on site. It counts as cancelled until the paper is filed under that id.</summary>
    /// <exception cref="RefusedException">Nobody has checked the numbers since a restore.</exception>
    public async Task<string> Reserve(ModuleDb db, Agency agency, string code, string paperId, CancellationToken ct)
    {
        var number = await TakeNextNumber(db, agency, catalogue.PapersOn(db.Today).First(kind => kind.Code == code), paperId, db.Today.Year, ct);
        db.Set<PaperNumber>().Local.Single(each => each.PaperId == paperId).CancelledReason = "已在现场取号，文书未送达";
        return number;
    }

    /// <summary>Takes the next number of a kind of paper in the transaction of the pending change: above all that were given here or elsewhere.</summary>
    /// <exception cref="RefusedException">Nobody has checked the numbers since a restore.</exception>
    internal async Task<string> TakeNextNumber(ModuleDb db, Agency agency, PaperKind kind, string paperId, int year, CancellationToken ct)
    {
        if (await CheckRestoreHold(db, agency, ct) is { } why)
            throw new RefusedException(why);
        var word = kind.NumberWord!;
        var form = await db.Set<NumberForm>().AsNoTracking().SingleOrDefaultAsync(each => each.Division == agency.Division && each.Kind == word, ct);
        var formattedKind = form?.ApplyTo(kind) ?? kind;
        var lead = LeadOf(formattedKind, agency, year);
        var lastUsed = Math.Max(
            FindEnteredLast(await LoadStarts(db, year, ct), agency, word, lead) ?? 0,
            FindHighestImported(await LoadImported(year, ct), lead)
        );
        int sequence;
        string number;
        // Agencies that write the same words before the year share their numbers.
        do
        {
            sequence = await db.NextNumberAbove(lastUsed, $"paper.{word}", agency.Division, year, ct);
            number = formattedKind.FormatNumber(agency.DocumentPrefix, agency.Division, year, sequence);
        } while (await db.Set<PaperNumber>().IgnoreQueryFilters().AnyAsync(given => given.Number == number, ct));
        db.Add(
            new PaperNumber
            {
                Kind = word,
                Division = agency.Division,
                Year = year,
                Sequence = sequence,
                Number = number,
                PaperId = paperId,
            }
        );
        return number;
    }

    private static string LeadOf(PaperKind kind, Agency agency, int year) => kind.FormatNumber(agency.DocumentPrefix, agency.Division, year, 1).Split('〔')[0];

    private static Task<List<NumberStart>> LoadStarts(ModuleDb db, int year, CancellationToken ct) =>
        db.Set<NumberStart>().AsNoTracking().Where(each => each.Year == year).ToListAsync(ct);

    private static int? FindEnteredLast(List<NumberStart> starts, Agency agency, string kind, string lead) =>
        starts.Where(each => (each.Division, each.Kind) == (agency.Division, kind) || each.Lead == lead).Max(each => (int?)each.Used);

    private static int FindHighestImported(List<WrittenNumber> imported, string lead) =>
        imported.GroupBy(each => each.Lead).Where(same => WrittenNumber.IsSameLead(same.Key, lead)).SelectMany(same => same).Max(each => (int?)each.Sequence)
        ?? 0;

    private async Task<List<WrittenNumber>> LoadImported(int year, CancellationToken ct)
    {
        var all = new List<WrittenNumber>();
        foreach (var source in earlierSources)
            all.AddRange((await source.ListForYear(year, ct)).Select(WrittenNumber.Read).OfType<WrittenNumber>().Where(each => each.Year == year));
        return all;
    }
}
