using Qingjian.Platform.Core.Storage;
using Qingjian.Platform.Core.Workflows;

namespace Qingjian.Platform.Core.Corrections;

/// <summary>Finds the correction rules of an entity.</summary>
internal sealed class CorrectionKinds(IEnumerable<ICorrectionKind> all, PlatformDb db)
{
    public ICorrectionKind? FindByType(string? type) => type is null ? null : all.FirstOrDefault(kind => kind.StateMachine?.Type == type);

    public async Task<ICorrectionKind?> OfEntity(string id, CancellationToken ct) =>
        FindByType(await db.Set<TurnRow>().Where(row => row.ObjectId == id && row.Ordinal == 0).Select(row => row.ObjectType).FirstOrDefaultAsync(ct));

    /// <summary>The kinds that the caller may correct.</summary>
    public List<string> ListAllowedTypes() =>
        [.. all.Where(kind => kind.StateMachine is not null && kind.IsAllowedFor(db.Caller)).Select(kind => kind.StateMachine!.Type)];
}
