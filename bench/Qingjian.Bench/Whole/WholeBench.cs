using System.Globalization;

namespace Qingjian.Bench.Whole;

/// <summary>One full-size installation, stored in a folder: seeded by playing the demo city, enlarged by copies, then queried.</summary>
internal static class WholeBench
{
    public const string Usage =
        "whole sow|grow|ask|act|exports|crowd|day FOLDER [percent of the size | routes | minutes | hours] (QINGJIAN_POSTGRES: connection)";

    public static int Run(string[] args)
    {
        if (args is not [_, var stage, var folder, ..])
            throw new ArgumentException(Usage);
        var place = new Place(Path.GetFullPath(folder), Environment.GetEnvironmentVariable("QINGJIAN_POSTGRES"));
        var asked = args.ElementAtOrDefault(3);
        CultureInfo.DefaultThreadCurrentCulture = CultureInfo.InvariantCulture;
        var work = stage switch
        {
            "sow" => Seed.Sow(place),
            "grow" => Growth.Run(place, Number(100)),
            "ask" => Sweep.Run(place, asked ?? "", exports: false),
            "act" => Seed.Act(place),
            "exports" => Exports(asked ?? ""),
            "crowd" => Crowd.Run(place, TimeSpan.FromMinutes(Number(5))),
            "day" => Day.Run(place, Number(24)),
            _ => throw new ArgumentException(Usage),
        };
        work.GetAwaiter().GetResult();
        return 0;

        async Task Exports(string only)
        {
            if (only != LongExports.Alone)
                await Sweep.Run(place, only, exports: true);
            await LongExports.Run(place, only);
        }

        int Number(int unasked) => asked is null ? unasked : IngestLoad.Int(asked);
    }
}
