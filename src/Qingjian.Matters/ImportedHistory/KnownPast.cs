using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Matters.ImportedHistory;

/// <summary>The rows and paper numbers already stored, in all areas, so that nothing is imported twice, by any user or as any kind.</summary>
internal sealed class KnownPast
{
    private readonly Dictionary<string, string> ownerByPaperKey = [];
    private HashSet<string> issuedPaperKeys = [];

    /// <summary>Ids of the rows of one kind, by their keys.</summary>
    public Dictionary<string, string> Rows { get; } = [];

    public static async Task<KnownPast> Load(MattersDb db, PastKind kind, CancellationToken ct)
    {
        var (known, isCaseKind) = (new KnownPast(), kind is PastKind.Decision or PastKind.OpenCase);
        var stored = await db.Set<BroughtIn>()
            .IgnoreQueryFilters()
            .Where(each => each.Kind == kind || (isCaseKind && each.PaperNumbers != ""))
            .Select(each => new
            {
                each.Id,
                each.Kind,
                each.RowKey,
                each.Number,
                each.PaperNumbers,
            })
            .ToListAsync(ct);
        foreach (var row in stored)
        {
            foreach (var number in row.PaperNumbers.Split('\n', StringSplitOptions.RemoveEmptyEntries))
                known.ownerByPaperKey[PastNumbers.KeyOf(number)] = row.Id;
            if (row.Kind != kind)
                continue;
            known.Rows[row.RowKey] = row.Id;
            // A row that was given its number by this program may be imported again under that number.
            known.Rows.TryAdd(PastNumbers.KeyOf(row.Number), row.Id);
        }
        if (isCaseKind)
        {
            var papers = db.Set<Paper>().IgnoreQueryFilters().Where(paper => paper.OwnerType == "case" && paper.Number != null);
            known.issuedPaperKeys = [.. (await papers.Select(paper => paper.Number!).ToListAsync(ct)).Select(PastNumbers.KeyOf)];
        }
        return known;
    }

    /// <summary>Rejects a row that names a paper belonging to another record.</summary>
    /// <param name="cells">The row.</param>
    /// <param name="papers">The row's paper numbers.</param>
    /// <param name="owner">The row's id, or its position in the table.</param>
    public void ClaimPaperNumbers(Cells cells, IEnumerable<(string Title, string Number)> papers, string owner)
    {
        foreach (var (title, number) in papers)
            if (PastNumbers.KeyOf(number) is var key && issuedPaperKeys.Contains(key))
                cells.AddFault(title, "本系统已经发出该文号的文书，不必导入；如不是同一份文书，请核对文号。");
            else if (!ownerByPaperKey.TryAdd(key, owner) && ownerByPaperKey[key] != owner && !cells.Faults.HasField(title))
                cells.AddFault(title, "该文号已经属于另一条导入的记录，请在“历史数据”中按文号查找核对。");
    }
}
