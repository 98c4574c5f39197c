using Qingjian.Platform.Core.Law;
using Qingjian.Platform.Core.Undo;

namespace Qingjian.Ambient.Forecasts;

/// <summary>Undoing an import must not remove a forecast that turned out wrong from the forecast verification.</summary>
internal sealed class UndoOfficialForecasts(AmbientDb db, LawTable<ForecastRules> rules) : UndoRule
{
    public override string Table => "ambient_official_forecast";

    public override Task KeepNeededRecords(IReadOnlyList<ImportedRecord> records, CancellationToken ct)
    {
        foreach (var record in records)
        {
            var day = record.As<OfficialForecast>().Day;
            if (
                Enumerable
                    .Range(0, OfficialForecast.MaxLead + 1)
                    .Select(lead => rules.On(day).Body.Deadline(day, lead))
                    .Any(at => record.At <= at && at < db.Now)
            )
                record.KeepBecause("已经计入预报检验，请在正式预报中订正或撤回。");
        }
        return Task.CompletedTask;
    }
}
