namespace Qingjian.Matters.Inquiry.Outreach;

/// <param name="Id">Of the material.</param>
/// <param name="Copies">0 where it was only shown or sent as a file.</param>
internal sealed record HandedMaterial(string Id, int Copies);

/// <summary>Records which materials were handed out on a visit.</summary>
internal static class Handouts
{
    private const int MaxCopies = 10_000;

    /// <summary>Replaces the handouts entered for the task. The change is saved with the next commit.</summary>
    /// <returns>The materials as text, for the history.</returns>
    public static async Task<Outcome<string>> Replace(MattersDb db, string taskId, IReadOnlyList<HandedMaterial> handed, CancellationToken ct)
    {
        var ids = handed.Select(each => each.Id).Distinct().ToList();
        var oldHandouts = await db.Set<OutreachHandout>().Where(each => each.TaskId == taskId).ToListAsync(ct);
        var materialsById = await db.Set<OutreachMaterial>().AsNoTracking().Where(each => ids.Contains(each.Id)).ToDictionaryAsync(each => each.Id, ct);
        if (materialsById.Count < handed.Count || handed.Any(each => each.Copies is < 0 or > MaxCopies))
            return Refusal.OfField("outreach-materials", "materials", $"请从材料库中选择材料，每种一次，份数不超过{MaxCopies}。");
        if (
            materialsById.Values.FirstOrDefault(each => each.State != OutreachMaterialState.InUse && !oldHandouts.Exists(one => one.MaterialId == each.Id)) is
            { } retired
        )
            return Refusal.OfField("outreach-materials", "materials", $"《{retired.Title}》已经停用，请另选材料。");
        db.RemoveRange(oldHandouts);
        foreach (var each in handed)
            db.Add(
                new OutreachHandout
                {
                    Id = NewId.Make(),
                    TaskId = taskId,
                    MaterialId = each.Id,
                    Copies = each.Copies,
                }
            );
        return string.Join('、', handed.Select(each => DescribeHandout(materialsById[each.Id].Title, each.Copies)));
    }

    public static string DescribeHandout(string title, int copies) => copies > 0 ? $"《{title}》{copies}份" : $"《{title}》";
}
