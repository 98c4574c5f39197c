using Qingjian.Cases.Contract;
using Qingjian.Platform.Core.Audit;
using Qingjian.Platform.Core.Settings;

namespace Qingjian.Cases.Ordinary.DecisionStage;

/// <summary>An installation that was used without the setting has discussed every penalty that opens a hearing, and goes on doing so.</summary>
internal sealed class StoreDiscussionRule(MattersDb db, SettingsStore settings) : IDataMigration
{
    public async Task<bool> Run(CancellationToken ct)
    {
        var change = new SettingChange(0, DiscussionFrom.Hearing.InChinese())
        {
            Values = { [$"{DiscussionSettings.Section}:From"] = nameof(DiscussionFrom.Hearing) },
        };
        // A setting that is stored or configured already is not replaced.
        if (await db.Set<AuditRow>().AnyAsync(row => row.Kind == "session.open", ct))
            await settings.Save(DiscussionSettings.Group, change, ct);
        return true;
    }
}
