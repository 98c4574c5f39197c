namespace Qingjian.Matters.CrossChecks.Tables;

/// <summary>Splits a row into the rows of the table that <see cref="CrossTable.Parts"/> names.</summary>
internal static class CrossParts
{
    public static List<Dictionary<string, object?>> Split(CrossTable table, CrossCells row) =>
        table.Parts switch
        {
            "licensed-codes" => [.. ListLicensedCodes(row)],
            "presences" => [.. ListPresences(row)],
            _ => [],
        };

    private static IEnumerable<Dictionary<string, object?>> ListLicensedCodes(CrossCells row)
    {
        var ranges = WasteCodes.ParseCoveredRanges(row.RawText("核准类别"));
        if (ranges.Count == 0 && row.RawText("核准类别").Length > 0)
            row.Fault("核准类别", "未读取到废物类别或代码，请填写为HW08或900-214-08。");
        return ranges.Select(range => new Dictionary<string, object?>(row.Values) { ["最小代码号"] = range.From, ["最大代码号"] = range.To });
    }

    // Those who took a sample were at its place, and at the laboratory when they handed it in.
    private static IEnumerable<Dictionary<string, object?>> ListPresences(CrossCells row)
    {
        var people = row.People("采样人员").ConvertAll(name => (Key: $"{CrossRow.Digest(name):x}", Word: $"采样人员{CrossCells.MaskName(name)}"));
        var instruments = (row.Values["仪器编号"] as string ?? "").Split([',', '、', ';'], StringSplitOptions.RemoveEmptyEntries).Take(10);
        if (row.Values["采样开始"] is { } start)
            foreach (var one in people.Concat(instruments.Select(number => (number, $"仪器{number}"))))
                yield return ToPresenceRow(one, start, row.Values["采样结束"] ?? start, 0, row.Values["点位经度"], row.Values["点位纬度"]);
        if (row.Values["交样时间"] is { } handedInAt)
            foreach (var one in people)
                yield return ToPresenceRow(one, handedInAt, handedInAt, 1, row.Degrees("实验室经度"), row.Degrees("实验室纬度"));
        // Without a time or a name it is counted among the rows that cannot be judged.
        if (row.Values["采样开始"] is null || people.Count + instruments.Count() == 0)
            yield return [];

        static Dictionary<string, object?> ToPresenceRow(
            (string Key, string Word) one,
            object from,
            object to,
            double inLaboratory,
            object? east,
            object? north
        ) =>
            new()
            {
                ["人或仪器"] = one.Key,
                ["称呼"] = one.Word,
                ["开始时间"] = from,
                ["结束时间"] = to,
                ["在实验室"] = inLaboratory,
                ["所在经度"] = east,
                ["所在纬度"] = north,
            };
    }
}
