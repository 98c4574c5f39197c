using Microsoft.Extensions.Hosting;
using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Matters.Handbook.Loading;

/// <summary>Loads the confirmed texts into this program's <see cref="Statutes"/> at start-up and whenever any program changes them. They are stored separately
/// from the bureau's law files, which are checked at each start, are never withdrawn, and cause every open matter to be recalculated.</summary>
internal sealed class LoadedStatutes(MainDatabase database, Statutes statutes, ClusterNotifications notifications) : BackgroundService
{
    private const string Topic = "statutes";
    private readonly SemaphoreSlim mutex = new(1);
    private List<string> loadedIds = [];

    /// <summary>Call after an action was committed: the change takes effect in this program at once, and in the other programs in a moment.</summary>
    public Task NotifyAndReload()
    {
        notifications.Notify(Topic);
        return Reload(CancellationToken.None);
    }

    public async Task Reload(CancellationToken ct)
    {
        await mutex.WaitAsync(ct);
        try
        {
            const string inUse = "FROM matters_statute_text WHERE state = 'InUse' AND first_day IS NOT NULL AND article_count > 0 ORDER BY confirmed_at, id";
            if ((await database.Rows($"SELECT id {inUse}", row => row.GetString(0), ct)).SequenceEqual(loadedIds))
                return;
            var texts = await database.Rows(
                $"SELECT id, name, title, issuer, document, first_day, last_day, whole, article_count, file_name, articles {inUse}",
                row =>
                {
                    var text = new StatuteText
                    {
                        Id = row.GetString(0),
                        Name = row.GetString(1),
                        Title = row.GetString(2),
                        Issuer = row.GetString(3),
                        Document = row.GetString(4),
                        LastDay = row.IsDBNull(6) ? null : ParseDay(row.GetString(6)),
                        Whole = row.GetBoolean(7),
                        ArticleCount = row.GetInt32(8),
                        FileName = row.IsDBNull(9) ? null : row.GetString(9),
                    };
                    var (head, articles) = (text.AsStatute(ParseDay(row.GetString(5))), row.GetString(10));
                    return (text.Id, Head: head, Articles: articles);
                },
                ct
            );
            statutes.SetLoadedTexts(texts.Select(each => each.Head with { Articles = ParseArticles(each.Articles) }));
            loadedIds = texts.ConvertAll(each => each.Id);
        }
        finally
        {
            mutex.Release();
        }
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => notifications.Follow(Topic, Reload, stoppingToken);

    public override void Dispose()
    {
        mutex.Dispose();
        base.Dispose();
    }

    private static DateOnly ParseDay(string stored) => DateOnly.Parse(stored, CultureInfo.InvariantCulture);

    private static List<StatuteArticle> ParseArticles(string stored) => JsonSerializer.Deserialize<List<StatuteArticle>>(stored, StoredJson.Options)!;
}
