using Qingjian.Judgement.Measurements;
using Qingjian.Monitoring.Contract;
using Qingjian.Registry.Contract.Imports;

namespace Qingjian.Monitoring.Devices.Laboratory;

/// <summary>Says on the check page of an import which verdicts its rows will get. A sample is judged with the others of its place and day, whether they are
/// stored already or stand anywhere in the file.</summary>
internal sealed class PreviewVerdicts(JudgeResults judge)
{
    private readonly Dictionary<(string, ManualPurpose, DateOnly), List<ManualResult>> resultsByDay = [];

    /// <summary>Adds a result that is stored, or that will be stored in place of another.</summary>
    public void Add(ManualResult result, ManualResult? replaced = null)
    {
        var key = result.GetDayKey();
        if (!resultsByDay.TryGetValue(key, out var sameDay))
            resultsByDay[key] = sameDay = [];
        if (replaced is not null)
            sameDay.Remove(replaced);
        sameDay.Add(result);
    }

    /// <summary>Builds the <see cref="CheckedRow.Complete"/> of the row of a result that was added.</summary>
    /// <param name="noteColumn">The column that gets the note where the report says something else.</param>
    public Func<CheckedRow, Task<CheckedRow>> BuildCompletion(ManualResult result, MeasurementOutcome? before, int noteColumn, CancellationToken ct) =>
        async row =>
        {
            var verdict = await judge.Judge(result, resultsByDay[result.GetDayKey()], ct);
            return row with
            {
                Effect = row.Changes is [] ? null : DescribeEffect(before, verdict.Outcome),
                Notes = verdict is { Limit: not null, ReportDiffers: { } differs } ? [.. row.Notes, new(noteColumn, differs)] : row.Notes,
            };
        };

    private static string? DescribeEffect(MeasurementOutcome? before, MeasurementOutcome after) =>
        (before, after) switch
        {
            (null, MeasurementOutcome.Exceeded) => "按登记的限值是超标",
            (null, MeasurementOutcome.NoLimit) => "排放口未登记该项目的限值，暂不判定",
            (not MeasurementOutcome.Exceeded, MeasurementOutcome.Exceeded) => "改为超标",
            (MeasurementOutcome.Exceeded, not MeasurementOutcome.Exceeded) => "不再是超标",
            _ => null,
        };
}
