using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Matters.Deadlines.Calendar;

/// <summary>Applies the calendar years that administrators loaded to this process's law: at start-up, and when another process has loaded one.</summary>
internal sealed class LoadedYears(MainDatabase database, ILawInForce law, ClusterNotifications news) : BackgroundService
{
    public const string Topic = "calendar";
    private readonly SemaphoreSlim mutex = new(1);
    private readonly HashSet<string> appliedIds = [];

    private sealed record Loading(string Id, int Year, bool Provisional, string Text);

    public async Task ApplyLoadedYears(CancellationToken ct)
    {
        await mutex.WaitAsync(ct);
        try
        {
            var published = law.Book.Calendar.Years.Where(year => !year.Provisional).Select(year => year.Year).ToHashSet();
            var rows = await database.Rows(
                "SELECT id, year, provisional, text FROM matters_calendar_year_row ORDER BY loaded_at",
                row => new Loading(row.GetString(0), row.GetInt32(1), row.GetBoolean(2), row.GetString(3)),
                ct
            );
            // The notice that came with the program takes the place of a year that was only estimated.
            var latest = rows.GroupBy(row => row.Year).Select(year => year.Last()).Where(row => !row.Provisional || !published.Contains(row.Year)).ToList();
            if (latest.Exists(row => !appliedIds.Contains(row.Id)))
                law.AddFiles([.. latest.Select(row => CalendarYearRow.FileOf(row.Year, row.Text))]);
            appliedIds.UnionWith(latest.Select(row => row.Id));
        }
        finally
        {
            mutex.Release();
        }
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => news.Follow(Topic, ApplyLoadedYears, stoppingToken);

    public override void Dispose()
    {
        mutex.Dispose();
        base.Dispose();
    }
}
