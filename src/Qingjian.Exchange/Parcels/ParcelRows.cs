using Qingjian.Exchange.Batches;
using Qingjian.Platform.Messaging.Upward;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Exchange.Parcels;

internal enum ParcelRowState
{
    [Label("待导入", Tone.Near)]
    Waiting,

    [Label("已接收", Tone.Good)]
    Accepted,

    [Label("不能导入", Tone.Bad)]
    Refused,
}

/// <summary>One row of a received parcel.</summary>
/// <param name="Cells">In the order of the headings.</param>
/// <param name="State">How the row compares with what this installation has registered now.</param>
/// <param name="Reason">Why it cannot be taken in; else empty.</param>
internal sealed record ParcelRow(IReadOnlyList<string> Cells, ParcelRowState State, string Reason)
{
    /// <summary>Page of the clue that it made or answered; null for every other row.</summary>
    public string? Path { get; init; }
}

/// <summary>What a parcel holds.</summary>
/// <param name="Manifest">The parcel's description of itself.</param>
/// <param name="Headings">The first row of its table.</param>
/// <param name="Rows">The rows below the headings.</param>
/// <param name="Imports">The rows are sources under headings that the import knows. Other rows are only stored and shown.</param>
internal sealed record ParcelTable(Manifest Manifest, List<string> Headings, List<ParcelRow> Rows, bool Imports);

/// <summary>Reads a received parcel. The import of sources determines each row's state, so the receipt always agrees with the preview.</summary>
internal sealed class ParcelRows(FileStore files, IEnumerable<IImportKind> kinds, IPartnerRows partners)
{
    private const string SourcesSubject = "污染源",
        DivisionHeading = "区划代码";

    public async Task<Outcome<ParcelTable>> ReadTable(Parcel parcel, CancellationToken ct)
    {
        await using var content = files.Open((await files.FindNamed([parcel.FileId], ct))[0]);
        if (!ParcelZip.Open(content).Try(out var opened, out var why))
            return why;
        if (!opened.Zip.Table().Try(out var table, out why))
            return why;
        if (opened.Manifest.To is not null)
            return new ParcelTable(opened.Manifest, [.. table[0].Cells], await ReadPartnerRows(parcel, table, ct), Imports: false);
        var (headings, import) = (table[0].Cells.ToList(), kinds.Single(kind => kind.Key == "enterprises"));
        var columns = await import.Columns(ct);
        var isImportable = parcel.Subject == SourcesSubject && columns.All(column => !column.Required || headings.Contains(column.Title));
        var check = isImportable ? await import.Begin(columns, changes: true, ct) : null;
        var rows = new List<ParcelRow>();
        foreach (var row in table.Skip(1))
        {
            var checkedRow = check is null ? null : await check(new(row.Number, [.. columns.Select(column => row.Cell(headings.IndexOf(column.Title)))]));
            var refusalReason =
                parcel.Subject != SourcesSubject ? null
                : !isImportable ? "该报表不能导入，请改用“污染源档案（报上级的本系统）”。"
                : !row.Cell(headings.IndexOf(DivisionHeading)).StartsWith(DivisionScope.Prefix(parcel.SenderDivision), StringComparison.Ordinal)
                    ? "不在发送方的辖区内。"
                : checkedRow!.Changes?.Any(change => columns[change.Column].Title == DivisionHeading) == true
                    ? "上级登记的同一企业在另一个区划。如确实迁移，请上级手工更改后再报。"
                : null;
            var state =
                refusalReason is not null || checkedRow is { IsGood: false } ? ParcelRowState.Refused
                : checkedRow is null or { Changes.Count: 0 } ? ParcelRowState.Accepted
                : ParcelRowState.Waiting;
            var faults = checkedRow?.Faults.Select(fault => fault.Column < 0 ? fault.Message : $"{columns[fault.Column].Title}：{fault.Message}") ?? [];
            rows.Add(new([.. headings.Select((_, at) => row.Cell(at))], state, refusalReason ?? string.Concat(faults)));
        }
        return new ParcelTable(opened.Manifest, headings, rows, isImportable);
    }

    private async Task<List<ParcelRow>> ReadPartnerRows(Parcel parcel, IReadOnlyList<SheetRow> table, CancellationToken ct)
    {
        var rows = new List<ParcelRow>();
        foreach (var row in table.Skip(1))
        {
            var (path, refused) = await partners.FindOutcome(parcel.ToPartnerRow(table[0], row), ct);
            var state =
                refused is not null ? ParcelRowState.Refused
                : path is null ? ParcelRowState.Waiting
                : ParcelRowState.Accepted;
            rows.Add(new([.. table[0].Cells.Select((_, at) => row.Cell(at))], state, refused ?? "") { Path = path });
        }
        return rows;
    }
}
