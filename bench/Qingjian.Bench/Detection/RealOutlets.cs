using System.Globalization;
using Qingjian.Judgement.Patterns;
using Qingjian.Vocabulary;

namespace Qingjian.Bench.Detection;

/// <summary>The <see cref="MeasuredSeries"/> and further public series, each as the hours of one outlet.</summary>
internal static class RealOutlets
{
    /// <summary>Names a folder with further series in <c>training/</c> and <c>held-out/</c>.</summary>
    public const string FurtherVariable = "QINGJIAN_MORE_SERIES";

    private const string Outlets = "real stacks and effluents",
        Others = "other real series";

    // What the roadside station writes for a fault of its instrument.
    private const double NoValue = -200;

    private const int MinHistoryDays = 21;

    private sealed record Column(string Name, string Code, int Decimals, bool Watched = true);

    private static readonly (string Name, string Group, Column[] Columns)[] Shared =
    [
        (
            "gas_turbine_stack_2014_hourly",
            Outlets,
            [new("co_mgm3", "a21005", 2), new("nox_mgm3", "a21002", 2), new("tey_mwh", "a00000", 2, false), new("at_c", "a01012", 1, false)]
        ),
        ("wwtp_boulder_flow_2019_hourly", Outlets, [new("effluent_mgd", "w00000", 2), new("influent_mgd", "w00001", 2, false)]),
        ("wwtp_boulder_phosphorus_2019_10min", Outlets, [new("op_conc_mg_p_l", "w21011", 3)]),
        (
            "wwtp_boulder_nitrogen_5min",
            Others,
            [new("ab3_z7_ammonia_mg_n_l", "w21003", 2), new("ab3_z3_nitrate_mg_n_l", "w21007", 2), new("ab3_z9_nitrate_mg_n_l", "w21001", 2)]
        ),
        (
            "usgs_smith_creek_2017_15min",
            Others,
            [new("cond_uscm", "w01014", 1), new("do_mgl", "w01009", 2), new("nitrate_n_mgl", "w21007", 3), new("discharge_cfs", "w00000", 1, false)]
        ),
        (
            "roadside_multisensor_2004_hourly",
            Others,
            [new("co_gt_mgm3", "a21005", 1), new("nox_gt_ppb", "a21002", 0), new("no2_gt_ugm3", "a21004", 0), new("c6h6_gt_ugm3", "a25002", 1)]
        ),
        (
            "beijing_changping_air_2016_2017_hourly",
            Others,
            [new("pm25", "a34004", 0), new("pm10", "a34002", 0), new("no2", "a21004", 0), new("so2", "a21026", 0)]
        ),
    ];

    /// <param name="training">The first six tenths of each shared series and the further ones for training; else the rest.</param>
    public static IEnumerable<Outlet> All(bool training) =>
        Shared
            .Select(series =>
            {
                var (heads, rows) = Read(MeasuredSeries.Folder, series.Name);
                var open = Made(series.Name, series.Group, series.Columns, heads, rows[..(rows.Count * 6 / 10)]);
                return training ? open : Made(series.Name, series.Group, series.Columns, heads, rows) with { CountedFrom = open.Days + 1 };
            })
            .Concat(Further(training ? "training" : "held-out"))
            .Where(outlet => outlet.Days > outlet.CountedFrom);

    // The first column is the time, the others are headed by codes of HJ 212. A cell F says that the source stood still.
    private static IEnumerable<Outlet> Further(string part)
    {
        if (Environment.GetEnvironmentVariable(FurtherVariable) is not { Length: > 0 } root)
            yield break;
        foreach (var file in Directory.GetFiles(Path.Combine(root, part), "*.csv").Order(StringComparer.Ordinal))
        {
            var name = Path.GetFileNameWithoutExtension(file);
            var (heads, rows) = Read(Path.Combine(root, part), name);
            int Decimals(string code) => rows.Max(row => row[heads.IndexOf(code)].Split('.') is [_, var digits] ? digits.Length : 0);
            Column[] columns = [.. heads.Skip(1).Select(code => new Column(code, code, Decimals(code), code[1] is '2' or '3' || code is "w01018" or "w01012"))];
            yield return Made(name, Outlets, columns, heads, rows);
        }
    }

    private static (List<string> Heads, List<string[]> Rows) Read(string folder, string name)
    {
        using var reader = MeasuredSeries.Open(folder, name);
        var lines = reader.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        return ([.. lines[0].Split(',')], [.. lines.Skip(1).Select(line => line.Split(','))]);
    }

    private static Outlet Made(string name, string group, Column[] columns, List<string> heads, List<string[]> rows)
    {
        var midnight = HourOf(rows[0][0]) / 24 * 24;
        var byHour = rows.ToLookup(row => (int)(HourOf(row[0]) - midnight));
        var hours = Enumerable.Range(0, (byHour.Max(hour => hour.Key) + 1) / 24 * 24).ToList();
        SeriesHour Hour(int at, Column column)
        {
            var cells = byHour[at].Select(row => row[heads.IndexOf(column.Name)]).ToList();
            var hour = Outlet.HourOf(at, cells.Average(Number), column.Decimals);
            return cells is ["F"] ? hour with { Flag = 'F', MarkedStopped = true, Received = true } : hour;
        }
        var medium = columns[0].Code[0] == 'a' ? Medium.Air : Medium.Water;
        var factors = columns.Select(column => new FactorSeries(
            column.Code,
            medium,
            null,
            Outlet.StepOf(column.Decimals),
            hours.ConvertAll(at => Hour(at, column))
        ));
        return new(name, group, [.. factors], [.. columns.Where(column => column.Watched).Select(column => column.Code)], MinHistoryDays);
    }

    // The turbine has no clock, only the order of its hours.
    private static long HourOf(string time) =>
        long.TryParse(time, CultureInfo.InvariantCulture, out var order)
            ? order - 1
            : DateTime.Parse(time[..19], CultureInfo.InvariantCulture).Ticks / TimeSpan.TicksPerHour;

    private static double? Number(string cell) => double.TryParse(cell, CultureInfo.InvariantCulture, out var value) && value != NoValue ? value : null;
}
