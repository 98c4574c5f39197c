using System.Data.Common;
using Qingjian.Matters.CrossChecks.Tables;

namespace Qingjian.Matters.CrossChecks.Comparing;

/// <summary>What a hit rests on.</summary>
/// <param name="Rows">Keys of the hit's rows, then of the rows that they were compared with.</param>
/// <param name="Names">Names of its party that match no source automatically.</param>
/// <param name="Drawn">The labels of the values in each bar.</param>
internal sealed record CrossProof(IReadOnlyList<long> Rows, IReadOnlyList<long> Names, IReadOnlyList<string> Drawn, IReadOnlyList<CrossBar> Bars);

/// <summary>One party, check and period, however many rows it has.</summary>
internal sealed record FoundHit(
    string Id,
    CrossParty Party,
    string Period,
    string Sentence,
    string Figure,
    DateOnly? FirstDay,
    DateOnly? LastDay,
    int RowCount,
    CrossProof Proof
)
{
    /// <summary>The cells of its first finding.</summary>
    public IReadOnlyList<string> Cells { get; init; } = [];
}

/// <summary>Runs one check and gathers its rows into hits.</summary>
internal static class FindHits
{
    /// <summary>More than this means a wrong tolerance or a wrong table, and nobody could look at them.</summary>
    public const int MaxHits = 2_000,
        MaxRows = 300_000;

    /// <summary>Most rows that one hit names.</summary>
    public const int MaxProofRows = 20_000;

    internal sealed record Found(List<FoundHit> Hits, int Unjudged);

    public static Task<Outcome<Found>> Run(CrossCheck check, CrossStore store, Coverage coverage) =>
        Examine<Found>(check, store, coverage, async compared =>
            (await Gather(check, compared, store)).Try(out var hits, out var why)
                ? new Found(hits, (await UnjudgedRows.Read(check, compared, store)).Count)
                : why
        );

    /// <summary>Takes the steps of a check, and reads their tables before they are dropped.</summary>
    public static async Task<Outcome<T>> Examine<T>(CrossCheck check, CrossStore store, Coverage coverage, Func<CompareRows, Task<Outcome<T>>> read)
        where T : notnull
    {
        if (check.Fault is not null)
            return Refusal.Of("cross-rule", check.Fault);
        try
        {
            return await store.RunIsolated(async () =>
            {
                var compared = new CompareRows(check, store, coverage);
                await compared.Run();
                return await read(compared);
            });
        }
        catch (FormatException fault)
        {
            return Refusal.Of("cross-rule", fault.Message);
        }
        // A figure beyond what the database can compute with.
        catch (DbException fault) when (fault.SqlState?.StartsWith("22", StringComparison.Ordinal) == true)
        {
            return Refusal.Of("cross-rule", "部分数值过大，无法计算，请核对容差和导入的表格。");
        }
    }

    public static async Task<Outcome<List<FoundHit>>> Gather(CrossCheck check, CompareRows compared, CrossStore store)
    {
        var found = new List<(long Party, string Period, HitWords Words)>();
        foreach (var finding in check.Findings)
        {
            var rows = compared.ResultOf(finding.From);
            if (await store.Count(rows.Sql) > MaxRows)
                return TooMany;
            var fields = rows.Kinds.Select(each => (Name: each.Key, Kind: each.Value)).ToList();
            var (party, period) = (IndexOf("单位"), IndexOf(check.Per ?? ""));
            var min = check.Tolerances.FirstOrDefault(each => each.Name == finding.Least)?.Value ?? 1;
            // SQLite may have stored a whole number as an integer.
            var columns = fields.Select(field =>
                field.Kind is CrossKind.Number or CrossKind.Day ? $"CAST({compared.Column(field.Name)} AS DOUBLE PRECISION)" : compared.Column(field.Name)
            );
            var read = await store.Read($"SELECT {string.Join(", ", columns)} FROM {rows.Sql}");
            var (day, key, partner) = (IndexOf("日期"), IndexOf("本行"), IndexOf("对照行"));
            found.AddRange(
                from row in read
                orderby row[day], row[key], row[partner]
                group row by ((long)row[party]!, period < 0 ? "" : FormatPeriod(row[period])) into same
                let words = new HitWords(check, finding, fields, [.. same])
                where words.Keys.Count() >= min
                select (same.Key.Item1, same.Key.Item2, words)
            );

            int IndexOf(string name) => fields.FindIndex(field => field.Name == name);
        }
        var hits = found.GroupBy(each => (each.Party, each.Period), each => each.Words).ToList();
        if (hits.Count > MaxHits)
            return TooMany;
        var (besideRows, per) = (new List<object?[]>(), check.Per is null ? "NULL" : $"CAST({compared.Column(check.Per)} AS DOUBLE PRECISION)");
        foreach (var step in check.Findings.SelectMany(finding => finding.Beside))
        {
            var listed = $"{compared.Column("单位")}, {per}, {compared.Column("对照行")}";
            besideRows.AddRange(await store.Read($"SELECT {listed} FROM {compared.ResultOf(step).Sql} ORDER BY 3 LIMIT {MaxRows}"));
        }
        var beside = besideRows.ToLookup(row => ((long)row[0]!, FormatPeriod(row[1])), row => (long)row[2]!);
        return hits.ConvertAll(same => BuildHit(same.Key.Party, same.Key.Period, [.. same]));

        string FormatPeriod(object? value) =>
            value is not double number ? ""
            : check.Per == "年度" ? $"{number}年"
            : $"{(int)number / 12}年{((int)number % 12) + 1}月";

        FoundHit BuildHit(long party, string period, List<HitWords> all)
        {
            var (first, keys, hitParty) = (all[0], all.SelectMany(each => each.Keys).Distinct().ToList(), store.Parties[all[0].Name]);
            List<long> proofKeys = [.. keys.Concat(all.SelectMany(each => each.PartnerKeys)).Concat(beside[(party, period)]).Distinct().Take(MaxProofRows)];
            return new(
                $"{check.Id}-{CrossRow.Digest($"{party} {period}"):x16}",
                hitParty,
                period,
                string.Join('；', all.Select(each => each.Fill(each.Finding.Sentence))),
                first.Fill(first.Finding.Figure),
                all.Min(each => each.FirstDay),
                all.Max(each => each.LastDay),
                keys.Count,
                new(proofKeys, [.. hitParty.LooseNames.Order()], first.Finding.Chart is { Count: > 0 } drawn ? drawn : ["行数"], first.Bars())
            )
            {
                Cells = [.. first.Finding.Cells.Select(first.Fill)],
            };
        }
    }

    private static Refusal TooMany => Refusal.Of("cross-too-many", $"不一致的超过{MaxHits}家次或{MaxRows}行，可能是容差过严或表格不全，请核对后再比对。");
}
