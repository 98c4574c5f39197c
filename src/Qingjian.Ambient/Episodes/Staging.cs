namespace Qingjian.Ambient.Episodes;

/// <summary>Logic shared by the actions on an episode: beginning a level, validating times, and ensuring that no plant is under two episodes.</summary>
internal sealed class Staging(AmbientDb db, ISources sources)
{
    /// <summary>Adds a level that lasts until the end of the episode, with the cuts that the plan requires of the area's enterprises.</summary>
    /// <returns>A text saying how many enterprises the level binds.</returns>
    public async Task<string> BeginStage(Episode episode, ControlLevel level, DateTimeOffset from, DateTimeOffset until, CancellationToken ct)
    {
        var plan = (await db.EmissionCuts.AsNoTracking().InDivision(episode.Division).ToListAsync(ct)).FindAll(cut => cut.PercentAt(level) > 0);
        var enterprises = await sources.LoadEnterprises(plan.ConvertAll(cut => cut.Id), ct);
        var cuts = (
            from cut in plan
            let enterprise = enterprises.GetValueOrDefault(cut.Id)
            where enterprise is { State: not EnterpriseState.Closed }
            select new EpisodeCut(new(enterprise.Id, enterprise.Name, enterprise.Division, cut.PercentAt(level)), cut.Daily.Times(cut.PercentAt(level) / 100m))
        )
            .DistinctBy(cut => cut.Order.EnterpriseId)
            .ToList();
        (episode.Level, episode.UntilAt, episode.Stages) = (level, until, [.. episode.Stages, new(NewId.Make(), level, from, until, cuts)]);
        return cuts.Count == 0 ? "清单中没有该级别需停限产的企业" : $"{cuts.Count}家企业停限产";
    }

    /// <summary>Waits for any concurrent start or extension of an episode, and blocks the next one until this transaction commits.</summary>
    public Task LockDecisions(CancellationToken ct) => db.NextNumber("episode-decision", "", 0, ct);

    /// <summary>Checks that an episode may last until the given time.</summary>
    public async Task<Refusal?> CheckEndTime(Episode episode, DateTimeOffset until, CancellationToken ct)
    {
        if (until <= episode.FromAt || until - episode.FromAt > TimeSpan.FromDays(Episode.LongestDays))
            return Refusal.OfField("episode-time", "untilAt", $"预计解除时间应晚于启动时间，且相距不超过{Episode.LongestDays}天，请改正。");
        await db.ClaimUnique(["episode", episode.Division], ct);
        return await FindOverlap(episode, episode.FromAt, until, ct) is { } number
            ? Refusal.OfField("episode-overlap", "untilAt", $"该时段已有{number}，请在其页面办理，或改正时间。")
            : null;
    }

    /// <summary>Finds the serial number of another episode in the period that binds the same plants: one of the same area, or one started for an area above
    /// it.</summary>
    public Task<string?> FindOverlap(Episode episode, DateTimeOffset from, DateTimeOffset until, CancellationToken ct)
    {
        var guestKey = NameList.Of([episode.Division]);
        return db
            .Episodes.Where(other => other.Id != episode.Id && other.State != EpisodeState.Dropped)
            .Where(other => other.Division == episode.Division || (other.State != EpisodeState.Proposed && other.Guests.Contains(guestKey)))
            .Where(other => other.FromAt < until && other.UntilAt > from && other.UntilAt > other.FromAt)
            .Select(other => (string?)other.Number)
            .FirstOrDefaultAsync(ct);
    }

    /// <summary>Merges the running episodes of lower areas into this one, from its start or from now. Refuses rather than silently lowering a higher
    /// level.</summary>
    public async Task<Refusal?> AbsorbLowerEpisodes(Episode episode, UnitOfWork work)
    {
        var (from, until) = (episode.FromAt > work.Now ? episode.FromAt : work.Now, episode.UntilAt);
        var lowerEpisodes = await db
            .Episodes.InDivision(episode.Division)
            .Where(other => other.Division != episode.Division && other.State == EpisodeState.Running && other.FromAt < until && other.UntilAt > from)
            .ToListAsync(work.Cancellation);
        foreach (var other in lowerEpisodes)
        {
            if (other.Level > episode.Level)
                return Refusal.Of(
                    "episode-higher-below",
                    $"{other.AreaName}的{other.Level.InChinese()}预警（{other.Number}）级别更高，不能并入。请先将其降级或解除，或改用不低于该级别的级别。"
                );
            if (other.FromAt > from && other.UntilAt > until)
                return Refusal.Of(
                    "episode-later-below",
                    $"{other.AreaName}的预警（{other.Number}）尚未开始，且解除时间更晚，并入后其后段将没有指令。请将解除时间设为不早于其解除时间，或不晚于其开始时间。"
                );
            if (await work.RunAction<Episode, YieldEpisode, YieldEpisode.Above>(other, new(episode.Number, from)) is { } why)
                return why;
        }
        return null;
    }
}
