using Qingjian.Platform.Core.Events;

namespace Qingjian.Platform.Core.Storage;

// Reads the earlier states of rows that keep their history.
public abstract partial class ModuleDb
{
    /// <summary>The state of a row before it was changed between two moments; null if it was not changed then.</summary>
    public async Task<T?> FindStateBefore<T>(T row, DateTimeOffset from, DateTimeOffset until, CancellationToken ct)
        where T : class, IKeepsHistory
    {
        ArgumentNullException.ThrowIfNull(row);
        var former = await Set<FormerRow>()
            .AsNoTracking()
            .Where(each => each.ObjectId == row.Id && each.Until >= from && each.Until <= until)
            .OrderBy(each => each.Until)
            .FirstOrDefaultAsync(ct);
        return former is null ? null : (T)former.Read(row.GetType());
    }

    /// <summary>The states that a row had before the given one, oldest first.</summary>
    public async Task<List<T>> ListEarlierStates<T>(T row, CancellationToken ct)
        where T : class, IKeepsHistory
    {
        ArgumentNullException.ThrowIfNull(row);
        var (id, file, since) = (row.Id, row.FileId, row.Since);
        var former = Set<FormerRow>().AsNoTracking().Where(each => each.FileId == file && each.ObjectId == id && each.Until <= since);
        return (await former.OrderBy(each => each.Until).ThenBy(each => each.Id).ToListAsync(ct)).ConvertAll(each => each.Read<T>());
    }

    /// <summary>The rows of some files as they stood at a moment: those that have not changed since, and the former states of the others.</summary>
    /// <param name="rows">The present rows of these files.</param>
    /// <param name="files">Their <see cref="IKeepsHistory.FileId"/>; null for all files.</param>
    /// <param name="moment">The moment; null for now.</param>
    /// <param name="ct">Cancels.</param>
    public async Task<List<T>> AsOf<T>(IQueryable<T> rows, IReadOnlyCollection<string>? files, DateTimeOffset? moment, CancellationToken ct)
        where T : class, IKeepsHistory
    {
        if (moment is not { } then)
            return await rows.AsNoTracking().ToListAsync(ct);
        var kind = StoredNameAttribute.Of(typeof(T));
        var unchangedRows = await rows.AsNoTracking().Where(row => row.Since <= then).ToListAsync(ct);
        var former = await Set<FormerRow>()
            .AsNoTracking()
            .Where(row => (files == null || files.Contains(row.FileId)) && row.Kind == kind && row.Since <= then && row.Until > then)
            .ToListAsync(ct);
        return [.. unchangedRows, .. former.Select(row => row.Read<T>()).Where(IsVisible)];

        // A caller who may see a file sees all of it, even from the time when it belonged elsewhere. When all files are read, an enterprise sees only its own.
        bool IsVisible(T row) =>
            files is not null
            || (
                (row is not IDivisionScoped scoped || scoped.Division.StartsWith(ScopeDivision, StringComparison.Ordinal))
                && (ScopeEnterprise is null || row.FileId == ScopeEnterprise || ScopeEnterprises.Contains(row.FileId))
            );
    }
}
