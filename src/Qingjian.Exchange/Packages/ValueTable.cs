using System.Runtime.CompilerServices;
using Qingjian.Exchange.Series;

namespace Qingjian.Exchange.Packages;

/// <summary>The values of outlets or of sites in one cadence, a row for each factor and period.</summary>
internal sealed class ValueTable(bool ofOutlets, Cadence cadence, Places places, SeriesReader reader, TimeProvider clock) : IPackageTable
{
    private const int MaxRows = 5_000_000,
        PageSize = 1_000,
        ProbeSize = 24;

    private sealed record Line(Place Place, PlaceFactor Factor, Measurement Measured);

    public PackageHead Head =>
        new(
            $"{(ofOutlets ? "outlet" : "site")}-{new EnumParameter<Cadence>(cadence)}s",
            (ofOutlets ? "排放口" : "环境点位") + cadence.InChinese(),
            "监测数据",
            ofOutlets
                ? "数采仪上传的现行数值，一个因子一个时段一行。带标记的数值也在其中，数采仪没有的用导入的历史数据；没有数据的时段没有行。"
                : "环境质量点位的有效数值，一个因子一个时段一行。没有数据的时段没有行。",
            "数据日期",
            IsSeries: true,
            MaxRows
        )
        {
            Columns = BuildColumns().Described,
        };

    public async Task<Outcome<IAsyncEnumerable<object?[]>>> ReadRows(ListQuery slice, SeriesChoice choice, CancellationToken ct)
    {
        var (area, days) = (DivisionScope.Prefix(slice.Division ?? ""), Stretch.OfDays(slice.From, slice.To));
        var matchingPlaces = (ofOutlets ? await places.ListOutlets(placeId: null, ct) : await places.ListSites(placeId: null, ct))
            .Where(place => place.Division.StartsWith(area, StringComparison.Ordinal))
            .Where(choice.Matches)
            .OrderBy(place => place.Name, StringComparer.Ordinal);
        var chosen = new List<Place>();
        foreach (var place in matchingPlaces)
            if (await WithFormerFactors(place, choice, days, ct) is var withFormerFactors && choice.Includes(withFormerFactors))
                chosen.Add(withFormerFactors);
        if (choice.CheckAllMatched(chosen) is { } fault)
            return fault;
        var expectedRows = chosen.Sum(place =>
            Math.Max(1, place.Factors.Count(choice.Includes)) * EstimatePeriods(place, days.Intersect(Stretch.UpTo(clock.GetUtcNow())))
        );
        if (expectedRows > MaxRows)
            return Refusal.Of(
                "package-too-many",
                $"该范围应有约 {expectedRows / 10_000:0} 万行，一次最多 {MaxRows / 10_000} 万行，请缩短时间，或限定地区、地点、因子。"
            );
        return StreamRows(chosen, choice, days, ct);
    }

    // The register forgets a factor that is removed from an outlet, so such factors are found from the values at both ends of the period.
    private async Task<Place> WithFormerFactors(Place place, SeriesChoice choice, Stretch days, CancellationToken ct)
    {
        if (place is not OutletPlace || choice.IsMetBy(place))
            return place;
        var oldest = await reader.ReadPortion(place, cadence, days, ProbeSize, newestFirst: false, ct);
        var newest = oldest.Rest is { } rest ? (await reader.ReadPortion(place, cadence, rest, ProbeSize, newestFirst: true, ct)).Values : [];
        var former = oldest.Values.Concat(newest).Select(value => value.Code).Except(place.Factors.Select(factor => factor.Code));
        return place with { Factors = [.. place.Factors, .. former.Select(places.LookUpFactor)] };
    }

    // The number of periods if none is missing; samples are assumed to come once a day.
    private double EstimatePeriods(Place place, Stretch days)
    {
        var length = place is OutletPlace outlet
            ? outlet.Loggers.Min(logger => SeriesReader.KindOf(cadence, logger).Length)
            : TimeSpan.FromHours(cadence is Cadence.Hour ? 1 : 24);
        return days.IsEmpty ? 0 : (days.Until - days.From) / length;
    }

