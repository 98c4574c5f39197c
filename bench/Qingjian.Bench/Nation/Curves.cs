using OxyPlot;
using OxyPlot.Axes;
using OxyPlot.Legends;
using OxyPlot.Series;

namespace Qingjian.Bench.Nation;

/// <summary>Measured points as a picture.</summary>
internal static class Curves
{
    public static void Draw(string path, string title, string across, string up, Dictionary<string, List<(double X, double Y)>> curves)
    {
        var points = curves.Values.SelectMany(curve => curve).ToList();
        var model = new PlotModel
        {
            Title = $"{title} ({Environment.ProcessorCount} cores, {DateOnly.FromDateTime(DateTime.UtcNow):O})",
            TitleFontSize = 13,
            Background = OxyColors.White,
            DefaultFont = "sans-serif",
            // The fonts of readers are wider than the one by which texts are measured.
            Legends =
            {
                new Legend
                {
                    LegendPosition = LegendPosition.BottomRight,
                    LegendPadding = 60,
                    LegendLineSpacing = 8,
                },
            },
        };
        model.Axes.Add(Axis(AxisPosition.Bottom, across, points.Max(point => point.X)));
        model.Axes.Add(Axis(AxisPosition.Left, up, points.Max(point => point.Y)));
        foreach (var (name, curve) in curves)
        {
            var line = new LineSeries
            {
                Title = name,
                MarkerType = MarkerType.Circle,
                LabelFormatString = "{1:0}",
            };
            line.Points.AddRange(curve.Select(point => new DataPoint(point.X, point.Y)));
            model.Series.Add(line);
        }
        using var file = File.Create(path);
        SvgExporter.Export(model, file, 720, 400, isDocument: false);
    }

    private static LinearAxis Axis(AxisPosition position, string title, double max) =>
        new()
        {
            Position = position,
            Title = title,
            AxisTitleDistance = 16,
            Minimum = 0,
            Maximum = max * 1.15,
            MinimumMajorStep = 1,
            StringFormat = "N0",
            MajorGridlineStyle = LineStyle.Dot,
        };
}