    private async IAsyncEnumerable<object?[]> StreamRows(List<Place> chosen, SeriesChoice choice, Stretch days, [EnumeratorCancellation] CancellationToken ct)
    {
        var columns = BuildColumns();
        foreach (var place in chosen)
            for (Stretch? rest = days; rest is { } left; )
            {
                ct.ThrowIfCancellationRequested();
                (var values, rest) = await reader.ReadPortion(place, cadence, left, PageSize, newestFirst: false, ct);
                foreach (var value in values.OrderBy(each => each.At).ThenBy(each => each.Code, StringComparer.Ordinal))
                {
                    var factor = place.Factors.FirstOrDefault(each => each.Code == value.Code) ?? places.LookUpFactor(value.Code);
                    if (choice.Includes(factor))
                        yield return columns.ToCells(new(place, factor, value));
                }
            }
    }

    private PackageColumns<Line> BuildColumns()
    {
        var (columns, (name, word)) = (new PackageColumns<Line>(), ofOutlets ? ("outlet", "排放口") : ("site", "点位"));
        columns.Add($"{name}_id", $"{word}标识", line => line.Place.Id);
        columns.Add(name, word, line => line.Place.Name);
        if (ofOutlets)
            columns.Add("enterprise_id", "企业标识", line => ((OutletPlace)line.Place).Outlet.EnterpriseId);
        else
            columns.Add("site_code", "点位编码", line => line.Place.Code);
        columns.Add("division", "行政区划代码", line => line.Place.Division);
        columns.Add("time", "数据时间", line => line.Measured.At, ColumnType.Datetime, cadence is Cadence.Sample ? "采样时间，带时区" : "时段的开始，带时区");
        columns.Add("factor", "因子编码", line => line.Factor.Code, description: "按 HJ 212");
        columns.Add("factor_name", "因子", line => line.Factor.Name);
        columns.Add("unit", "单位", line => line.Factor.Unit, description: "本行数值的单位");
        columns.Add("value", "数值", line => line.Measured.Value, ColumnType.Number, ofOutlets ? "实测的平均值" : "低于检出限的是检出限的一半");
        if (!ofOutlets)
            return columns;
        columns.Add("converted", "折算值", line => line.Measured.Sent!.Converted, ColumnType.Number, "数采仪按基准含氧量折算的平均值，只有废气有");
        columns.Add("min", "最小值", line => line.Measured.Sent!.Min, ColumnType.Number);
        columns.Add("max", "最大值", line => line.Measured.Sent!.Max, ColumnType.Number);
        columns.Add("total", "累计值", line => line.Measured.Sent!.Total, ColumnType.Number, "时段内的排放量或流量，用 HJ 212 规定的单位");
        columns.Add(
            "flag",
            "数据标记",
            line => line.Measured.Sent!.Flag.ToString(),
            description: "N 正常，F 停运，M 维护，S 手工输入，D 故障，C 校准，T 超测量上限，B 通讯异常，其他为含义不明；其他标记已按含义归入这几种"
        );
        columns.Add("suspect", "存疑", line => line.Measured.Sent!.Suspect, ColumnType.Boolean, "超出了物理上可能的范围");
        columns.Add("late", "补传", line => line.Measured.Sent!.Late, ColumnType.Boolean);
        columns.Add("revision", "修订次数", line => line.Measured.Revision, ColumnType.Integer, "该时段的数值的重传修改次数", "次");
        columns.Add("received_at", "到达时间", line => line.Measured.Sent!.ReceivedAt, ColumnType.Datetime, "带时区；导入的是导入时间");
        columns.Add("imported", "导入", line => line.Measured.Sent!.Imported, ColumnType.Boolean, "来自导入的文件，不是数采仪上传");
        columns.Add("flag_text", "标记原文", line => line.Measured.Sent!.FlagText, description: "数采仪上传的标记，如 HJ 212-2025 的 Td、St");
        columns.Add("flag_name", "标记含义", line => line.Measured.Sent!.FlagName);
        return columns;
    }
}
